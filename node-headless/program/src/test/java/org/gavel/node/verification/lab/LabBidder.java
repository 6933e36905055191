package org.gavel.node.verification.lab;

import com.google.gson.JsonObject;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.NoticeKind;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.wire.Json;

/**
 * One client's part in one auction: bids at a steady pace, against itself too, and tells as JSON all that it sent and heard. Several bids are
 * under way at the same time, and never two of one amount. On the client's thread.
 */
final class LabBidder implements AuctionListener {
    /** So many unanswered bids, then it waits: what queues up while an auction has no active is bounded. */
    static final int UNDER_WAY_MAX = 32;

    /** Makes a bid. */
    interface House {
        CompletableFuture<BidResult> bid(String auctionId, long amountCents);
    }

    private final House house;
    private final String auctionId;
    private final Consumer<JsonObject> out;
    private long nextCents;
    private int underWay;
    private boolean over;

    LabBidder(House house, String auctionId, long startCents, Consumer<JsonObject> out) {
        this.house = house;
        this.auctionId = auctionId;
        this.nextCents = startCents;
        this.out = out;
    }

    /** The moment for one more bid has come. */
    void onPace() {
        if (over || underWay >= UNDER_WAY_MAX) {
            return;
        }
        long cents = nextCents++;
        underWay++;
        tell("sent", "cents", cents);
        house.bid(auctionId, cents).whenComplete((result, failure) -> onAnswer(cents, result, failure));
    }

    private void onAnswer(long cents, BidResult result, Throwable failure) {
        underWay--;
        if (failure == null) {
            outbid(result.minimumCents());
            tell("answered", "cents", cents, "accepted", result.accepted(), "seq", result.seq());
        } else {
            tell("failed", "cents", cents, "sentence", failure.getMessage());
        }
    }

    private void outbid(long minimumCents) {
        nextCents = Math.max(nextCents, minimumCents);
    }

    @Override
    public void onEvent(AuctionEvent event) {
        if (event.kind() == EventKind.EXTENDED) {
            return; // A soft close repeats the number of its bid, and the ledger expects each number once.
        }
        ReportedOutcome outcome = event.outcome();
        outbid(outcome.minimumCents());
        over |= event.kind() == EventKind.CLOSED;
        tell("event", "seq", event.seq(), "type", event.type(), "outcome", outcome.json());
    }

    @Override
    public void onNotice(NoticeKind kind, String sentence) {
        tell("notice", "kind", kind, "sentence", sentence);
    }

    @Override
    public void onEnd(ClientException failure) {
        over = true;
        tell("end", "failure", failure == null ? null : failure.getMessage());
    }

    private void tell(String kind, Object... fields) {
        out.accept(Json.add(Json.object("kind", kind, "auction", auctionId), fields));
    }
}
