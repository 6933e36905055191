package org.gavel.protocol.client.session;

import org.gavel.protocol.auction.SaleRecord;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.Outcome;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;

/**
 * Passes the events of one auction to everything in the client that needs them: the listeners, the quote cache, the
 * sale's replica and the client's participation state.
 */
record AuctionEventRouter(
        String auctionId, Uid bidder, Audience audience, QuoteCache quotes, SaleReplica sale, Participation part) {
    /**
     * Handles a snapshot, which replaces all events up to its index. If the auction is over, it also produces the
     * closing event.
     *
     * @param news false if the listeners have already received everything that the snapshot covers
     */
    void onSnapshot(long index, String json, boolean isNew) {
        sale.restore(index, json);
        if (!isNew) {
            return;
        }
        Outcome complete = Outcome.of(json);
        Outcome state = SecretAmounts.inSnapshot(complete, bidder);
        long timeMs = Math.max(0, state.number("timeMs"));
        audience.tell(new AuctionEvent(auctionId, index, timeMs, state, false, "snapshot"));
        String phase = state.text("state", "");
        if (phase.equals("closed") || phase.equals("cancelled")) {
            part.auctionIsOver();
            audience.tell(new AuctionEvent(auctionId, index, timeMs, Outcome.closedBy(state), false, "closed"));
        } else {
            quotes.onSnapshot(complete);
        }
    }

    /**
     * Handles one committed entry.
     *
     * @param own true if this session submitted the entry's command
     * @return false if the sale's replica has diverged from the nodes
     */
    boolean onEntry(LogEntry entry, byte[] answer, Outcome outcome, boolean own) {
        if (!audience.isEmpty() || !outcome.isBid()) {
            AuctionEvent event = AuctionEvent.of(auctionId, entry.index(), entry.timeMs(), outcome, own);
            if (!event.hidden()) {
                part.note(event, own, entry.client().equals(bidder));
                audience.tell(event);
            }
        }
        if (!part.isOver()) {
            quotes.onEntry(entry, outcome);
        }
        return sale.apply(entry, answer, !outcome.isBid() && outcome.type().equals("open"));
    }

    /** Handles the stored result of an auction whose group no longer exists. */
    void onResult(Outcome result) {
        String record = SaleRecord.of(result.json());
        if (!record.isEmpty()) {
            sale.restore(Math.max(0, result.number("seq")), record);
        }
        if (audience.closing() == null) {
            Outcome shown = SecretAmounts.inResult(result, bidder);
            audience.tell(new AuctionEvent(auctionId, Math.max(0, result.number("seq")), 0, shown, false, "closed"));
        }
    }
}
