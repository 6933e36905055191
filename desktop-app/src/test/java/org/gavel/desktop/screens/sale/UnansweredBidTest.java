package org.gavel.desktop.screens.sale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.LotInfoBuilder.aLotInfo;
import static org.gavel.protocol.client.SaleInfoBuilder.aSale;

import java.util.List;
import java.util.Optional;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.wire.Worded;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnansweredBidTest {
    private static final String ME = "0000000000000007";
    private static final String NOA = "00000000000000aa";

    private final SaleModel sale = new SaleModel(ME, "lamp-1", 2, true);
    private UnansweredBid unanswered;

    @BeforeEach
    void bidWithoutAnAnswer() {
        sale.update(List.of(bid(3, ME, "accepted")), lot("open", NOA, 5_000), 1_000);
        unanswered = UnansweredBid.of(sale, "1", 6_000, MoneyFormat.PLAIN);
    }

    private static AuctionEvent bid(long seq, String by, String result) {
        String json = "{\"type\":\"bid\",\"result\":\"" + result + "\",\"by\":\"" + by
                + "\",\"amountCents\":6000,\"reason\":\"too low\"}";
        return AuctionEvent.of("lamp-1", seq, 0, ReportedOutcome.of(json), false);
    }

    private static SaleInfo lot(String state, String leader, long cents) {
        LotInfo lot = aLotInfo("1", LotTexts.of("Lamp", null))
                .phase(Worded.of(LotPhase.class, state))
                .priceCents(cents)
                .bids(1)
                .leader(leader)
                .leaderName("name")
                .build();
        return aSale("lamp-1", "Lamp")
                .way(SaleWay.TIMED)
                .seq(1)
                .front("1")
                .you(ME)
                .lots(List.of(lot))
                .build();
    }

    private Optional<UnansweredBid.Resolution> after(SaleInfo now, AuctionEvent... events) {
        sale.update(List.of(events), now, 2_000);
        return unanswered.resolve(sale);
    }

    @Test
    void shouldLeaveABidUnresolvedUntilItsEventArrives() {
        assertThat(after(lot("open", NOA, 6_000), bid(4, NOA, "accepted")))
                .as("an earlier bid of the same amount is a different bid")
                .isEmpty();
    }

    @Test
    void shouldNotMistakeAnAutomaticBidForAnUnansweredOne() {
        assertThat(after(lot("open", ME, 6_500), bid(4, NOA, "accepted"))).isEmpty();
    }

    @Test
    void shouldLearnTheOutcomeFromTheEventsAfterAFailover() {
        assertThat(after(null, bid(5, ME, "rejected")))
                .contains(new UnansweredBid.Resolution(false, "Your bid of 60.00 was rejected: too low"));
    }

    @Test
    void shouldFindItsEventBehindALaterBid() {
        AuctionEvent later = AuctionEvent.of(
                "lamp-1",
                7,
                0,
                ReportedOutcome.of(bid(7, ME, "accepted").outcome().json().replace("6000", "7000")),
                false);
        assertThat(after(lot("sold", ME, 7_000), bid(6, ME, "accepted"), later))
                .contains(new UnansweredBid.Resolution(true, "Your bid of 60.00 was accepted"));
    }

    @Test
    void shouldLearnFromASnapshotThatItWasAccepted() {
        assertThat(after(lot("open", ME, 6_000)))
                .contains(new UnansweredBid.Resolution(true, "Your bid of 60.00 was accepted"));
    }

    @Test
    void shouldLearnFromTheResultThatItDidNotWin() {
        assertThat(after(lot("sold", NOA, 7_000)))
                .contains(new UnansweredBid.Resolution(false, "Your bid of 60.00 did not win"));
    }
}
