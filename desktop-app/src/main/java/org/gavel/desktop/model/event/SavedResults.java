package org.gavel.desktop.model.event;

import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;

/** Says whether the results that staff have saved from the app are still the event's. */
public enum SavedResults {
    NONE,
    OUTDATED,
    /** The ledger may be incomplete, so it cannot be compared. */
    UNKNOWN,
    CURRENT;

    /** Compares the ledger with the one that was saved. */
    public static SavedResults of(EventProfile profile, Ledger ledger) {
        String saved = profile.get(EventField.RESULTS_SAVED);
        if (!saved.isEmpty() && ledger.isIncomplete()) {
            return UNKNOWN;
        }
        boolean isFinal = ledger.sales().stream().allMatch(SaleResult::finished);
        return saved.isEmpty() ? NONE : isFinal && saved.equals(version(ledger)) ? CURRENT : OUTDATED;
    }

    /** Returns the change that tells all computers that this ledger has been saved. */
    public static EventChange record(Ledger ledger) {
        return new EventChange.SetField(EventField.RESULTS_SAVED, version(ledger));
    }

    /** Both counts only grow, and a finished sale changes only through entries. */
    private static String version(Ledger ledger) {
        return ledger.entries().size() + " "
                + ledger.sales().stream().filter(SaleResult::finished).count();
    }
}
