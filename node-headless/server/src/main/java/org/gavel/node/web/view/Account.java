package org.gavel.node.web.view;

import java.util.List;
import org.gavel.protocol.web.PaymentNote;

/**
 * What only one guest may see: the lots that they have bid on, their maximums and their bills. The components are the
 * API's JSON fields.
 *
 * @param bills one for each currency
 * @param billPaddles the paddles of a merged bill that no other guest holds, or null if the bill has only one paddle
 * @param cancelledLots the lots that were knocked down to the guest, and that a clerk has taken off their bill
 * @param billsKnown false if the ledger has not been read
 * @param paymentNote how to pay, or null
 */
public record Account(
        int paddle,
        String name,
        boolean blocked,
        List<OwnLot> lots,
        List<OwnBill> bills,
        List<Integer> billPaddles,
        List<LotId> cancelledLots,
        boolean billsKnown,
        PaymentNote paymentNote) {
    /** Names a lot. */
    public record LotId(String saleId, String lot) {}

    /** A lot that the guest has bid on, with their standing maximum and their purchases at a fixed price, or null. */
    public record OwnLot(String saleId, String lot, Long maximumCents, Integer bought) {}

    /**
     * A lot that the guest has bought.
     *
     * @param picture the picture's ID, or null
     * @param listedLot the lot with a fixed price of which this is one unit, or null
     */
    public record Purchase(
            String saleId,
            String lot,
            String title,
            long priceCents,
            long premiumCents,
            String picture,
            String listedLot) {}

    /** A charge other than a lot. */
    public record Extra(String title, long amountCents) {}

    /** What the guest owes in one currency. */
    public record OwnBill(
            String currency,
            int decimals,
            List<Purchase> purchases,
            List<Extra> extras,
            long priceCents,
            long premiumCents,
            long extraCents,
            long totalCents,
            long paidCents,
            long balanceCents) {}
}
