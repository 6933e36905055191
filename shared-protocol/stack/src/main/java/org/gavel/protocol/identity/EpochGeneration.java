package org.gavel.protocol.identity;

/**
 * Groups epochs into generations (protocol.md section 8). Elections count up within one generation. When an operator
 * declares replicas permanently lost, a higher generation begins. Those replicas might return after all and form a
 * quorum among themselves, but their decisions then belong to the lower generation and are overridden.
 *
 * <p>The last nine decimal digits of an epoch count elections, and the digits before them are the generation. For
 * example, 417000000003 is the third election of generation 417.
 */
public final class EpochGeneration {
    /** Higher epochs are rejected as malformed, because JSON numbers are exact only up to this value. */
    public static final long EPOCH_MAX = 1L << 53;
    /** No node can plausibly miss more elections. At one per second, this is half a year. */
    public static final long ELECTIONS_MISSED_MAX = 1L << 24;

    private static final long ELECTIONS_PER_GENERATION = 1_000_000_000;
    /**
     * The step is random, so that two operators who each forget the other half of a cluster very likely start different
     * generations.
     */
    private static final int STEP_MAX = 1 << 10;

    private static final long COMMANDS_MISSED_MAX = 16;

    private EpochGeneration() {}

    /** Returns the generation of an epoch. It is 0 until an operator has had to intervene. */
    public static long of(long epoch) {
        return epoch / ELECTIONS_PER_GENERATION;
    }

    /** Returns the epoch's election number within its generation. */
    public static long election(long epoch) {
        return epoch % ELECTIONS_PER_GENERATION;
    }

    /** Returns the epoch with the same election number in a new, higher generation. */
    public static long above(long epoch, long random) {
        return (of(epoch) + 1 + Math.floorMod(random, STEP_MAX)) * ELECTIONS_PER_GENERATION + election(epoch);
    }

    public static boolean isHigher(long epoch, long than) {
        return of(epoch) > of(than);
    }

    /** Returns whether elections and operator commands could have led from the highest known epoch to this one. */
    public static boolean isPlausible(long epoch, long highest) {
        return epoch >= 0
                && epoch <= EPOCH_MAX
                && of(epoch) - of(highest) <= COMMANDS_MISSED_MAX * STEP_MAX
                && election(epoch) - election(highest) <= ELECTIONS_MISSED_MAX;
    }
}
