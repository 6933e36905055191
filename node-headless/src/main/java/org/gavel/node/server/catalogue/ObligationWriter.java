package org.gavel.node.server.catalogue;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.node.catalogue.store.ItemStore;
import org.gavel.node.catalogue.store.StoreException;
import org.gavel.node.server.membership.RingGroup;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.items.ItemCommand;
import org.gavel.node.server.state.items.Obligation;
import org.gavel.protocol.monitor.TraceKind;

/**
 * Carries out the results and releases that the ring has committed. Each is repeated until the database confirms it and
 * the ring's log records that; the database applies it only once.
 */
final class ObligationWriter {
    /** A backlog is written this many at a time, so that it leaves room for other calls. */
    private static final int IN_FLIGHT_MAX = 4;

    private final RingGroup<RingState> ring;
    private final DatabaseAccess database;
    private final Set<String> inFlight = new HashSet<>();
    /** The auctions that were tried since the last retry, so that one that always fails does not block the others. */
    private final Set<String> tried = new HashSet<>();
    /** Why the latest attempt failed, by auction. */
    private final Map<String, String> failures = new LinkedHashMap<>();

    ObligationWriter(RingGroup<RingState> ring, DatabaseAccess database) {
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
            if (obligation.kind() != Obligation.Kind.HOLD && inFlight.size() < IN_FLIGHT_MAX && tried.add(auctionId)) {
                inFlight.add(auctionId);
                database.call(
                        store -> write(store, obligation),
                        status -> onWritten(auctionId, status),
                        reason -> onFailed(auctionId, reason));
            }
        }
    }

    private static ItemStore.Status write(ItemStore store, Obligation obligation) throws StoreException {
        if (obligation.kind() == Obligation.Kind.RECORD) {
            return store.record(obligation.sale());
        }
        store.release(obligation.claim());
        return ItemStore.Status.DONE;
    }

    private void onWritten(String auctionId, ItemStore.Status status) {
        inFlight.remove(auctionId);
        failures.remove(auctionId);
        boolean conflict = status == ItemStore.Status.SOLD;
        if (conflict) {
            database.trace(
                    TraceKind.CATALOGUE_CONFLICT, "the database has another result for the item of " + auctionId);
        }
        ring.group().propose(new ItemCommand.Discharge(auctionId, conflict).toBytes(), 0);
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
