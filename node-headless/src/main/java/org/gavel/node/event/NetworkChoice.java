package org.gavel.node.event;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.gavel.node.client.ClusterSearch;
import org.gavel.protocol.host.udp.BindAddress;

/** Chooses the network of this computer's nodes while the event's service runs. */
final class NetworkChoice {
    /** The nodes wait out a shorter loss of the network, because restarting them takes longer. */
    private static final long NETWORK_LOSS_MS = 20_000;

    /** A network that has just appeared must last this long before the nodes move to it. */
    private static final long NEW_NETWORK_MS = 2_000;

    /** The pauses between searches vary up to twice this, so that two computers do not swap their networks. */
    private static final long SEARCH_PAUSE_MS_MIN = 5_000;

    private final String cluster;
    private final EventNetwork saved;
    private final PeerFinder peers = new PeerFinder();
    private EventNetwork preferred;
    private long outdatedMs;
    private long untilSearchMs = SEARCH_PAUSE_MS_MIN;

    NetworkChoice(String cluster, EventNetwork saved) {
        this.cluster = cluster;
        this.saved = saved;
        preferred = saved;
    }

    /** Returns the network on which nodes should start now, in the form of {@code --bind}. */
    String bind() {
        outdatedMs = 0;
        return preferred.availableBind();
    }

    /**
     * Returns whether the nodes must restart on another network. It may search for a second.
     *
     * @param elapsedMs the time since the previous call
     */
    boolean mustLeave(String used, long elapsedMs) throws InterruptedException {
        untilSearchMs -= elapsedMs;
        if (untilSearchMs <= 0 && saved.bind().equals(EventNetwork.LAN)) {
            untilSearchMs = ThreadLocalRandom.current().nextLong(SEARCH_PAUSE_MS_MIN, 2 * SEARCH_PAUSE_MS_MIN);
            if (findsPeersElsewhere()) {
                return true;
            }
        }
        String available = preferred.availableBind();
        outdatedMs = available.equals(used) ? 0 : outdatedMs + elapsedMs;
        boolean isBetter = preferred.isFallback(used) || available.equals(preferred.bind());
        return outdatedMs > (isBetter ? NEW_NETWORK_MS : NETWORK_LOSS_MS);
    }

    private boolean findsPeersElsewhere() throws InterruptedException {
        try {
            List<BindAddress> networks = BindAddress.localNetworks();
            if (networks.size() < 2) {
                return false;
            }
            Optional<String> move = peers.move(ClusterSearch.survey(networks, cluster, saved.port(), saved.peers()));
            move.ifPresent(name -> preferred = saved.withBind(name));
            return move.isPresent();
        } catch (IOException | IllegalArgumentException e) {
            return false; // The networks have just changed, and the next search sees the new ones.
        }
    }
}
