package org.gavel.protocol.ledger;

import java.util.List;

/** The buyer and price that the entries give to a hammer; null stands for the hammer's own value. */
record Corrected(Bidder buyer, Long priceCents, boolean voided) {
    /** Applies entries that are in effect. Of two about one hammer, the later holds. */
    static Corrected of(Hammer hammer, List<LedgerEntry> entries) {
        Corrected now = new Corrected(null, null, false);
        for (LedgerEntry entry : entries) {
            if (entry.change() instanceof Change.Correction it && it.hammer().equals(hammer)) {
                now = new Corrected(
                        it.buyer() == null ? now.buyer : it.buyer(),
                        it.priceCents() == null ? now.priceCents : it.priceCents(),
                        now.voided && it.buyer() == null);
            } else if (entry.change() instanceof Change.Voiding it
                    && it.hammer().equals(hammer)) {
                now = new Corrected(now.buyer, now.priceCents, true);
            }
        }
        return now;
    }
}
