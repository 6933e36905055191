package org.gavel.node.server.state.directory;

import java.util.Optional;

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
     * for about forty long evenings, or fewer if the lots have long descriptions.
     */
    public static final ResultLimits DEFAULTS = new ResultLimits(1_000, 3_000, 8_000_000);

    private static final String REMEDY = "save the results with 'results --save results.xlsx --bills bills.html'. Then"
            + " stop the nodes, and start them with 'node --cluster NEW', and with a new --data folder if they had one. For a hosted"
            + " event, use 'event create NEW --currency SIGN'";

    /** Returns why another auction, or another sale of many lots, cannot start. */
    Optional<String> refusal(long billed, long recordsChars, boolean isSale) {
        if (billed >= billedMax) {
            return Optional.of(
                    "this cluster has reached its limit of " + billedMax + " auctions and sales with bills; " + REMEDY);
        }
        return isSale && recordsChars >= recordsCharsMax
                ? Optional.of("this cluster has no room for the lots of another sale; " + REMEDY)
                : Optional.empty();
    }

    /** Returns a warning from nine tenths of either limit on. */
    Optional<String> warning(long billed, long recordsChars) {
        String use;
        if (10 * billed >= 9L * billedMax) {
            use = "holds " + billed + " of at most " + billedMax + " auctions and sales with bills";
        } else if (10 * recordsChars >= 9 * recordsCharsMax) {
            use = "has used " + Math.min(100, 100 * recordsChars / recordsCharsMax)
                    + " % of its room for the lots of sales";
        } else {
            return Optional.empty();
        }
        return Optional.of("This cluster " + use + ", and refuses starts at the limit. To continue, " + REMEDY + ".");
    }
}
