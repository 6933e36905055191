package org.gavel.node.server.catalogue;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.node.catalogue.store.ItemStore;
import org.gavel.node.catalogue.store.ResultRevision;
import org.gavel.node.catalogue.store.StoreException;
import org.gavel.node.catalogue.store.StoreExecutor;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.items.ItemCommand;
import org.gavel.node.server.state.items.Obligation;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.monitor.AuctionTraceKind;

/**
 * Carries out the results, revisions and releases that the ring has committed. Each is repeated until the database
 * confirms it and the ring's log records that; the database applies it only once.
 */
final class ObligationWriter {
    /** A backlog is written this many at a time, so that it leaves room for other calls. */
    private static final int IN_FLIGHT_MAX = 4;

    private final RingGroup<RingState> ring;
    private final DatabaseAccess database;
    private final LedgerFollower ledger;
    private final Set<String> inFlight = new HashSet<>();
    /** What was tried since the last retry, so that an obligation that always fails does not block the others. */
    private final Set<Obligation> tried = new HashSet<>();
    /** Why the latest attempt failed, by auction. */
    private final Map<String, String> failures = new LinkedHashMap<>();

    ObligationWriter(RingGroup<RingState> ring, DatabaseAccess database, LedgerFollower ledger) {
        this.ledger = ledger;
        this.ring = ring;
        this.database = database;
    }

    /** Tries all open obligations again. */
    void retry() {
        if (inFlight.isEmpty()) {
            tried.clear();
        }
        writeNext();
    }

    /** Starts the obligations that have not been tried yet. */
    void writeNext() {
        failures.keySet()
                .removeIf(id -> ring.state().items().external().obligation(id).isEmpty());
        List<Obligation> open =
                database.problem().isEmpty() ? ring.state().items().external().obligations() : List.of();
        for (Obligation obligation : open) {
            String auctionId = obligation.claim().auctionId();
            boolean isDue = obligation.kind() != Obligation.Kind.HOLD && !inFlight.contains(auctionId);
            if (isDue && inFlight.size() < IN_FLIGHT_MAX && tried.add(obligation)) {
                inFlight.add(auctionId);
                database.call(
                        callFor(obligation, open),
                        status -> onWritten(obligation, status),
                        reason -> onFailed(auctionId, reason));
            }
        }
    }

    /** An item has one result, so those that the ledger has taken from its other auctions go first. */
    private StoreExecutor.Call<ItemStore.Status> callFor(Obligation obligation, List<Obligation> open) {
        Optional<ResultRevision> revision = ledger.revisionOf(obligation);
        List<ResultRevision> deletions = open.stream()
                .filter(other -> other.revision() > 0 && !other.equals(obligation))
                .filter(other ->
                        other.claim().itemId().equals(obligation.claim().itemId()))
                .flatMap(other -> ledger.revisionOf(other).stream())
                .filter(other -> other.sale() == null)
                .toList();
        return store -> {
            for (ResultRevision deletion : deletions) {
                store.revise(deletion);
            }
            return revision.isPresent() ? store.revise(revision.get()) : write(store, obligation);
        };
    }

    private static ItemStore.Status write(ItemStore store, Obligation obligation) throws StoreException {
        if (obligation.kind() == Obligation.Kind.RECORD) {
            return store.record(obligation.sale());
        }
        store.release(obligation.claim());
        return ItemStore.Status.DONE;
    }

    private void onWritten(Obligation obligation, ItemStore.Status status) {
        String auctionId = obligation.claim().auctionId();
        inFlight.remove(auctionId);
        failures.remove(auctionId);
        boolean conflict = status == ItemStore.Status.SOLD;
        if (conflict) {
            database.trace(
                    AuctionTraceKind.CATALOGUE_CONFLICT,
                    "the database has another result for the item of " + auctionId);
        }
        ring.group().propose(new ItemCommand.Discharge(auctionId, conflict, obligation.revision()).toBytes(), 0);
        writeNext();
    }

    private void onFailed(String auctionId, String reason) {
        inFlight.remove(auctionId);
        failures.put(auctionId, reason);
        writeNext();
    }

    /** Returns why an open obligation could not be written, or an empty string if none has failed. */
    String problem() {
        return failures.entrySet().stream()
                .findFirst()
                .map(failure -> "the end of " + failure.getKey() + " could not be written: " + failure.getValue())
                .orElse("");
    }

    void stop() {
        inFlight.clear();
        tried.clear();
        failures.clear();
    }
}
