package org.gavel.desktop.screens.sale;

import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.text.Plurals;

/**
 * Adds up the lots of a sale.
 *
 * @param isCorrected true if the lots have results that the desk has changed
 */
public record LotTotals(SaleInfo info, boolean isCorrected) {
    /** Returns a summary such as "12 of 48 lots sold for 560.00 at the hammer". */
    public String soldSummary() {
        long sold = info.lots().stream()
                .filter(lot -> lot.isSold() || lot.soldCents() > 0)
                .count();
        long soldCents = info.lots().stream().mapToLong(LotInfo::soldCents).sum();
        String basis = isCorrected ? " after corrections" : " at the hammer";
        return sold + " of " + Plurals.count(info.lots().size(), "lot") + " sold"
                + (sold == 0 ? "" : " for " + new MoneyFormat(info.currency()).format(soldCents) + basis);
    }

    /** Returns the number of purchases, and of bids on lots that are open or sold. */
    public long bids() {
        return info.lots().stream()
                .mapToLong(lot ->
                        lot.hasFixedPrice() ? lot.fixedPrice().sold() : lot.isOpen() || lot.isSold() ? lot.bids() : 0)
                .sum();
    }

    /**
     * Returns the total of the purchases and the high bids on open and sold lots. Without any, it returns the lowest
     * start price of the remaining lots, or -1 if none has one.
     */
    public long boardPriceCents() {
        if (bids() > 0) {
            return info.lots().stream()
                    .mapToLong(lot -> lot.bids() > 0 && lot.isOpen() ? lot.priceCents() : lot.soldCents())
                    .sum();
        }
        return info.lots().stream()
                .filter(lot -> lot.isOpen() || lot.phase() == LotPhase.WAITING)
                .mapToLong(LotInfo::priceCents)
                .filter(cents -> cents > 0)
                .min()
                .orElse(-1);
    }
}
