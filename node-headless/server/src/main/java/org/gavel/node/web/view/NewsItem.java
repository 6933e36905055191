package org.gavel.node.web.view;

import org.gavel.protocol.auction.NewsKind;
import org.gavel.protocol.auction.sale.SaleNews;
import org.gavel.protocol.client.relay.AuctionRelay;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.LedgerNews;

/**
 * One thing that has happened to a guest's lead, maximum or bill. The components are the API's JSON fields, and each is
 * null where it does not apply.
 *
 * @param id names the item's place in a log, and is the same on every web node
 * @param title the title of the lot, the charge or the sale, for an item from the ledger
 * @param amountCents the price at which the guest is winning, has won or has bought, or a charge or a payment
 * @param previousCents the price before it was corrected
 * @param count the units of a purchase
 * @param currency the currency of an item from the ledger; any other is in the currency of its sale
 * @param partner true if it is about another paddle of the guest's bill
 * @param maximumSeen true if others may have seen how far the guest's maximum goes
 */
public record NewsItem(
        String id,
        NewsKind kind,
        String saleId,
        String lot,
        String title,
        Long amountCents,
        Long previousCents,
        Integer count,
        String currency,
        Integer decimals,
        Boolean partner,
        Boolean maximumSeen) {

    static NewsItem of(String saleId, SaleNews.Item item) {
        return new NewsItem(
                saleId + "/" + item.lot() + "/" + item.serial(),
                item.kind(),
                saleId,
                item.lot(),
                null,
                item.priceCents() == 0 ? null : item.priceCents(),
                null,
                item.count() == 0 ? null : item.count(),
                null,
                null,
                item.isPartners() ? true : null,
                item.isMaximumSeen() ? true : null);
    }

    /** @param isSingle true if the item is about a single auction, whose lot the ledger names after its item */
    static NewsItem of(LedgerNews.Item item, boolean isSingle) {
        Amount amount = item.amount();
        return new NewsItem(
                "ledger/" + item.entry(),
                item.kind(),
                item.saleId(),
                isSingle && item.lot() != null ? AuctionRelay.ONLY_LOT : item.lot(),
                item.title(),
                amount == null ? null : amount.cents(),
                item.previousCents(),
                null,
                amount == null ? null : amount.currency(),
                amount == null ? null : Amount.decimals(amount.currency()),
                null,
                null);
    }
}
