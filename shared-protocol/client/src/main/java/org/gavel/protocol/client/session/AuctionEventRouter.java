package org.gavel.protocol.client.session;

import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.sale.SaleRecord;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;

/**
 * Passes the events of one auction to everything in the client that needs them: the listeners, the replica and the
 * client's participation state.
 */
record AuctionEventRouter(
        String auctionId, Uid bidder, Audience audience, LogReplica replica, ReplicaViews views, Participation part) {
    /**
     * Handles a snapshot, which replaces all events up to its index. If the auction is over, it also produces the
     * closing event.
     *
     * @param isNew false if the listeners have already received everything that the snapshot covers
     */
    void onSnapshot(long index, String json, boolean isNew) {
        restore(index, json);
        if (!isNew) {
            return;
        }
        ReportedOutcome state = SecretAmounts.inSnapshot(ReportedOutcome.of(json), bidder);
        long timeMs = state.timeMs();
        audience.tell(new AuctionEvent(auctionId, index, timeMs, state, false, EventKind.SNAPSHOT));
        if (state.status() == AuctionStatus.CLOSED || state.status() == AuctionStatus.CANCELLED) {
            part.auctionIsOver();
            audience.tell(new AuctionEvent(
                    auctionId, index, timeMs, ReportedOutcome.closedBy(state), false, EventKind.CLOSED));
        }
    }

    /**
     * Handles one committed entry.
     *
     * @param own true if this session submitted the entry's command
     * @return the replica's outcome, or null if it did not apply the entry
     */
    Outcome onEntry(LogEntry entry, byte[] answer, ReportedOutcome outcome, boolean own) {
        if (!audience.isEmpty() || !outcome.isBid()) {
            ReportedOutcome shown = SecretAmounts.inEvent(outcome);
            AuctionEvent event = AuctionEvent.of(auctionId, entry.index(), entry.timeMs(), shown, own);
            if (!event.hidden()) {
                part.note(event, own, entry.client().equals(bidder));
                audience.tell(event);
            }
        }
        Outcome applied = replica.apply(entry, answer);
        if (applied != null) {
            views.onApplied();
        }
        return applied;
    }

    /** Handles the stored result of an auction whose group no longer exists. */
    void onResult(ReportedOutcome result) {
        String record = SaleRecord.of(result.json());
        boolean hasSeenEnd = replica.isCurrent() && replica.state().phase().isOver();
        if (!hasSeenEnd && record.isEmpty()) {
            views.onResult(result);
        } else if (!hasSeenEnd) {
            restore(result.seq(), record);
        }
        if (audience.closing() == null) {
            ReportedOutcome shown = SecretAmounts.inResult(result, bidder);
            audience.tell(new AuctionEvent(auctionId, result.seq(), 0, shown, false, EventKind.CLOSED));
        }
    }

    private void restore(long index, String json) {
        replica.restore(index, json);
        views.onRestored();
    }
}
