package org.gavel.node.server.state.directory;

/**
 * Limits the results that the ring keeps. No limit removes anything that a bill depends on: the ring refuses further
 * starts instead.
 *
 * @param unbilledMax how many of the ended auctions that no bill depends on are remembered
 * @param billedMax how many other auctions and sales the ring can hold, including the unfinished ones
 * @param recordsCharsMax the size of all finished sales' lots from which no further sale can start
 */
public record ResultLimits(int unbilledMax, int billedMax, long recordsCharsMax) {
    /**
     * A status lists all 4,000 auctions, with less than 1 KB each, in one message of up to 5 MiB. The records suffice
     * for about forty long evenings.
     */
    public static final ResultLimits DEFAULTS = new ResultLimits(1_000, 3_000, 8_000_000);
}
