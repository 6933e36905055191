package org.gavel.protocol.ledger;

import org.gavel.protocol.identity.Uid;

/**
 * Identifies one fall of the hammer, and keeps its buyer and price on record. A correction names a hammer, so it does
 * not apply when the same lot is sold again.
 *
 * @param count see {@link SaleResult.Lot#hammers}
 * @param buyer the ID of the bidder who won the lot
 */
public record Hammer(String saleId, String lot, long count, Uid buyer, long priceCents) {
    static Hammer of(SaleResult sale, SaleResult.Lot lot) {
        return new Hammer(
                sale.saleId(),
                lot.lot(),
                lot.hammers(),
                lot.winner().bidder().id(),
                lot.winner().priceCents());
    }

    /** Returns the hammer that an entry about this row names. */
    public static Hammer of(ResultRow row) {
        return row.hammer() == null ? unsold(row.saleId(), row.lot()) : row.hammer();
    }

    /** Stands for the hammer of a lot that ended unsold, so that a correction can sell it afterwards. */
    static Hammer unsold(String saleId, String lot) {
        return new Hammer(saleId, lot, 0, Uid.NOBODY, 0);
    }

    /** Returns the lot as users type it, such as {@code evening-1/12}. */
    public String address() {
        return saleId + "/" + lot;
    }
}
