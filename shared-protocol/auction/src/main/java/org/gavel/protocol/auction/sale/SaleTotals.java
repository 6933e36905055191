package org.gavel.protocol.auction.sale;

import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;

/** Counts the bids of a sale and the amount that it has sold. */
final class SaleTotals {
    /** This includes the bids that a lot had before it was offered again, so the lots alone cannot give it. */
    private long bids;

    private long soldCents;

    long bids() {
        return bids;
    }

    long soldCents() {
        return soldCents;
    }

    /** Counts the bids that were placed or taken back between two states of a lot, and returns the later state. */
    LotState countBids(LotState before, LotState now) {
        bids += now.standing().bids() - before.standing().bids();
        return now;
    }

    /** Counts purchases like bids. Both arguments are negative for purchases that are taken back. */
    void countPurchases(int orders, long cents) {
        bids += orders;
        soldCents += cents;
    }

    /** Adds a lot's hammer price if the lot is sold. */
    void addHammerPrice(LotState lot) {
        soldCents += hammerCentsIfSold(lot);
    }

    /** Subtracts a lot's hammer price if the lot is sold. */
    void subtractHammerPrice(LotState lot) {
        soldCents -= hammerCentsIfSold(lot);
    }

    private static long hammerCentsIfSold(LotState lot) {
        return lot.phase() == LotPhase.SOLD ? lot.hammerCents() : 0;
    }

    void restore(SaleSnapshot snapshot) {
        bids = snapshot.bids();
        soldCents = snapshot.soldCents();
    }
}
