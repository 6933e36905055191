package org.gavel.protocol.ledger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sorts the entries that are in effect by what they change. Of two entries about one thing, the later holds. */
final class Effects {
    /** The buyer and price that the entries give to a hammer; null stands for the hammer's own value. */
    record Corrected(Bidder buyer, Long priceCents, boolean voided) {
        static final Corrected NOT = new Corrected(null, null, false);
    }

    final List<LedgerEntry> entries;
    final Set<String> excluded = new HashSet<>();
    final List<Change.NewName> names = new ArrayList<>();
    final List<Change.Collection> collections = new ArrayList<>();
    final List<Bidder> mentioned = new ArrayList<>();
    private final Map<Hammer, Corrected> corrections = new HashMap<>();
    private String title = "";

    Effects(List<LedgerEntry> all) {
        entries = LedgerEntry.inEffect(all);
        entries.forEach(entry -> apply(entry.change()));
        names.stream()
                .map(Change.NewName::bidder)
                .filter(one -> !excluded.contains(one.saleId()))
                .forEach(mentioned::add);
    }

    private void apply(Change change) {
        if (change instanceof Change.Correction it) {
            Corrected before = of(it.hammer());
            corrections.put(
                    it.hammer(),
                    new Corrected(
                            it.buyer() == null ? before.buyer : it.buyer(),
                            it.priceCents() == null ? before.priceCents : it.priceCents(),
                            before.voided && it.buyer() == null));
        } else if (change instanceof Change.Voiding it) {
            Corrected before = of(it.hammer());
            corrections.put(it.hammer(), new Corrected(before.buyer, before.priceCents, true));
        } else if (change instanceof Change.Naming it) {
            names.addAll(it.names());
        } else if (change instanceof Change.Charge it) {
            mentioned.add(it.guest());
        } else if (change instanceof Change.Payment it) {
            mentioned.add(it.guest());
        } else if (change instanceof Change.Collection it) {
            collections.add(it);
        } else if (change instanceof Change.Exclusion it) {
            if (it.excluded()) {
                excluded.add(it.saleId());
            } else {
                excluded.remove(it.saleId());
            }
        } else if (change instanceof Change.Title it) {
            title = it.title();
        }
    }

    Corrected of(Hammer hammer) {
        return corrections.getOrDefault(hammer, Corrected.NOT);
    }

    String title() {
        return title;
    }
}
