package org.gavel.protocol.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Address;
import org.junit.jupiter.api.Test;

/** Checks that searches for several peers at once do not take each other's turns. */
class DetourSearchTest {
    @Test
    void shouldTryEveryRelayForEachPeer() {
        SimulatedNetwork network = new SimulatedNetwork(1);
        List<Address> relays = IntStream.range(0, 8)
                .mapToObj(number -> network.newHost("relay-" + number).address())
                .toList();
        List<Address> peers = IntStream.range(0, 8)
                .mapToObj(number -> network.newHost("peer-" + number).address())
                .toList();
        Map<Address, Set<Address>> tried = new HashMap<>();
        Detours detours = new Detours(network.newHost("sender"), () -> relays, (peer, relay) -> tried.computeIfAbsent(
                        peer, any -> new HashSet<>())
                .add(relay));

        for (int second = 0; second < 60; second++) {
            peers.forEach(detours::onUnanswered);
            network.run(1_000);
        }

        assertThat(peers).allSatisfy(peer -> assertThat(tried.get(peer)).containsAll(relays));
    }
}
