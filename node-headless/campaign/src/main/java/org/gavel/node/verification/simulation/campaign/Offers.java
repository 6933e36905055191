package org.gavel.node.verification.simulation.campaign;

import java.util.SplittableRandom;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWord;

/**
 * Turns some plain bids into maxima and purchases, and gives some lots a buy-now price. It has its own random numbers,
 * and in a run without guests only its {@link FixedPriceOffers} change anything.
 */
final class Offers {
    /** Every buy-now price is this one, which is above all start prices and reserves of a run. */
    static final long BUY_NOW_CENTS = 40_00;

    private static final int MAXIMUM_PERCENT = 40;
    private static final int BUY_NOW_PERCENT = 8;
    /** Maxima are multiples of this above the minimum bid, so that two are often equal. */
    private static final long STEP_CENTS = 1_00;

    private final boolean enabled;
    private final SplittableRandom random;
    private final FixedPriceOffers fixedPrices;
    private long notes;

    Offers(RunSpec spec) {
        enabled = spec.guests();
        random = new SplittableRandom(spec.seed() * 83 + 59);
        fixedPrices = new FixedPriceOffers(spec);
    }

    FixedPriceOffers fixedPrices() {
        return fixedPrices;
    }

    /** Returns the command, or a variant of it. A new bid has a unique note, by which it is found in the log. */
    SaleWord vary(SaleWord command) {
        return fixedPrices.purchaseFor(command).orElseGet(() -> fixedPrices.withFixedPrices(variant(command)));
    }

    private SaleWord variant(SaleWord command) {
        if (enabled && command.action() == SaleAction.LOTS) {
            return SaleWord.lots(command.lots().stream().map(this::vary).toList());
        }
        int percent = enabled && command.bidKind() == BidKind.BID ? random.nextInt(100) : 100;
        if (percent >= MAXIMUM_PERCENT + BUY_NOW_PERCENT) {
            return command;
        }
        // A maximum below the minimum bid is valid only if the high bidder lowers it.
        long maximumCents = Math.max(1, command.amountCents() + STEP_CENTS * random.nextInt(-1, 8));
        SaleWord variant = percent < MAXIMUM_PERCENT
                ? SaleWord.maximum(command.lot(), maximumCents, command.paddle())
                : SaleWord.buyNow(command.lot(), BUY_NOW_CENTS - (random.nextInt(8) == 0 ? 1 : 0), command.paddle());
        return variant.withNote("offer " + ++notes);
    }

    private SaleLot vary(SaleLot lot) {
        return SaleLot.takingBids(
                lot.number(),
                lot.texts(),
                lot.startPriceCents(),
                lot.incrementCents(),
                lot.reserveCents(),
                random.nextBoolean() ? BUY_NOW_CENTS : 0);
    }
}
