package org.gavel.desktop.screens.sale;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.relay.AuctionRelay;

/** Keeps the latest events of a sale. */
public final class SaleEvents {
    /** The number of events kept, which is enough to look up the bids on the current lot. */
    private static final int EVENTS_MAX = 60;

    private final String me;
    private final boolean single;
    private final Deque<AuctionEvent> accepted = new ArrayDeque<>();
    private final Deque<AuctionEvent> ownBids = new ArrayDeque<>();

    SaleEvents(String me, boolean single) {
        this.me = me;
        this.single = single;
    }

    /** Records an event. If it is an accepted bid of the user, it returns that bid's lot. */
    Optional<String> add(AuctionEvent event) {
        ReportedOutcome outcome = event.outcome();
        if (outcome.isAccepted() && event.kind() != EventKind.SNAPSHOT) {
            keep(accepted, event);
        }
        boolean own = event.kind() == EventKind.BID
                && outcome.by().equals(me)
                && (single || !outcome.lot().isEmpty());
        if (own) {
            keep(ownBids, event);
        }
        return own && outcome.isAccepted() ? Optional.of(key(outcome)) : Optional.empty();
    }

    private static void keep(Deque<AuctionEvent> latest, AuctionEvent event) {
        latest.addFirst(event);
        if (latest.size() > EVENTS_MAX) {
            latest.removeLast();
        }
    }

    /** Returns the accepted events, newest first. */
    public List<AuctionEvent> accepted() {
        return List.copyOf(accepted);
    }

    /** Returns the user's latest bids on a lot, accepted or not, newest first. */
    Stream<AuctionEvent> ownBids(String lot) {
        return ownBids.stream().filter(event -> key(event.outcome()).equals(SaleLot.key(lot)));
    }

    private static String key(ReportedOutcome outcome) {
        return SaleLot.key(outcome.lot().isEmpty() ? AuctionRelay.ONLY_LOT : outcome.lot());
    }
}
