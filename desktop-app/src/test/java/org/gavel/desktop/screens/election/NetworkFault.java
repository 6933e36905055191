package org.gavel.desktop.screens.election;

import java.util.Set;
import org.gavel.protocol.identity.Uid;

/**
 * What is wrong with the simulated network.
 *
 * @param side the nodes that are cut off from the others, or that the fault concerns
 * @param clean whether no datagram crosses between the side and the others, and every other datagram arrives
 * @param unheard the nodes that cannot reach the app
 */
record NetworkFault(Set<Uid> side, boolean clean, Set<Uid> unheard) {
    static final NetworkFault NONE = partition(Set.of());

    static NetworkFault partition(Set<Uid> side) {
        return new NetworkFault(side, true, Set.of());
    }
}
