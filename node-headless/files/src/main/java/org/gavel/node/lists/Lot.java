package org.gavel.node.lists;

import com.google.gson.annotations.JsonAdapter;
import org.gavel.protocol.auction.DescribedLot;
import org.gavel.protocol.auction.FlatLotJson;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.Pricing;
import org.gavel.protocol.auction.Pricing.Bidding;
import org.gavel.protocol.auction.SaleLot;

/**
 * One lot of an organiser's list.
 *
 * @param lot the lot number, such as 12 or 12a
 * @param startPriceCents the minimum first bid, or null if the list gives none
 * @param incrementCents the amount by which a bid must exceed the previous one, or null
 * @param reserveCents the price below which the lot is not sold, or null
 * @param row the spreadsheet row, counted from 1
 * @param buyNowCents the price at which the lot can be bought at once, or null
 * @param fixedPriceCents the price at which many can buy the lot, or null if it takes bids
 * @param quantity how many can be bought at the fixed price; null if there is no limit or no fixed price
 * @param valueCents the lot's stated value, or null
 */
@JsonAdapter(FlatLotJson.class)
public record Lot(
        String lot,
        LotTexts texts,
        Long startPriceCents,
        Long incrementCents,
        Long reserveCents,
        int row,
        Long buyNowCents,
        Long fixedPriceCents,
        Integer quantity,
        Long valueCents)
        implements DescribedLot {
    /** Returns the quantity in words, or an empty string if the lot takes bids. */
    public String quantityText() {
        return fixedPriceCents == null ? "" : quantity == null ? "unlimited" : quantity.toString();
    }

    /** Converts this to a lot of a sale. Without a start price, any first bid is allowed. */
    public SaleLot toSell() {
        return new SaleLot(
                lot,
                texts,
                Pricing.of(
                        lot,
                        new Bidding(
                                orZero(startPriceCents),
                                orZero(incrementCents),
                                orZero(reserveCents),
                                orZero(buyNowCents)),
                        orZero(fixedPriceCents),
                        quantity == null ? 0 : quantity),
                orZero(valueCents));
    }

    private static long orZero(Long cents) {
        return cents == null ? 0 : cents;
    }
}
