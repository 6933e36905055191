package org.gavel.protocol.heartbeat;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;

/** All that the detector knows of one peer. */
final class Watched {
    /**
     * Between two verifications of one peer by hints; four times as long for each one that was refuted, up to 3,200. Without it, forged hints feed on
     * themselves: each verification sends some ten datagrams, and every one of them may be answered by another forged hint, here or at a helper.
     */
    static final long HINTS_QUIET_MS = 50;
    private static final int HINTS_QUIET_FACTORS_MAX = 3;
    /** A peer without hints for so long has its first patience back. */
    static final long HINTS_FORGIVEN_MS = 5_000;

    final NodeRef peer;
    /** Who asked for it; watched while one is left. */
    final Set<String> reasons = new LinkedHashSet<>();
    /** Before the first message: since when it is watched. */
    long lastHeardMs;
    boolean everHeard;
    boolean dead;
    boolean knownEnded;
    boolean saidGoodbye;
    /** Whether the process that the peer's reference names was running on this machine at the last heartbeat, and was never presumed dead. */
    boolean runsHere;
    /** Whether the last verdict rested on more than silence. */
    boolean crashed;
    /** The witnesses that agreed with the last verdict. */
    Set<PeerId> witnesses = Set.of();
    /** The probes that the peer has sent since it last answered anything. */
    int probesSinceAnswer;
    /** Until then, nothing overdue starts another verification, however many clients are waiting. */
    long overdueQuietUntilMs = Long.MIN_VALUE / 2;
    /** Null while nobody doubts it. */
    Verification verification;
    /** Probes of the verification that a sign of life ended last: an answer to one of them is an answer still. */
    List<Long> clearedNonces = List.of();
    /** A mere message, no answer to a probe, ended the last verification after a hint. */
    boolean unconfirmed;
    /** Until then hints are only noted. */
    long hintsQuietUntilMs = Long.MIN_VALUE / 2;
    /** Hints taken up in a row. */
    private int hintsTaken;
    /** The sentence of a hint that came in the quiet time, or null. */
    String notedHint;

    Watched(NodeRef peer, long nowMs) {
        this.peer = peer;
        this.lastHeardMs = nowMs;
    }

    /** True if a hint counts now, and the next one has to wait; false if this one has to, and is noted. */
    boolean takesUp(String hint, long nowMs) {
        if (nowMs < hintsQuietUntilMs) {
            notedHint = hint;
            return false;
        }
        hintsTaken = nowMs - hintsQuietUntilMs > HINTS_FORGIVEN_MS ? 0 : hintsTaken + 1;
        hintsQuietUntilMs = nowMs + (HINTS_QUIET_MS << 2 * Math.min(hintsTaken, HINTS_QUIET_FACTORS_MAX));
        return true;
    }

    /** Returns true if a verification runs and has been reported. */
    boolean isSuspected() {
        return verification != null && verification.reported;
    }

    /** Silent for too long, and nobody asks it yet. */
    boolean isDue(long nowMs, HeartbeatSettings settings) {
        long patienceMs = saidGoodbye ? HINTS_QUIET_MS : settings.silenceMs();
        return !dead && verification == null && nowMs - lastHeardMs >= patienceMs;
    }
}
