package org.gavel.node.lists.merge;

import java.util.Objects;
import org.gavel.node.lists.Lot;
import org.gavel.node.lists.LotList;
import org.gavel.node.lists.Meaning;
import org.gavel.node.lists.TypedCells;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;

/** Applies what one row of a list states to a lot of a sale. Everything else about that lot stays as it is. */
record StatedParts(LotList list, Lot row) {
    /** Returns the lot with this number as the row makes it. */
    SaleLot appliedTo(SaleInfo sale, String number) {
        SaleLot listed = row.toSell().withNumber(number);
        LotInfo known = sale.lot(number);
        if (known == null) {
            return listed;
        }
        SaleLot present = Objects.requireNonNullElseGet(sale.listed(number), () -> asGuestsSeeIt(known));
        LotTexts texts = LotTexts.from(field -> (states(Meaning.of(field)) ? listed : present).text(field));
        long valueCents = (states(Meaning.VALUE) ? listed : present).valueCents();
        if (listed.hasFixedPrice() || keepsFixedPrice(present, listed)) {
            long priceCents = (listed.hasFixedPrice() ? listed : present).fixedPriceCents();
            return SaleLot.atFixedPrice(number, texts, priceCents, quantity(present, listed))
                    .withValue(valueCents);
        }
        return SaleLot.takingBids(
                        number,
                        texts,
                        (states(Meaning.START_PRICE) ? listed : present).startPriceCents(),
                        (states(Meaning.STEP) ? listed : present).incrementCents(),
                        (states(Meaning.RESERVE) ? listed : present).reserveCents(),
                        (states(Meaning.BUY_NOW) ? listed : present).buyNowCents())
                .withValue(valueCents);
    }

    private boolean states(Meaning meaning) {
        return list.states(row, meaning);
    }

    /** Only an empty cell removes a fixed price, so a row with prices for bidding contradicts a list without one. */
    private boolean keepsFixedPrice(SaleLot present, SaleLot listed) {
        if (!present.hasFixedPrice() || states(Meaning.FIXED_PRICE)) {
            return false;
        }
        if (listed.reserveCents() != 0
                || listed.startPriceCents() != 0 && listed.startPriceCents() != present.fixedPriceCents()) {
            throw new IllegalArgumentException("row " + row.row() + " has prices for bidding, but lot "
                    + present.number() + " has a fixed price; add a column 'Fixed price' with the new price, or with"
                    + " an empty cell to auction the lot");
        }
        return true;
    }

    /** The list's reader ignores a quantity in a row without a fixed price, so that one is read from its cell. */
    private int quantity(SaleLot present, SaleLot listed) {
        if (!states(Meaning.QUANTITY)) {
            return present.quantity();
        }
        try {
            return listed.hasFixedPrice()
                    ? listed.quantity()
                    : (int) TypedCells.quantity(list.reading().text(row.row(), Meaning.QUANTITY));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("row " + row.row() + ", quantity: " + e.getMessage(), e);
        }
    }

    /**
     * Returns what is public about a lot, with the smallest amount in place of a secret reserve. That is enough for a
     * preview. A sale takes lists only from its clerks, who see each lot as it was entered.
     */
    private static SaleLot asGuestsSeeIt(LotInfo lot) {
        LotTexts texts = lot.texts();
        FixedPriceInfo offer = lot.fixedPrice();
        SaleLot priced = offer != null
                ? SaleLot.atFixedPrice(
                        lot.lot(), texts, offer.priceCents(), Objects.requireNonNullElse(offer.quantity(), 0))
                : SaleLot.takingBids(
                        lot.lot(),
                        texts,
                        lot.bids() == 0 ? lot.priceCents() : 0,
                        0,
                        lot.reserveMet() == null ? 0 : 1,
                        Objects.requireNonNullElse(lot.amounts().buyNowCents(), 0L));
        return priced.withValue(Objects.requireNonNullElse(lot.amounts().valueCents(), 0L));
    }
}
