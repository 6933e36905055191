package org.gavel.desktop.screens.sale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.LotInfoBuilder.aLotInfo;

import java.util.List;
import java.util.Map;
import org.gavel.desktop.model.preferences.StoredLines;
import org.gavel.desktop.screens.bidform.ItemView;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.desktop.testing.FakeLedger;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.view.SaleResults;
import org.gavel.protocol.ledger.Guest;
import org.junit.jupiter.api.Test;

class SaleModelTest {
    private final SaleModel sale = new SaleModel(SampleSale.ME, "", 0, false);

    private void update(SampleSale lots) {
        sale.update(List.of(), lots.info(), 0);
    }

    private List<String> notifications() {
        return sale.notifications().stream()
                .map(news -> news.title() + ": " + news.sentence())
                .toList();
    }

    @Test
    void shouldFollowTheDesksCorrectionsInRowsAndTotals() {
        SampleSale lots = SampleSale.waiting("live", 2, SampleSale.NOA);
        update(lots.open(1).bid(1, SampleSale.ME, 2_000).end(1, "sold"));
        FakeLedger books = new FakeLedger(SaleResults.of(lots.info()));

        sale.ledger(books.append(books.ledger().changes().correct("evening-1", "1", (Guest) null, 30_00L), ""));
        assertThat(sale.ownSummary()).isEqualTo("Won 1, to pay 33.00 after corrections");
        assertThat(sale.totals().soldSummary()).isEqualTo("1 of 2 lots sold for 30.00 after corrections");

        sale.ledger(books.append(books.ledger().changes().voidSale("evening-1", "1"), ""));
        assertThat(sale.row("1").mine()).isEqualTo(Mine.LOST);
        assertThat(LotText.state(sale, sale.row("1").lot())).isEqualTo("voided");
        assertThat(sale.totals().soldSummary()).isEqualTo("0 of 2 lots sold");
    }

    @Test
    void shouldNotifyOfBeingOutbidAndOfWinning() {
        SampleSale lots = SampleSale.waiting("live", 3, SampleSale.NOA);
        update(lots.open(1));
        update(lots.bid(1, SampleSale.ME, 2_000));
        assertThat(notifications()).isEmpty();
        assertThat(sale.row("1").mine()).isEqualTo(Mine.LEADING);
        update(lots.bid(1, SampleSale.NOA, 2_500));
        assertThat(notifications()).containsExactly("Outbid on lot 1, Thing 1: noa bid 25.00. Min bid is now 26.00");
        update(lots.bid(1, SampleSale.ME, 3_000));
        update(lots.end(1, "sold"));
        assertThat(notifications())
                .containsExactly("You won lot 1, Thing 1: Sold to you for 30.00 (33.00 with the premium)");
        assertThat(MyLots.of(sale).summary(sale.money(), false)).isEqualTo("Won 1, to pay 33.00 before any correction");
    }

    @Test
    void shouldNotSayOutbidWhileAPartnerLeads() {
        SampleSale lots = SampleSale.waiting("silent", 1, SampleSale.NOA).merge();
        update(lots.open(1).bid(1, SampleSale.ME, 2_000));
        update(lots.bid(1, SampleSale.NOA, 2_000));
        assertThat(sale.row("1").mine()).isEqualTo(Mine.PARTNER);
        assertThat(notifications()).isEmpty();

        update(lots.end(1, "sold"));

        assertThat(notifications()).as("the lot is on the user's own bill").isEmpty();
        assertThat(sale.row("1").mine()).isEqualTo(Mine.PARTNER);
    }

    @Test
    void shouldSayThatFiguresWithoutCorrectionsAreThoseAtTheHammer() {
        update(SampleSale.waiting("live", 3, SampleSale.ME)
                .open(1)
                .bid(1, SampleSale.NOA, 2_000)
                .end(1, "sold"));
        assertThat(sale.totals().soldSummary()).isEqualTo("1 of 3 lots sold for 20.00 at the hammer");
        ItemView card = LotViews.item(sale, sale.row("1"), null, true, 0);
        assertThat(card.price().caption()).isEqualTo("Hammer price");
        assertThat(card.status()).startsWith("At the hammer: sold to noa");
    }

    @Test
    void shouldNotAnnounceALotOfASaleThatHasEnded() {
        update(SampleSale.waiting("live", 2, SampleSale.ME).state("finished"));

        ItemView card = LotViews.item(sale, sale.row("2"), null, true, 0);

        assertThat(card.clock()).isEqualTo(ItemView.Clock.ENDED);
        assertThat(card.status()).isEqualTo("The sale ended before this lot was offered.");
    }

