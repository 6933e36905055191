package org.gavel.protocol.client;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.PriceRules;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.sale.SaleSnapshot;
import org.gavel.protocol.auction.sale.WinnersClaim;

/**
 * What a bid would have met just before its lot closed. The amounts are secret.
 *
 * @param claim the claim of the high bidder of a sold or passed lot, or nothing if an earlier version has not kept it
 */
public record ClosingTerms(PriceRules prices, Optional<WinnersClaim> claim) {
    /** Returns the terms of the lots that have closed, and of all lots once the sale has finished, by lot number. */
    static Map<String, ClosingTerms> of(SaleSnapshot sale, SaleTerms terms, boolean isFinished) {
        return sale.lots().stream()
                .filter(lot -> isFinished || lot.phase().isOver())
                .collect(Collectors.toUnmodifiableMap(
                        lot -> lot.lot().number(),
                        lot -> new ClosingTerms(PriceRules.of(lot.lot(), terms), claim(lot, sale, terms, isFinished))));
    }

    private static Optional<WinnersClaim> claim(LotState lot, SaleSnapshot sale, SaleTerms terms, boolean isFinished) {
        if (terms.way() == SaleWay.LIVE) {
            return Optional.of(WinnersClaim.NONE);
        }
        if (lot.phase() == LotPhase.PASSED && (!isFinished || sale.rules().includes(RuleSet.FORMAT_22))) {
            return Optional.of(new WinnersClaim(lot.maximumCents(), false));
        }
        return Optional.ofNullable(sale.claims().get(SaleLot.key(lot.lot().number())));
    }
}
