package org.gavel.protocol.client.session;

import org.gavel.protocol.auction.sale.SaleRecord;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.Outcome;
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
        Outcome state = SecretAmounts.inSnapshot(Outcome.of(json), bidder);
        long timeMs = Math.max(0, state.number("timeMs"));
        audience.tell(new AuctionEvent(auctionId, index, timeMs, state, false, "snapshot"));
        String phase = state.text("state", "");
        if (phase.equals("closed") || phase.equals("cancelled")) {
            part.auctionIsOver();
            audience.tell(new AuctionEvent(auctionId, index, timeMs, Outcome.closedBy(state), false, "closed"));
        }
    }

    /**
     * Handles one committed entry.
     *
     * @param own true if this session submitted the entry's command
     * @return the replica's outcome, or null if it did not apply the entry
     */
    org.gavel.protocol.auction.Outcome onEntry(LogEntry entry, byte[] answer, Outcome outcome, boolean own) {
        if (!audience.isEmpty() || !outcome.isBid()) {
            Outcome shown = outcome.isBid() ? outcome : SecretAmounts.inEnd(outcome);
            AuctionEvent event = AuctionEvent.of(auctionId, entry.index(), entry.timeMs(), shown, own);
            if (!event.hidden()) {
                part.note(event, own, entry.client().equals(bidder));
                audience.tell(event);
            }
        }
        org.gavel.protocol.auction.Outcome applied = replica.apply(entry, answer);
        if (applied != null) {
            views.onApplied();
        }
        return applied;
    }

    /** Handles the stored result of an auction whose group no longer exists. */
    void onResult(Outcome result) {
        String record = SaleRecord.of(result.json());
        boolean hasSeenEnd = replica.isCurrent() && replica.state().phase().isOver();
        if (!hasSeenEnd && record.isEmpty()) {
            views.onResult(result);
        } else if (!hasSeenEnd) {
            restore(Math.max(0, result.number("seq")), record);
        }
        if (audience.closing() == null) {
            Outcome shown = SecretAmounts.inResult(result, bidder);
            audience.tell(new AuctionEvent(auctionId, Math.max(0, result.number("seq")), 0, shown, false, "closed"));
        }
    }

    private void restore(long index, String json) {
        replica.restore(index, json);
        views.onRestored();
    }
}
