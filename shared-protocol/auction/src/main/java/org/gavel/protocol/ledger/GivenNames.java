package org.gavel.protocol.ledger;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.identity.Uid;

/** Finds the names that clerks have given for the whole event, which needs the entries but not the sales. */
public final class GivenNames {
    private GivenNames() {}

    /** Returns the latest name for each client's ID, and for the ID of each paddle on the guest list. */
    public static Map<Uid, String> of(List<LedgerEntry> entries) {
        Map<Uid, String> names = new HashMap<>();
        for (LedgerEntry entry : LedgerEntry.inEffect(entries)) {
            if (entry.change() instanceof Change.Naming naming) {
                names.putAll(of(naming));
            }
        }
        return names;
    }

    /** Returns the names that one entry gives, in its order. */
    public static Map<Uid, String> of(Change.Naming naming) {
        Map<Uid, String> names = new LinkedHashMap<>();
        for (Change.NewName given : naming.names()) {
            if (given.bidder().isClient() || given.bidder().saleId().equals(Bidder.GUEST_LIST)) {
                names.put(given.bidder().id(), given.name());
            }
        }
        return names;
    }
}
