package org.gavel.node.catalogue.lots;

import org.gavel.protocol.auction.SaleLot;

/**
 * One lot of an organiser's list.
 *
 * @param lot the lot number, such as 12 or 12a
 * @param title a single line
 * @param description one or more lines, or null
 * @param startPriceCents the minimum first bid, or null if the list gives none
 * @param incrementCents the amount by which a bid must exceed the previous one, or null
 * @param reserveCents the price below which the lot is not sold, or null
 * @param seller the donor or seller, or null
 * @param photo the file name of a picture, or null
 * @param row the spreadsheet row, counted from 1
 * @param buyNowCents the price at which the lot can be bought at once, or null
 */
public record Lot(
        String lot,
        String title,
        String description,
        Long startPriceCents,
        Long incrementCents,
        Long reserveCents,
        String seller,
        String photo,
        int row,
        Long buyNowCents) {
    /** Creates a lot without a buy-now price. */
    public Lot(
            String lot,
            String title,
            String description,
            Long startPriceCents,
            Long incrementCents,
            Long reserveCents,
            String seller,
            String photo,
            int row) {
        this(lot, title, description, startPriceCents, incrementCents, reserveCents, seller, photo, row, null);
    }

    /** Converts this to a lot of a sale. Without a start price, any first bid is allowed. */
    public SaleLot toSell() {
        return new SaleLot(
                lot,
                title,
                orEmpty(description),
                orZero(startPriceCents),
                orZero(incrementCents),
                orZero(reserveCents),
                orEmpty(seller),
                orEmpty(photo),
                orZero(buyNowCents));
    }

    private static String orEmpty(String text) {
        return text == null ? "" : text;
    }

    private static long orZero(Long cents) {
        return cents == null ? 0 : cents;
    }
}
