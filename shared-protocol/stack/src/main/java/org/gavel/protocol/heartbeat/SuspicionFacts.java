package org.gavel.protocol.heartbeat;

import java.util.Optional;
import org.gavel.protocol.heartbeat.Suspicion.Evidence;

/**
 * All that a verdict depends on. {@link #grounds} is rule 5 of protocol.md section 5.
 *
 * @param hasExited whether this machine shows that the peer's process is gone
 * @param isCrashNoticed whether another member's notice of a crash has confirmed this node's own hint
 * @param isRoundUnanswered whether a whole round of probes has gone unanswered
 * @param votes how many of the voters have run out of patience
 * @param voters the witnesses and this node
 * @param mayDecideAlone whether this node has run out of patience, and need not wait for witnesses any longer
 */
record SuspicionFacts(
        Evidence evidence,
        boolean hasExited,
        boolean isCrashNoticed,
        boolean isRoundUnanswered,
        long votes,
        int voters,
        boolean mayDecideAlone) {

    enum Grounds {
        EXITED,
        CRASH_NOTICED,
        CRASH_UNANSWERED,
        MAJORITY,
        ALONE;

        /** Returns true if the verdict rests on more than silence. */
        boolean isCrash() {
            return this != MAJORITY && this != ALONE;
        }
    }

    /** Returns why the peer is dead, or nothing while it may be alive. */
    Optional<Grounds> grounds() {
        if (hasExited) {
            return Optional.of(Grounds.EXITED);
        }
        if (evidence == Evidence.CRASH && isCrashNoticed) {
            return Optional.of(Grounds.CRASH_NOTICED);
        }
        if (evidence == Evidence.CRASH) {
            return isRoundUnanswered ? Optional.of(Grounds.CRASH_UNANSWERED) : Optional.empty();
        }
        // The witnesses alone may be the majority, so a slow node does not hold up an election that others have begun.
        if (evidence == Evidence.OVERDUE && 2 * votes > voters) {
            return Optional.of(Grounds.MAJORITY);
        }
        return mayDecideAlone ? Optional.of(Grounds.ALONE) : Optional.empty();
    }

    /** Returns the rest of a sentence that begins with the suspicion's cause. */
    String describe(Grounds grounds, long waitedMs) {
        String unanswered = "; no answer within " + waitedMs + " ms";
        return switch (grounds) {
            case EXITED -> "; its process has ended";
            case CRASH_NOTICED -> "; another member has had no answer either";
            case CRASH_UNANSWERED, ALONE -> unanswered;
            case MAJORITY ->
                unanswered + (voters == 1 ? "" : "; " + votes + " of " + voters + " nodes cannot reach it");
        };
    }
}
