package org.gavel.protocol.auction.sale;

import java.util.List;
import java.util.Optional;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.SaleLot;

/** Applies a sale's own rules to a list of lots, so that a client can refuse the list before it starts a sale. */
public final class LotValidation {
    private LotValidation() {}

    /** Returns why no sale would accept this lot, or an empty result. */
    public static Optional<String> complaint(SaleLot lot) {
        return lot.complaint();
    }

    /** Returns why a new sale would refuse these valid lots as a whole, or an empty result. */
    public static Optional<String> complaint(List<SaleLot> lots) {
        return new SaleList().merge(lots).map(Reason::sentence);
    }
}
