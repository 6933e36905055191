package org.gavel.node.web.view;

import java.util.List;

/**
 * What only one guest may see: the lots that they have bid on, their maximums and their bills.
 *
 * @param bills one for each currency
 * @param cancelled the lots that were knocked down to the guest, and that a clerk has taken off their bill
 * @param billsKnown false if the ledger has not been read
 */
public record Account(
        int paddle,
        String name,
        boolean blocked,
        List<OwnLot> lots,
        List<OwnBill> bills,
        List<LotId> cancelled,
        boolean billsKnown) {
    /** Names a lot. */
    public record LotId(String saleId, String lot) {}

    /** A lot that the guest has bid on, with their standing maximum or 0. */
    public record OwnLot(String saleId, String lot, long maximumCents) {}

    /** A lot that the guest has bought; the picture's ID may be null. */
    public record Purchase(
            String saleId, String lot, String title, long priceCents, long premiumCents, String picture) {}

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
