package org.gavel.protocol.seal;

/**
 * Tracks which sequence numbers of one session have arrived. Each number is accepted once, and never if it is too far
 * behind the highest (after RFC 6479).
 */
final class ReplayWindow {
    private static final int WORDS = 64;
    /** Datagrams may be reordered by this many numbers. A sender uses one sequence for all of its peers. */
    static final int NUMBERS = (WORDS - 1) * Long.SIZE;

    private final long[] seen = new long[WORDS];
    private long highest;

    boolean isNew(long number) {
        return number > highest || number > 0 && highest - number < NUMBERS && (seen[word(number)] & 1L << number) == 0;
    }

    /** Records a number for which {@link #isNew} is true. */
    void add(long number) {
        if (number > highest) {
            long words = Math.min(WORDS, (number >> 6) - (highest >> 6));
            for (long i = 1; i <= words; i++) {
                seen[word(highest + i * Long.SIZE)] = 0;
            }
            highest = number;
        }
        seen[word(number)] |= 1L << number;
    }

    private static int word(long number) {
        return (int) (number >> 6) & WORDS - 1;
    }
}