    @Test
    void shouldCombineSimultaneousChangesIntoOneNotification() {
        SampleSale lots = SampleSale.waiting("silent", 5, SampleSale.NOA);
        for (int i = 1; i <= 5; i++) {
            lots.open(i).bid(i, SampleSale.ME, 2_000);
        }
        update(lots);
        update(lots.bid(2, SampleSale.NOA, 2_100).bid(4, SampleSale.NOA, 2_100));
        assertThat(notifications()).containsExactly("Outbid on 2 lots: 2, 4");
        assertThat(MyLots.of(sale).summary(sale.money(), false)).isEqualTo("Winning 3 for 60.00 · outbid on 2");
    }

    /** The user's bid and a higher one may both arrive between two updates. */
    @Test
    void shouldDetectAnOutbidWithinOneUpdate() {
        SampleSale lots = SampleSale.waiting("live", 1, SampleSale.NOA).open(1);
        update(lots);
        AuctionEvent own = AuctionEvent.of(
                "evening-1",
                5,
                0,
                ReportedOutcome.of("{\"type\":\"bid\",\"result\":\"accepted\",\"lot\":\"1\",\"by\":\"" + SampleSale.ME
                        + "\",\"amountCents\":1000}"),
                true);
        sale.update(List.of(own), lots.bid(1, SampleSale.NOA, 2_000).info(), 0);
        assertThat(sale.row("1").mine()).isEqualTo(Mine.OUTBID);
        assertThat(notifications()).hasSize(1);
    }

    @Test
    void shouldNotNotifyOfEventsBeforeTheFirstUpdate() {
        update(SampleSale.waiting("live", 2, SampleSale.NOA)
                .open(1)
                .bid(1, SampleSale.ME, 2_000)
                .end(1, "sold")
                .open(2));
        assertThat(notifications()).isEmpty();
    }

    @Test
    void shouldNotifyWhenAStarredLotIsNearAndWhenItOpens() {
        SampleSale lots = SampleSale.waiting("live", 9, SampleSale.NOA);
        update(lots.open(1));
        sale.star("5");
        update(lots.end(1, "passed").open(2));
        assertThat(notifications()).containsExactly("Coming up: lot 5, Thing 5: 2 lots come before it");
        update(lots.end(2, "passed").open(3));
        assertThat(notifications()).isEmpty();
        update(lots.end(3, "passed").open(5));
        assertThat(notifications()).containsExactly("Lot 5 is open: Thing 5, from 10.00");
    }

    @Test
    void shouldKeepTheRowsOfLotsThatDidNotChange() {
        SampleSale lots = SampleSale.waiting("live", 800, SampleSale.NOA).open(400);
        update(lots);
        List<LotRow> before = sale.rows();
        update(lots.bid(400, SampleSale.NOA, 5_000));
        for (int i = 0; i < 800; i++) {
            assertThat(sale.rows().get(i) == before.get(i)).as("lot " + (i + 1)).isEqualTo(i != 399);
        }
    }

    @Test
    void shouldShowThePaddleOnceForABidderWithoutAName() {
        LotInfo lot = aLotInfo("1", LotTexts.of("Thing 1", null))
                .priceCents(2_000)
                .minimumCents(2_100)
                .bids(1)
                .leader(SampleSale.NOA)
                .leaderName("")
                .paddle(17)
                .build();
        assertThat(sale.names().highBidderWithPaddle(lot)).isEqualTo("paddle 17");
        assertThat(sale.names()
                        .highBidderWithPaddle(aLotInfo("1", LotTexts.of("Thing 1", null))
                                .priceCents(2_000)
                                .minimumCents(2_100)
                                .bids(1)
                                .leader(SampleSale.NOA)
                                .leaderName("Noa")
                                .paddle(17)
                                .build()))
                .isEqualTo("Noa · paddle 17");
    }

    @Test
    void shouldDescribeTheClosingOfOneLotAndOfAllLots() {
        update(SampleSale.waiting("silent", 2, SampleSale.ME).open(1).open(2));
        String closing = "{\"type\":\"close-lots\",\"result\":\"accepted\"";
        AuctionEvent one = AuctionEvent.of("evening-1", 9, 0, ReportedOutcome.of(closing + ",\"lot\":\"2\"}"), true);
        AuctionEvent all = AuctionEvent.of("evening-1", 10, 0, ReportedOutcome.of(closing + "}"), true);
        sale.update(List.of(one, all), null, 0);
        assertThat(sale.events().accepted().stream().map(event -> LotText.describe(event, sale)))
                .containsExactly("Bidding on all open lots is closed", "Bidding on lot 2 is closed");
    }

