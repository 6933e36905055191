package org.gavel.node.lists;

import java.util.List;
import java.util.Optional;
import org.gavel.protocol.auction.sale.LotValidation;

/** Finds what a sale would refuse in a list that was read without mistakes. */
public final class SaleCheck {
    private SaleCheck() {}

    /** Returns the first reason for a refusal, with the row if it concerns one lot, or an empty result. */
    public static Optional<String> complaint(List<Lot> lots) {
        return lots.stream()
                .flatMap(lot -> LotValidation.complaint(lot.toSell()).stream()
                        .map(complaint -> "row " + lot.row() + ": " + complaint))
                .findFirst()
                .or(() -> LotValidation.complaint(lots.stream().map(Lot::toSell).toList()));
    }
}
