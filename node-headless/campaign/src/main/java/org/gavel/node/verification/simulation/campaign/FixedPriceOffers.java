package org.gavel.node.verification.simulation.campaign;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;

/**
 * In two runs of three, gives some lots a fixed price, turns most bids on them into purchases, and lets clerks set
 * closing times, titles and currencies. It has its own random numbers, so the other runs are as they would be without
 * it.
 */
final class FixedPriceOffers {
    /** No other lot starts at these prices, so a bid of the asking price tells that its lot has a fixed one. */
    private static final List<Long> PRICES_CENTS = List.of(7_77L, 7_77L, 8_88L);

    private static final int PADDLES = 4;

    private final SplittableRandom random;
    private final boolean enabled;
    private long notes;

    FixedPriceOffers(RunSpec spec) {
        random = new SplittableRandom(spec.seed() * 101 + 67);
        enabled = spec.sales() > 0 && !onceIn(3);
    }

    private boolean onceIn(int times) {
        return random.nextInt(times) == 0;
    }

    /**
     * Returns a purchase in place of a bid, or an empty result. Its note is unique, by which it is found in the log.
     */
    Optional<SaleWord> purchaseFor(SaleWord command) {
        if (!enabled
                || command.bidKind() != BidKind.BID
                || !PRICES_CENTS.contains(command.amountCents())
                || onceIn(8)) {
            return Optional.empty();
        }
        return Optional.of(SaleWord.buyNow(command.lot(), command.amountCents(), command.paddle())
                .times(onceIn(3) ? 2 + random.nextInt(2) : 1)
                .withNote("purchase " + ++notes));
    }

    /** Returns the command, in which some lots may have a fixed price. A corrected lot may gain or lose one. */
    SaleWord withFixedPrices(SaleWord command) {
        return enabled && command.action() == SaleAction.LOTS
                ? SaleWord.lots(command.lots().stream()
                        .map(lot -> onceIn(2) ? fixed(lot.number(), lot.texts()) : lot)
                        .toList())
                : command;
    }

    /** The quantities are small, so that bidders compete for the last ones. */
    private SaleLot fixed(String number, LotTexts texts) {
        return SaleLot.atFixedPrice(
                number, texts, PRICES_CENTS.get(random.nextInt(PRICES_CENTS.size())), random.nextInt(5));
    }

    /** Returns a further command for a clerk, or an empty result. */
    Optional<SaleWord> clerksExtra(SaleInfo sale, long wallClockMs) {
        if (!enabled || !onceIn(sale.phase() == SalePhase.PREPARED ? 2 : 5)) {
            return Optional.empty();
        }
        List<LotInfo> fixed =
                sale.lots().stream().filter(LotInfo::hasFixedPrice).toList();
        if (fixed.isEmpty() || sale.phase() == SalePhase.PREPARED || onceIn(4)) {
            return Optional.of(
                    switch (random.nextInt(4)) {
                        case 0 -> SaleWord.title("Evening " + random.nextInt(9));
                        case 1 -> SaleWord.currency(onceIn(2) ? "EUR" : "");
                        default -> SaleWord.closes(wallClockMs + random.nextLong(-1_000, 20_000));
                    });
        }
        LotInfo lot = fixed.get(random.nextInt(fixed.size()));
        int paddle = 1 + random.nextInt(PADDLES);
        return Optional.of(
                switch (random.nextInt(6)) {
                    case 0 -> SaleWord.undo(lot.lot(), "");
                    case 1, 2 -> SaleWord.undoPurchase(lot.lot(), paddle);
                    case 3 -> SaleWord.lots(List.of(fixed(lot.lot(), lot.texts())));
                    default ->
                        SaleWord.buyNow(lot.lot(), lot.priceCents(), paddle).withNote("purchase " + ++notes);
                });
    }
}
