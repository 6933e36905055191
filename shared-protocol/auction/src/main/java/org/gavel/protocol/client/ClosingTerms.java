package org.gavel.protocol.client;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.gavel.protocol.auction.PriceRules;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.sale.SaleSnapshot;
import org.gavel.protocol.auction.sale.WinnersClaim;

/**
 * What a bid would have met just before its lot closed. The amounts are secret.
 *
 * @param claim the claim of a sold lot's winner, or nothing if a version before 0.10 has sold the lot
 */
public record ClosingTerms(PriceRules prices, Optional<WinnersClaim> claim) {
    /** Returns the terms of the lots that have closed, and of all lots once the sale has finished, by lot number. */
    static Map<String, ClosingTerms> of(SaleSnapshot sale, SaleTerms terms, boolean isFinished) {
        return sale.lots().stream()
                .filter(lot -> isFinished || lot.phase().isOver())
                .collect(Collectors.toUnmodifiableMap(
                        lot -> lot.lot().number(),
                        lot -> new ClosingTerms(
                                PriceRules.of(lot.lot(), terms),
                                terms.way() == SaleWay.LIVE
                                        ? Optional.of(WinnersClaim.NONE)
                                        : Optional.ofNullable(sale.claims()
                                                .get(SaleLot.key(lot.lot().number()))))));
    }
}
