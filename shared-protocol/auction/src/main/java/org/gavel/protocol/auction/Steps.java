package org.gavel.protocol.auction;

import java.util.List;
import java.util.Optional;
import org.gavel.protocol.money.Money;

/**
 * The bid increments of a sale, which depend on the current price.
 *
 * @param table rising prices, each with the increment that applies from that price on; if it is empty, {@link #usual}
 *     applies
 */
public record Steps(List<Step> table) {
    /** The default increments. */
    public static final Steps USUAL = new Steps(List.of());

    public static final int TABLE_MAX = 50;

    private static final long LEAST_CENTS = 50;
    private static final int STEPS_TO_THE_PRICE = 10;
    private static final int[] ROUND = {5, 2, 1};

    /** One row of the table: the increment that applies from a price on. */
    public record Step(long fromCents, long stepCents) {}

    public Steps {
        table = List.copyOf(table);
    }

    /** Returns the first validation error, or an empty result if the table is valid. */
    Optional<String> complaint() {
        long before = -1;
        for (Step step : table) {
            if (step.fromCents() <= before || step.fromCents() > Money.AMOUNT_CENTS_MAX) {
                return Optional.of("the prices in a table of increments must rise, but "
                        + Money.format(step.fromCents()) + " does not");
            }
            if (step.stepCents() < 1 || step.stepCents() > Money.AMOUNT_CENTS_MAX) {
                return Optional.of("an increment must be 0.01 or more, not " + Money.format(step.stepCents()));
            }
            before = step.fromCents();
        }
        return table.size() > TABLE_MAX
                ? Optional.of("a table of increments has at most " + TABLE_MAX + " rows")
                : Optional.empty();
    }

    /** Returns the increment at this price. The first row also applies to prices below it. */
    public long above(long priceCents) {
        if (table.isEmpty()) {
            return usual(priceCents);
        }
        long step = table.get(0).stepCents();
        for (Step row : table) {
            if (row.fromCents() <= priceCents) {
                step = row.stepCents();
            }
        }
        return step;
    }

    /**
     * Returns the round increment that an auctioneer would choose: 1, 2 or 5 times a power of ten, at most a tenth of
     * the price but at least 0.50.
     */
    public static long usual(long priceCents) {
        for (long power = 1; ; power *= 10) {
            if (priceCents / STEPS_TO_THE_PRICE < power * 10) {
                for (int round : ROUND) {
                    if (round * power <= priceCents / STEPS_TO_THE_PRICE) {
                        return Math.max(LEAST_CENTS, round * power);
                    }
                }
                return LEAST_CENTS;
            }
        }
    }
}
