package org.gavel.protocol.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.BidKind.BID;
import static org.gavel.protocol.auction.BidKind.BUY_NOW;
import static org.gavel.protocol.auction.BidKind.MAXIMUM;

import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

class UnansweredBidsTest {
    private static final long SESSION = 0x77;
    private static final long OTHER = 0x88;

    private final UnansweredBids bids = new UnansweredBids("lamp-1", SESSION);

    @Test
    void shouldKnowTheWinningBid() {
        ReportedOutcome told = bids.judge(1, BID, 500, closed(SESSION, 1, 500));
        assertThat(told.isAccepted()).isTrue();
        assertThat(told.priceCents()).isEqualTo(500);
    }

    @Test
    void shouldKnowWhatWasNotTaken() {
        assertThat(bids.judge(1, BID, 501, closed(SESSION, 2, 500)).isRejected()).isTrue();
        assertThat(bids.judge(2, BID, 500, closed(OTHER, 2, 500)).isRejected()).isTrue();
    }

    @Test
    void shouldNotGuessWhetherAnOutbidOneLedForAWhile() {
        assertThat(bids.judge(1, BID, 499, closed(OTHER, 1, 500))).isNull();
    }

    @Test
    void shouldCountOnlyOneOfEqualBids() {
        AuctionEvent closed = closed(SESSION, 2, 500);
        assertThat(bids.judge(1, BID, 500, closed).isRejected()).as("it came before the opening").isTrue();
        assertThat(bids.judge(2, BID, 500, closed).isRejected()).isFalse();
        assertThat(bids.judge(3, BID, 500, closed).isRejected()).isTrue();
    }

    @Test
    void shouldRejectWhatOffersNoMoreThanAnAcceptedBidBeforeIt() {
        bids.answered(1, 500, ReportedOutcome.of("{\"type\":\"bid\",\"result\":\"accepted\"}"));
        bids.answered(2, 700, ReportedOutcome.of("{\"type\":\"bid\",\"result\":\"rejected\"}"));
        assertThat(bids.judge(3, BID, 500, closed(OTHER, 1, 700)).isRejected()).isTrue();
        assertThat(bids.judge(4, BID, 600, closed(OTHER, 1, 700))).isNull();
    }

    /** Those who cancelled it may not have known the last bids. */
    @Test
    void shouldNotGoByACancelledAuction() {
        assertThat(bids.judge(1, BID, 500, end("cancelled", SESSION, 1, 500))).isNull();
        assertThat(bids.judge(2, BID, 500, null)).isNull();
    }

    @Test
    void shouldLeaveOtherCommandsAlone() {
        assertThat(bids.judge(1, null, 0, closed(SESSION, 1, 500))).isNull();
    }

    @Test
    void shouldKnowOfAMaximumOnlyThatItWon() {
        ReportedOutcome told = bids.judge(1, MAXIMUM, 900, closed(SESSION, 1, 500));
        assertThat(new BidResult(0, told).winning()).isTrue();
        assertThat(told.json()).doesNotContain("900");
        assertThat(bids.judge(2, MAXIMUM, 900, closed(OTHER, 1, 500))).as("it may have been lowered again").isNull();
        assertThat(bids.judge(3, BID, 400, closed(OTHER, 1, 500))).as("a maximum is no accepted bid of its amount").isNull();
    }

    @Test
    void shouldAlwaysKnowWhatBecameOfABuyNow() {
        assertThat(bids.judge(1, BUY_NOW, 400, closed(OTHER, 1, 500)).isRejected()).isTrue();
        assertThat(bids.judge(2, BUY_NOW, 500, closed(SESSION, 2, 500)).isRejected()).isFalse();
    }

    @Test
    void shouldNotRejectABidThatMayHaveTiedWithAMaximum() {
        ReportedOutcome tied = ReportedOutcome.closedBy(ReportedOutcome.of("{\"state\":\"closed\",\"priceCents\":500,\"bids\":3,\"tied\":true}"));
        AuctionEvent closed = new AuctionEvent("lamp-1", 9, 0, tied, false, EventKind.CLOSED);
        assertThat(bids.judge(1, BID, 500, closed)).isNull();
        assertThat(bids.judge(2, BID, 501, closed).isRejected()).isTrue();
    }

    private static AuctionEvent closed(long session, long sequence, long priceCents) {
        return end("closed", session, sequence, priceCents);
    }

    private static AuctionEvent end(String type, long session, long sequence, long priceCents) {
        ReportedOutcome result = ReportedOutcome.of("{\"type\":\"" + type + "\",\"result\":\"accepted\",\"priceCents\":" + priceCents + ",\"leader\":\"00000000000000aa\",\"leaderSession\":\""
                + new Uid(session) + "\",\"leaderSequence\":" + sequence + "}");
        return new AuctionEvent("lamp-1", 9, 0, result, false, EventKind.CLOSED);
    }
}
