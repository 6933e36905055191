package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import com.google.gson.Gson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.node.client.prompts.ClerkEntry;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.Quote;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.client.session.SecretAmounts;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests maximum bids and buy now through clients and nodes that crash. The single item and the lot both start at 5,
 * have an increment of 1 and can be bought for 80.
 */
@Tag("ci")
class MaximumBidsInClusterTest {
    private static final Item LAMP =
            Item.of("lamp", "Lamp", null, 5_00, 1_00, null).withBuyNow(80_00L);

    private SimulatedCluster cluster;
    private Bidder clara;
    private Bidder anna;
    private Bidder ben;
    private String auctionId;
    /** The number of the lot, or empty for the single item. */
    private String lot;

    private void begin(String number, long seed) {
        cluster = new SimulatedCluster(TestSeed.or(seed)).lasting().items(List.of(LAMP));
        cluster.start(7).settle();
        clara = cluster.bidder("clara");
        anna = cluster.bidder("anna");
        ben = cluster.bidder("ben");
        lot = number;
        if (lot.isEmpty()) {
            auctionId = cluster.startAuction(clara, "lamp", 60_000).auctionId();
            return;
        }
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 60_000, 0, 5_000, 0, "", Steps.USUAL);
        auctionId = await(clara.client.startSale(SaleRequest.of("evening", "Evening", terms)))
                .auctionId();
        send(
                clara,
                SaleWord.lots(List.of(aLot(lot, "Lamp")
                        .start(5_00)
                        .increment(1_00)
                        .buyNow(80_00)
                        .build())));
        send(clara, SaleWord.begin());
    }

    private <T> T await(CompletableFuture<T> answer) {
        return cluster.await("an answer", answer, 30_000);
    }

    private BidResult send(Bidder who, SaleWord command) {
        return await(who.client.say(auctionId, command));
    }

    private CompletableFuture<BidResult> maximum(Bidder who, long cents) {
        return who.client.say(auctionId, SaleWord.maximum(lot, cents, 0));
    }

    private CompletableFuture<BidResult> buy(Bidder who) {
        return who.client.say(auctionId, SaleWord.buyNow(lot, 80_00, 0));
    }

    private Quote quote(Bidder who) {
        cluster.run(100);
        if (lot.isEmpty()) {
            return await(who.client.quote(auctionId));
        }
        SaleInfo sale = await(who.client.sale(auctionId));
        return sale.quote(sale.lot(lot));
    }

    /** Returns a new client of the same bidder, which knows nothing yet. */
    private Bidder restarted(Bidder who) {
        return cluster.bidder(who.client.settings().name());
    }

    private List<PlacedBid> history(Bidder who) {
        return who.events.get(auctionId).stream()
                .flatMap(event -> event.outcome().placedBids().stream())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"'',1", "'',2", "1,1", "1,2"})
    void shouldAnswerABidInFlightOnceWhenTheAuctioneerCrashes(String number, long seed) {
        begin(number, seed);
        clara.client.watch(auctionId, clara.listener(auctionId));
        await(maximum(anna, 30_00));
        cluster.join(ben, auctionId);

        CompletableFuture<BidResult> inFlight = maximum(ben, 20_00);
        cluster.run(seed - 1);
        cluster.active(auctionId).host.crash();

        assertThat(await(inFlight).accepted()).isTrue();
        assertThat(await(inFlight).winning()).isFalse();
        cluster.await("a new follower has the state", () -> cluster.isWhole(auctionId), 30_000);
        cluster.losePower(cluster.alive(), 1_000);
        assertThat(await(maximum(ben, 50_00)).winning()).isTrue();
        cluster.run(3_000);
        assertThat(history(clara))
                .extracting(bid -> bid.name() + " " + bid.amountCents() + (bid.automatic() ? " automatic" : ""))
                .containsExactly("anna 500", "ben 2000", "anna 2100 automatic", "anna 3000 automatic", "ben 3100");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1"})
    void shouldQuoteTheOwnMaximumAndTheOfferAlsoAfterARestart(String number) {
        begin(number, 1);
        assertThat(quote(anna)).isEqualTo(new Quote(5_00, 5_00, false, null, 80_00L));

        await(maximum(anna, 30_00));
        await(maximum(anna, 4_00));
        assertThat(quote(anna)).isEqualTo(new Quote(5_00, 6_00, true, 30_00L, null));
        Bidder again = restarted(anna);
        assertThat(quote(again)).isEqualTo(quote(anna));
        assertThat(quote(ben)).isEqualTo(new Quote(5_00, 6_00, false, null, null));

        await(maximum(again, 25_00));
        assertThat(quote(anna).maximumCents()).isEqualTo(25_00);
        await(maximum(ben, 26_00));
        assertThat(quote(anna)).isEqualTo(new Quote(26_00, 27_00, false, null, null));
        send(anna, SaleWord.bid(lot, 27_00, 0));
        assertThat(quote(anna)).isEqualTo(new Quote(27_00, 28_00, true, null, null));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1"})
    void shouldShowAMaximumToNobodyElseNotEvenTheOrganiser(String number) {
        begin(number, 1);
        List<Object> shown = new ArrayList<>();
        cluster.net.traces(shown::add);
        cluster.net.traceMessages();
        cluster.join(ben, auctionId);
        await(maximum(anna, 7_135_79));
        shown.add(send(ben, SaleWord.bid(lot, 9_00, 0)));
        shown.add(await(maximum(anna, 8_135_79)));

        for (long waitMs : new long[] {0, 120_000}) {
            cluster.run(waitMs);
            for (Bidder reader : List.of(restarted(clara), restarted(ben))) {
                reader.client.watch(auctionId, reader.listener(auctionId));
                shown.add(quote(reader));
                shown.add(lot.isEmpty() ? "" : await(reader.client.sale(auctionId)));
                shown.add(new Gson().toJson(await(reader.client.status())));
                shown.add(reader.events);
            }
        }
        shown.add(ben.events);
        shown.add(SecretAmounts.inResult(
                        ReportedOutcome.of(cluster.auction(auctionId).fullResult()), Uid.NOBODY)
                .json());

        assertThat(shown.toString())
                .contains("snapshot", "closed", "bid of 9.00 accepted")
                .doesNotContain("13579", "135.79");
        assertThat(ben.events.get(auctionId)).extracting(AuctionEvent::type).doesNotContain("maximum");
    }

    @ParameterizedTest
    @CsvSource({"'',1", "'',2", "1,1", "1,2"})
    void shouldSellToOneOfTwoBuyersThroughAFailover(String number, long seed) {
        begin(number, seed);
        cluster.join(anna, auctionId);
        cluster.join(ben, auctionId);

        List<CompletableFuture<BidResult>> purchases = List.of(buy(anna), buy(ben));
        cluster.run(seed - 1);
        cluster.active(auctionId).host.crash();

        assertThat(purchases.stream().map(this::await).filter(BidResult::accepted))
                .hasSize(1);
        cluster.await("the early end", () -> cluster.auction(auctionId).stage().isOver(), 10_000);
        assertThat(await(clara.client.ledger()).bills()).singleElement().satisfies(bill -> assertThat(bill.totalCents())
                .isEqualTo(80_00));
    }

    /** The command arrives but its answer is lost, so the client has only the stored result to go by. */
    @ParameterizedTest
    @CsvSource({"'',true", "'',false", "1,true", "1,false"})
    void shouldInferTheWinningCommandFromTheResult(String number, boolean buys) {
        begin(number, 1);
        cluster.join(anna, auctionId);
        cluster.net.cut(cluster.active(auctionId).host, anna.host);

        CompletableFuture<BidResult> unanswered = buys ? buy(anna) : maximum(anna, 30_00);
        cluster.run(100);
        send(ben, SaleWord.bid(lot, 9_00, 0));
        cluster.run(120_000);
        cluster.net.heal();

        assertThat(await(unanswered).winning()).isTrue();
        assertThat(await(unanswered).priceCents()).isEqualTo(buys ? 80_00 : 10_00);
    }

    @Test
    void shouldListTheBuyNowPriceWhileItIsOffered() {
        begin("", 1);
        cluster.run(2_000);
        assertThat(await(anna.client.list()).auctions().get(0).bidding().buyNowCents())
                .isEqualTo(80_00);

        await(maximum(anna, 9_00));
        cluster.run(2_000);
        assertThat(await(anna.client.list()).auctions().get(0).bidding().buyNowCents())
                .isNull();
    }

    @Test
    void shouldAskAClerkBeforeAPurchaseAndBeforeAnUnlikelyMaximum() {
        begin("1", 1);
        SaleInfo sale = await(clara.client.sale(auctionId));

        assertThat(question(SaleWord.buyNow(lot, 80_00, 7), sale))
                .contains("'undo' cannot", "Record a purchase of 80.00 by paddle 7 on lot 1?");
        assertThat(question(SaleWord.maximum(lot, 500_00, 7), sale)).contains("ten times", "a maximum of 500.00");
        assertThat(question(SaleWord.maximum(lot, 20_00, 7), sale)).isEmpty();
    }

    private static String question(SaleWord command, SaleInfo sale) {
        Assessment assessment =
                new ClerkEntry(command, "", sale, Map.of(), Ledger.EMPTY).assess(AmountNotation.TERMINAL);
        return assessment.isDoubtful() ? assessment.text() : "";
    }
}
