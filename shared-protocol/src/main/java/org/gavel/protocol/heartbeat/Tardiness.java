package org.gavel.protocol.heartbeat;

import java.util.Map;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Uid;

/**
 * Remembers how late this node and its peers have been in the last minutes, and derives from it how long a stall to
 * tolerate from a peer (protocol.md section 5).
 */
final class Tardiness {
    /** A delay is forgotten gradually over this time. */
    static final long MEMORY_MS = 240_000;

    private static final int PEERS_MAX = 256;
    /** A peer's next stall may be this much longer than those that were seen, which were cut short by chance. */
    private static final int PEER_FACTOR = 5;
    /** An idle node has less work than a leader, so it stalls less on an equally slow machine. */
    private static final int OWN_FACTOR = 9;

    /** The longest recent delay, and when it happened. */
    private record Peak(long delayMs, long atMs) {
        static final Peak NONE = new Peak(0, 0);

        long at(long nowMs) {
            return delayMs * Math.max(0, MEMORY_MS - (nowMs - atMs)) / MEMORY_MS;
        }

        Peak with(long newDelayMs, long nowMs) {
            return newDelayMs > at(nowMs) ? new Peak(newDelayMs, nowMs) : this;
        }
    }

    private final Host host;
    private final Map<Uid, Peak> peers = BoundedCollections.map(PEERS_MAX);
    private Peak own = Peak.NONE;

    Tardiness(Host host) {
        this.host = host;
    }

    void onOwnTimerLate(long ms) {
        own = own.with(ms, host.nowMs());
    }

    /** Records that a suspected peer has answered after this time. */
    void onLateAnswer(Uid peer, long ms) {
        peers.put(peer, peers.getOrDefault(peer, Peak.NONE).with(ms, host.nowMs()));
    }

    /** Returns the stall that is tolerated from a peer because it has been late before. */
    long toleratedMs(Uid peer) {
        return PEER_FACTOR * peers.getOrDefault(peer, Peak.NONE).at(host.nowMs());
    }

    /** Returns the same for a leader whose work this node could take over. A punctual node would do better. */
    long toleratedAsSuccessorMs(Uid leader) {
        return Math.min(toleratedMs(leader), OWN_FACTOR * own.at(host.nowMs()));
    }
}