    @Test
    void shouldStopTheClockWhileNobodyCanBid() {
        update(SampleSale.waiting("timed", 1, SampleSale.NOA).open(1));
        assertThat(sale.leftMs(sale.row("1").lot(), 10_000)).isEqualTo(50_000);
        sale.clockStopped(true);
        assertThat(sale.leftMs(sale.row("1").lot(), 10_000)).isEqualTo(60_000);
    }

    /** Without the marks, a user who restarts the app would not learn of being outbid in the meantime. */
    @Test
    void shouldRestoreBidsAndStarsAfterARestart() {
        SampleSale lots =
                SampleSale.waiting("silent", 3, SampleSale.NOA).open(1).open(2).bid(1, SampleSale.ME, 2_000);
        update(lots);
        sale.star("3");
        String stored = StoredLines.LOT_MARKS.with("other-1/4\t*9", "evening-1/7", sale.marks());
        SaleModel later = new SaleModel(SampleSale.ME, "", 0, false);
        later.update(List.of(), lots.bid(1, SampleSale.NOA, 2_500).info(), 0);
        later.restoreMarks(StoredLines.LOT_MARKS.of(stored, "evening-1/7"));
        assertThat(later.rows()).extracting(LotRow::mine).containsExactly(Mine.OUTBID, Mine.NOTHING, Mine.NOTHING);
        assertThat(later.row("3").starred()).isTrue();
        assertThat(later.notifications()).isEmpty();
        assertThat(StoredLines.LOT_MARKS.of(stored, "other-1/4")).containsExactly("*9");
        assertThat(StoredLines.LOT_MARKS.of(stored, "evening-1/8"))
                .as("another sale of that name")
                .isEmpty();
    }

    @Test
    void shouldNotifyWhenAWinOrABidIsUndone() {
        SampleSale lots = SampleSale.waiting("live", 1, SampleSale.NOA).open(1).bid(1, SampleSale.ME, 3_000);
        update(lots);
        update(lots.end(1, "sold"));
        assertThat(notifications()).hasSize(1);
        update(lots.call(1, 0));
        assertThat(notifications())
                .containsExactly("Reopened: lot 1, Thing 1: You are the high bidder. Min bid is 31.00");
        AuctionEvent undo = AuctionEvent.of(
                "evening-1",
                9,
                0,
                ReportedOutcome.of(
                        "{\"type\":\"undo\",\"result\":\"accepted\",\"lot\":\"1\",\"reason\":\"wrong paddle\"}"),
                false);
        sale.update(List.of(undo), lots.bid(1, SampleSale.NOA, 2_000).info(), 0);
        assertThat(notifications())
                .containsExactly(
                        "Your bid was undone: lot 1, Thing 1: Reason: wrong paddle. The high bidder is noa. Min bid is 21.00");
    }

    @Test
    void shouldNameTheBuyerInTheLogIfOnlyTheGuestListDoes() {
        update(SampleSale.waiting("live", 1, SampleSale.ME));
        String json =
                "{\"type\":\"sold\",\"result\":\"accepted\",\"lot\":\"1\",\"paddle\":7,\"priceCents\":4000,\"leaderName\":\"\"}";
        AuctionEvent sold = new AuctionEvent("sale-1", 9, 0, ReportedOutcome.of(json), false, EventKind.OTHER);

        assertThat(LotText.describe(sold, sale)).endsWith(" to paddle 7 for 40.00");
        sale.guests(Map.of(7, "Mika"));
        assertThat(LotText.describe(sold, sale)).endsWith(" to Mika for 40.00");
    }

    @Test
    void shouldNotSayWinningWhileTheSaleIsOutOfReach() {
        update(SampleSale.waiting("silent", 1, SampleSale.NOA).open(1).bid(1, SampleSale.ME, 2_000));

        sale.outOfReach(true);

        ItemView card = LotViews.item(sale, sale.row("1"), null, true, 0);
        assertThat(card.status()).isEqualTo("Unknown: you may be outbid.");
        assertThat(card.clock().unknown()).isTrue();
        assertThat(sale.ownSummary()).isEqualTo("At last contact: Winning 1 for 20.00");

        sale.outOfReach(false);

        assertThat(sale.row("1").mine()).isEqualTo(Mine.LEADING);
        assertThat(notifications()).isEmpty();
    }
}
