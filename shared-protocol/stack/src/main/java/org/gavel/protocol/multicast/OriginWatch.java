package org.gavel.protocol.multicast;

/**
 * Decides when a member that keeps unstable messages reminds their origin, and when it gives the origin up. It counts
 * the rounds of {@link FifoMulticast}.
 */
final class OriginWatch {
    enum Step {
        WAIT,
        REMIND,
        TAKE_OVER
    }

    /** The origin announces stability in its next round. This member's first round may be a short one. */
    private static final int FIRST_PAUSE_ROUNDS = 3;

    private static final int PAUSE_ROUNDS_MAX = 8;
    private static final int REMINDERS_MAX = 4;

    private int pauseRounds = FIRST_PAUSE_ROUNDS;
    private int rounds;

    Step onRound() {
        rounds++;
        return rounds < pauseRounds ? Step.WAIT : rounds < pauseRounds + REMINDERS_MAX ? Step.REMIND : Step.TAKE_OVER;
    }

    /** The origin is still waiting for another member, which may take as long as that member's eviction. */
    void onOriginWaiting() {
        pauseRounds = Math.min(2 * pauseRounds, PAUSE_ROUNDS_MAX);
        rounds = 0;
    }

    void reset() {
        pauseRounds = FIRST_PAUSE_ROUNDS;
        rounds = 0;
    }
}
