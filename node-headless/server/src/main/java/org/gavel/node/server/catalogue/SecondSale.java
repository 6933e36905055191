package org.gavel.node.server.catalogue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.server.state.event.EventStateCommand;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.EntryRules;
import org.gavel.protocol.ledger.LedgerEntry;

/** Keeps the ledger from selling a database's item that was auctioned again after it had been voided or left unsold. */
public final class SecondSale {
    private SecondSale() {}

    /** Returns why this entry would give an item two buyers, or nothing if it would not. */
    public static Optional<String> refusal(RingState ring, EventStateCommand.Enter entry) {
        Change change = entry.change();
        boolean maySell = change instanceof Change.Correction
                || change instanceof Change.Reversal
                || change instanceof Change.Exclusion;
        if (!maySell || !ring.items().external().isUsed()) {
            return Optional.empty();
        }
        List<LedgerEntry> entries = new ArrayList<>(ring.event().ledger().all());
        if (EntryRules.complaint(entries, change, entry.reason()).isPresent()) {
            return Optional.empty(); // The ring refuses it for that reason.
        }
        LedgerResults before = new LedgerResults(ring, entries);
        entries.add(
                new LedgerEntry(entries.size() + 1, entry.by(), entry.byName(), entry.atMs(), entry.reason(), change));
        LedgerResults after = new LedgerResults(ring, entries);
        return after.claims().stream()
                .filter(claim ->
                        before.sale(claim).isEmpty() && after.sale(claim).isPresent())
                .flatMap(claim -> otherUses(ring, after, claim))
                .findFirst();
    }

    private static Stream<String> otherUses(RingState ring, LedgerResults results, ItemClaim claim) {
        String item = "item '" + claim.itemId() + "' ";
        Stream<String> running = ring.directory().auctionsRunning().stream()
                .filter(auction -> auction.itemId().equals(claim.itemId()))
                .map(DirectoryEntry::auctionId)
                .map(id -> item + "is being auctioned again in " + id + "; try again if that ends without a sale");
        Stream<String> sold = results.claims().stream()
                .filter(other -> other.itemId().equals(claim.itemId()) && !other.equals(claim))
                .filter(other -> results.sale(other).isPresent())
                .map(other -> item + "is sold in " + other.auctionId() + "; void that sale first");
        return Stream.concat(running, sold);
    }
}
