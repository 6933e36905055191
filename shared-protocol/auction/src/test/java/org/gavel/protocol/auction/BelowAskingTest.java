package org.gavel.protocol.auction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.BiddingRoom.lot;
import static org.gavel.protocol.auction.BiddingRoom.uid;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the bids that a clerk confirms below the asking price. The lot starts at 50 and rises by 10. */
class BelowAskingTest {
    private final BiddingRoom room = sale(SaleWay.LIVE);

    private static BiddingRoom sale(SaleWay way) {
        return BiddingRoom.sale(way, Steps.USUAL, lot("1", 50_00, 10_00, 0, 0));
    }

    private Outcome bid(int paddle, long cents) {
        return room.clerk(SaleWord.bid("1", cents, paddle));
    }

    private Outcome confirm(int paddle, long cents) {
        return room.clerk(SaleWord.bid("1", cents, paddle).belowAsking().withNote("half a step"));
    }

    @Test
    void shouldSellForHalfAnIncrementOnlyOnceItIsConfirmed() {
        bid(1, 50_00);

        assertThat(bid(2, 55_00).why().code()).isEqualTo("bid-too-low");
        assertThat(confirm(2, 55_00).accepted()).isTrue();

        assertThat(room.standing().minimumCents()).isEqualTo(65_00);
        assertThat(room.clerk(SaleWord.sold("1")).accepted()).isTrue();
        assertThat(room.standing().priceCents()).isEqualTo(55_00);
    }

    @Test
    void shouldOpenBelowTheStartPrice() {
        assertThat(confirm(1, 0).accepted()).isFalse();
        assertThat(confirm(1, 20_00).accepted()).isTrue();

        assertThat(bid(2, 30_00).accepted()).isTrue();
    }

    @Test
    void shouldRejectAConfirmedBidThatDoesNotBeatTheHighBid() {
        bid(1, 50_00);

        assertThat(confirm(2, 50_00).why().code()).isEqualTo("not-above-high-bid");
        assertThat(confirm(2, 50_01).accepted()).isTrue();
    }

    @Test
    void shouldKeepConfirmedBidsWhenOthersAreTakenBack() {
        confirm(1, 20_00);
        bid(2, 30_00);
        confirm(3, 35_00);
        bid(4, 45_00);

        assertThat(room.play("undo").accepted()).isTrue();
        assertThat(room.standing().priceCents()).isEqualTo(35_00);
        room.clerk(SaleWord.removeBids(2, ""));
        assertThat(room.standing().priceCents()).isEqualTo(35_00);
        room.play("undo");
        assertThat(room.standing().priceCents()).isEqualTo(20_00);
        room.play("undo");
        assertThat(room.standing().minimumCents()).isEqualTo(50_00);
    }

    @Test
    void shouldNotLetABidderConfirmTheirOwnBid() {
        Outcome outcome =
                room.send(uid("A"), SaleWord.bid("1", 20_00, 0).belowAsking().toBytes());

        assertThat(outcome.why().code()).isEqualTo("below-asking-not-allowed");
    }

    @ParameterizedTest
    @CsvSource({"SILENT, BID", "TIMED, BID", "LIVE, MAXIMUM", "LIVE, BUY_NOW"})
    void shouldAllowTheMarkOnlyOnAPlainBidOfALiveSale(SaleWay way, BidKind kind) {
        Outcome outcome = sale(way).clerk(SaleWord.bid(kind, "1", 20_00, 1).belowAsking());

        assertThat(outcome.why().code()).isEqualTo("below-asking-not-allowed");
    }
}
