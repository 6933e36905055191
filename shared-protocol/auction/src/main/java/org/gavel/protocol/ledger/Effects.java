package org.gavel.protocol.ledger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sorts the entries that are in effect by what they change. Of two entries about one thing, the later holds. */
final class Effects {
    /** The sales that are left out of the bills, each with the number of the entry that says so. */
    final Map<String, Integer> excludedBy = new HashMap<>();

    /** The sales among {@link #excludedBy} that are cancelled. */
    final Set<String> cancelled = new HashSet<>();

    /** The hammers that corrections and voids name. */
    final Set<Hammer> hammers = new LinkedHashSet<>();

    final List<Change.Merge> merges = new ArrayList<>();
    final List<Change.NewName> names = new ArrayList<>();
    /** The bidders of {@link #names}, except for those of sales that are left out. */
    final List<Bidder> named = new ArrayList<>();
    /** The bidders of {@link #chargesAndPayments}. */
    final List<Bidder> posted = new ArrayList<>();

    final List<LedgerEntry> chargesAndPayments = new ArrayList<>();
    private final Map<String, List<LedgerEntry>> byLot = new HashMap<>();
    private String title = "";

    Effects(List<LedgerEntry> all) {
        LedgerEntry.inEffect(all).forEach(this::sort);
        names.stream()
                .map(Change.NewName::bidder)
                .filter(one -> !excludedBy.containsKey(one.saleId()))
                .forEach(named::add);
    }

    private void sort(LedgerEntry entry) {
        Change change = entry.change();
        for (String address : BilledLot.namedBy(change)) {
            byLot.computeIfAbsent(address, any -> new ArrayList<>()).add(entry);
        }
        GuestAccount.holder(change).ifPresent(holder -> {
            posted.add(holder);
            chargesAndPayments.add(entry);
        });
        if (change instanceof Change.Correction it) {
            hammers.add(it.hammer());
        } else if (change instanceof Change.Voiding it) {
            hammers.add(it.hammer());
        } else if (change instanceof Change.Naming it) {
            names.addAll(it.names());
        } else if (change instanceof Change.Exclusion it) {
            if (it.excluded()) {
                excludedBy.put(it.saleId(), entry.number());
            } else {
                excludedBy.remove(it.saleId());
                cancelled.remove(it.saleId());
            }
        } else if (change instanceof Change.Cancellation it) {
            excludedBy.put(it.saleId(), entry.number());
            cancelled.add(it.saleId());
        } else if (change instanceof Change.Merge it) {
            merges.add(it);
        } else if (change instanceof Change.Title it) {
            title = it.title();
        }
    }

    /** Returns the entries that name the lot with this {@link Hammer#address}. */
    List<LedgerEntry> naming(String address) {
        return byLot.getOrDefault(address, List.of());
    }

    String title() {
        return title;
    }
}
