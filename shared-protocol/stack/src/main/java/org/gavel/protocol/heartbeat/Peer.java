package org.gavel.protocol.heartbeat;

import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;

/** One row of the {@link PeerTable}. */
final class Peer {
    static final long NEVER = Long.MIN_VALUE / 2;
    private static final long HINT_PAUSE_MS_MAX = 3_200;
    private static final long HINTS_FORGIVEN_MS = 5_000;

    final NodeRef node;
    Health health = Health.ALIVE;

    /** Null while the peer is alive. */
    Suspicion suspicion;

    /** Null unless the peer is dead. */
    Death death;

    /** The timer of the current round. */
    Host.Cancellable round = () -> {};

    long roundEndsMs;

    boolean monitored;
    boolean everHeard;

    /** Before the first message, this is when the monitoring began. */
    long lastHeardMs;

    /** When its last message really arrived, whatever this node thought of it then. */
    long lastMessageMs = NEVER;

    /** Whether the process that {@link #node} names has been running on this machine at every heartbeat. */
    boolean runsHere;

    /** The probes of one suspicion that the peer has sent since it last answered anything, and their nonce. */
    int repeatedProbes;

    long probesNonce;

    /** Identifies the replies of the latest suspicion. The first probe uses its complement, so that it can be timed. */
    long nonce;

    /** When the first probe left, moved on by the rounds in which this node has stalled since. */
    long firstProbeMs;

    long lastProbeMs = NEVER;

    private long hintPauseMs;
    private long nextHintMs = NEVER;

    Peer(NodeRef node, long nowMs) {
        this.node = node;
        lastHeardMs = nowMs;
    }

    /** Returns true if a crash hint counts now. The pauses grow, because each probe may provoke another false hint. */
    boolean acceptsCrashHint(long nowMs) {
        if (nowMs < nextHintMs) {
            return false;
        }
        hintPauseMs = nowMs - nextHintMs > HINTS_FORGIVEN_MS
                ? Waits.ROUND_MS_MIN
                : Math.min(HINT_PAUSE_MS_MAX, 4 * hintPauseMs);
        nextHintMs = nowMs + hintPauseMs;
        return true;
    }

    /** Returns how long the first probe has waited, without the rounds in which this node stalled. */
    long firstProbeAgeMs(long nowMs) {
        return (nowMs - roundEndsMs > Suspicion.PUNCTUAL_MS ? lastProbeMs : nowMs) - firstProbeMs;
    }
}
