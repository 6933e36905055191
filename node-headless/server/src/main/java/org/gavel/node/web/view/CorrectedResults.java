package org.gavel.node.web.view;

import java.util.HashMap;
import java.util.Map;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;

/** The results that the desk has changed, from one reading of the ledger. */
final class CorrectedResults {
    private final Map<String, Map<String, ResultRow>> bySale = new HashMap<>();

    CorrectedResults(Ledger ledger) {
        for (ResultRow row : ledger.rows()) {
            if (row.isChangedSinceClose()) {
                String lot = GuestBills.lot(row, ledger.sale(row.saleId()).single());
                bySale.computeIfAbsent(row.saleId(), id -> new HashMap<>()).put(lot, row);
            }
        }
    }

    /** Returns the changed results of a sale by lot number. */
    Map<String, ResultRow> of(String saleId) {
        return bySale.getOrDefault(saleId, Map.of());
    }
}
