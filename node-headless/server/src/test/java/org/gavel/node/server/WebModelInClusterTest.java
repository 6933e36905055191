package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.gavel.node.server.WebEvening.SALE;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.web.view.Account;
import org.gavel.node.web.view.BidAnswer;
import org.gavel.node.web.view.GuestOffer;
import org.gavel.node.web.view.GuestRefusal;
import org.gavel.node.web.view.GuestView;
import org.gavel.node.web.view.LiveModel;
import org.gavel.node.web.view.LotView;
import org.gavel.node.web.view.SaleView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.BidderInfo;
import org.gavel.protocol.client.RecentAuctions;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.web.GuestContact;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a web node's model shows and does, on a simulated cluster. */
@Tag("ci")
class WebModelInClusterTest {
    private static final String PICTURE = "ab".repeat(16);

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));
    private final WebEvening evening = new WebEvening(cluster);
    private WebModel web;
    private GuestView anna;
    private GuestView ben;

    @BeforeEach
    void checkIn() {
        cluster.start(7).settle();
        web = evening.webNode();
        anna = evening.checkIn(web, "Anna");
        ben = evening.checkIn(web, "Ben");
    }

    private void beginSale(int lots) {
        evening.beginSale(lots);
        cluster.await(
                "the sale", () -> web.sale(SALE).isPresent() && sale().state().equals("running"), 1_000);
    }

    private SaleView sale() {
        return web.sale(SALE).orElseThrow();
    }

    private LotView lot(String number) {
        return sale().lots().find(number).orElseThrow();
    }

    private List<HistoryLine> bids(WebModel node, String saleId, String lot) {
        return evening.await(node.history(saleId, lot, Uid.NOBODY)).lines().stream()
                .filter(HistoryLine::isStandingBid)
                .toList();
    }

    private BidAnswer maximum(GuestView guest, String saleId, String lot, long cents) {
        return evening.await(
                web.bid(guest, saleId, lot, new GuestOffer(BidKind.MAXIMUM, cents, 1, false, ""), "max-" + cents));
    }

    private void assertRefused(GuestRefusal.Kind kind, CompletableFuture<?> answer) {
        assertThatThrownBy(() -> evening.await(answer))
                .cause()
                .isInstanceOfSatisfying(GuestRefusal.class, refusal -> assertThat(refusal.kind())
                        .isEqualTo(kind));
    }

    private String startLamp(long durationMs, Long reserveCents) {
        return evening.await(evening.clerk.client.start(
                        new StartRequest("lamp", durationMs, null, 10_00L, reserveCents, false, null)))
                .auctionId();
    }

    @Test
    void shouldNotAllotAPaddleThatAClerkHasUsed() {
        beginSale(1);
        int next = ben.paddle() + 1;
        evening.await(evening.clerk.client.say(SALE, SaleWord.bid("1", 50_00, next)));
        evening.await(evening.clerk.client.say(SALE, SaleWord.closeLots("")));
        cluster.run(5_000);

        evening.checkIn(web, "Cleo");

        assertThat(evening.await(evening.clerk.client.ledger()).bills())
                .extracting(bill -> bill.guest().label())
                .containsExactly("paddle " + next);
    }

    @Test
    void shouldReportOnlyWhatABidChangesBeforeItAnswers() {
        beginSale(800);
        cluster.run(5_000);
        evening.bid(web, anna, "400", 10_00, "a");
        SaleView earlier = sale();
        List<LotView> changed = new ArrayList<>();
        List<Integer> accounts = new ArrayList<>();
        web.addListener(new WebModel.Listener() {
            @Override
            public void onSale(SaleView before, SaleView after) {
                changed.addAll(after.lots().changedSince(before.lots()));
            }

            @Override
            public void onAccount(int paddle) {
                accounts.add(paddle);
            }
        });
        List<LotView> changedAtAnswer = new ArrayList<>();
        BidAnswer answer =
                evening.await(web.bid(ben, SALE, "400", new GuestOffer(BidKind.BID, 15_00, 1, false, ""), "b")
                        .whenComplete((done, failure) -> changedAtAnswer.addAll(changed)));

        assertThat(answer)
                .isEqualTo(new BidAnswer("accepted", sale().seq(), 15_00, 16_00, null, null, true, null, false));
        assertThat(changedAtAnswer)
                .containsExactly(lot("400"))
                .isEqualTo(sale().lots().changedAfter(earlier.seq()));
        assertThat(lot("400").stateSeq()).isEqualTo(answer.seq());
        assertThat(lot("400").textSeq()).isLessThan(earlier.seq());
        assertThat(bids(web, SALE, "400"))
                .extracting(bid -> bid.bidder().name(), bid -> bid.bidder().paddle(), HistoryLine::amountCents)
                .containsExactly(tuple("Ben", ben.paddle(), 15_00L), tuple("Anna", anna.paddle(), 10_00L));
        assertThat(lot("401")).isSameAs(earlier.lots().get(400));
        assertThat(accounts).as("Anna has the news that she is outbid").containsOnly(ben.paddle(), anna.paddle());
    }

    @Test
    void shouldShowEverybodyTheResultsThatTheDeskHasCorrected() {
        beginSale(5);
        List.of("1", "2", "3", "4").forEach(number -> evening.bid(web, anna, number, 20_00, number));
        evening.say(SaleWord.closeLots(""));
        cluster.await("the end of the sale", () -> sale().isFinished(), 120_000);
        long seq = sale().seq();

        record(ledger -> ledger.changes().correct(SALE, "1", ben.paddle(), null, 35_00L));
        record(ledger -> ledger.changes().correct(SALE, "2", anna.paddle(), null, 20_00L));
        record(ledger -> ledger.changes().correct(SALE, "4", anna.paddle(), null, 15_00L));
        Ledger voided = record(ledger -> ledger.changes().voidSale(SALE, "3"));

        for (WebModel node : List.of(web, evening.webNode())) {
            assertThat(node.sale(SALE).orElseThrow().lots())
                    .extracting(LotView::correction)
                    .containsExactly(
                            new LotView.Correction(true, 35_00, false, ben.paddle()),
                            new LotView.Correction(true, 20_00, true, null),
                            new LotView.Correction(false, 0, false, null),
                            new LotView.Correction(true, 15_00, true, null),
                            null);
        }
        assertThat(sale().lots().changedAfter(seq)).containsExactly(lot("1"), lot("2"), lot("3"), lot("4"));
        record(ledger -> ledger.changes().reverse(voided.entries().size()));
        assertThat(lot("3").correction()).isNull();
    }

    @Test
    void shouldTellThePhoneAndTheAppWhichPaddlesShareABill() {
        beginSale(1);
        evening.bid(web, anna, "1", 20_00, "a");
        evening.bid(web, ben, "1", 30_00, "b");
        assertThat(web.account(anna).billPaddles()).isNull();

        record(ledger -> ledger.changes().merge(ledger.guest("Ben"), ledger.guest("Anna")));

        assertThat(web.account(anna).billPaddles()).containsExactly(anna.paddle(), ben.paddle());
        assertThat(evening.await(evening.clerk.client.sale(SALE))
                        .shareABill(anna.uid().toString(), ben.uid().toString()))
                .isTrue();
    }

    @Test
    void shouldKeepTheHighBidderAsTheBuyerWhenAPriceOnAMergedBillIsCorrected() {
        beginSale(1);
        evening.bid(web, ben, "1", 20_00, "a");
        evening.say(SaleWord.closeLots(""));
        cluster.await("the end of the sale", () -> sale().isFinished(), 120_000);

        record(ledger -> ledger.changes().merge(ledger.guest("Ben"), ledger.guest("Anna")));
        record(ledger -> ledger.changes().correct(SALE, "1", null, null, 25_00L));

        assertThat(lot("1").correction()).isEqualTo(new LotView.Correction(true, 25_00, true, null));
    }

    /** Each node reads the ledger at its own time, so no seq says whether a reader has seen a correction. */
    @Test
    void shouldSendACorrectionAndItsReversalToAReaderWhoResumesAtALaterSeq() {
        beginSale(4);
        List.of("1", "3").forEach(number -> evening.bid(web, anna, number, 20_00, number));
        List.of("1", "3").forEach(number -> evening.say(SaleWord.closeLots(number)));
        cluster.run(3_000);
        record(ledger -> ledger.changes().voidSale(SALE, "1"));
        Ledger voided = record(ledger -> ledger.changes().voidSale(SALE, "3"));
        record(ledger -> ledger.changes().reverse(voided.entries().size()));

        evening.bid(web, anna, "4", 20_00, "a");
        evening.bid(web, ben, "4", 30_00, "b");
        cluster.run(1_000);

        assertThat(sale().lots().changedAfter(sale().seq())).containsExactly(lot("1"), lot("3"));
    }

    private Ledger record(Function<Ledger, Change> prepare) {
        AuctionClient desk = evening.clerk.client;
        Ledger recorded = evening.await(desk.record(prepare.apply(evening.await(desk.ledger())), "a slip"));
        cluster.run(3_000);
        return recorded;
    }

    @Test
    void shouldShowAMaximumOnlyToItsOwnerAndAReserveToNobody() {
        beginSale(3);
        assertThat(maximum(anna, SALE, "2", 61_47).maximumCents()).isEqualTo(61_47);
        BidAnswer outbid = evening.bid(web, ben, "2", 20_00, "b");
        WebModel late = evening.webNode();

        assertThat(outbid)
                .extracting(BidAnswer::result, BidAnswer::winning, BidAnswer::priceCents)
                .containsExactly("accepted", false, 21_00L);
        assertThat(lot("2").status().reserveMet()).isFalse();
        assertThat(bids(web, SALE, "2")).extracting(HistoryLine::amountCents).containsExactly(21_00L, 20_00L, 10_00L);
        for (WebModel node : List.of(web, late)) {
            assertThat(node.account(anna).lots()).containsExactly(new Account.OwnLot(SALE, "2", 61_47L, null));
            assertThat(node.account(ben).lots()).containsExactly(new Account.OwnLot(SALE, "2", null, null));
            assertThat("" + node.sales() + node.account(ben).lots() + outbid).doesNotContain("=6147", "=7731");
        }

        evening.bid(web, ben, "2", 70_00, "c");
        assertThat(web.account(anna).lots()).containsExactly(new Account.OwnLot(SALE, "2", null, null));
        evening.say(SaleWord.undo("2", "a slip"));
        cluster.run(100);
        assertThat(web.account(anna).lots()).containsExactly(new Account.OwnLot(SALE, "2", 61_47L, null));
        assertThat(bids(web, SALE, "2")).extracting(HistoryLine::amountCents).containsExactly(21_00L, 20_00L, 10_00L);
    }

    @Test
    void shouldListTheBidsFromBeforeANodeStarted() {
        beginSale(2);
        for (int i = 0; i < 4; i++) {
            evening.bid(web, i % 2 == 0 ? anna : ben, "1", 10_00 + i * 1_00, "key-" + i);
        }
        maximum(anna, SALE, "2", 40_00);
        evening.bid(web, ben, "2", 20_00, "below");
        evening.bid(web, ben, "2", 50_00, "above");
        WebModel restarted = evening.webNode();
        evening.bid(restarted, anna, "1", 14_00, "fifth");
        cluster.run(100);

        assertThat(bids(web, SALE, "1")).hasSize(5);
        for (LotView late : restarted.sale(SALE).orElseThrow().lots()) {
            assertThat(bids(restarted, SALE, late.lot()))
                    .isEqualTo(bids(web, SALE, late.lot()))
                    .allMatch(bid -> bid.atMs().isPresent());
        }
    }

    @Test
    void shouldSayWhatBecameOfABidWithoutPlacingIt() {
        beginSale(1);
        GuestOffer inquiry = new GuestOffer(BidKind.BID, 10_00, 1, true, "");
        assertRefused(GuestRefusal.Kind.UNKNOWN_BID, web.bid(anna, SALE, "1", inquiry, "a"));
        assertThat(evening.bid(web, anna, "1", 10_00, "a").repeated()).isFalse();

        assertThat(evening.await(evening.webNode().bid(anna, SALE, "1", inquiry, "a")))
                .extracting(BidAnswer::result, BidAnswer::repeated)
                .containsExactly("accepted", true);
        cluster.run(WebEvening.LOT_MS + 20_000);
        assertRefused(GuestRefusal.Kind.SALE_OVER, web.bid(anna, SALE, "1", inquiry, "b"));
    }

    @Test
    void shouldAnswerARepeatOnAnotherNodeAndAfterTheSale() {
        beginSale(1);
        WebModel other = evening.webNode();
        BidAnswer first = evening.bid(web, anna, "1", 10_00, "a");
        GuestView there = evening.await(other.guest(WebEvening.token("Anna"))).orElseThrow();
        cluster.run(WebEvening.LOT_MS + 20_000);
        BidAnswer repeat = evening.bid(other, there, "1", 10_00, "a");

        assertThat(repeat)
                .isEqualTo(new BidAnswer("accepted", first.seq(), 10_00, 11_00, null, null, true, null, true));
        GuestOffer more = new GuestOffer(BidKind.BID, 12_00, 1, false, "");
        assertRefused(GuestRefusal.Kind.KEY_REUSED, other.bid(anna, SALE, "1", more, "a"));
        assertRefused(GuestRefusal.Kind.SALE_OVER, other.bid(anna, SALE, "1", more, "b"));
        assertRefused(GuestRefusal.Kind.UNKNOWN_LOT, other.bid(anna, SALE, "9", more, "b"));
        assertRefused(GuestRefusal.Kind.UNKNOWN_SALE, other.bid(anna, "none-1", "1", more, "b"));
        assertRefused(
                GuestRefusal.Kind.CHECK_IN_REFUSED, other.checkIn("\n", WebEvening.token("x"), GuestContact.NONE));
        assertThat(evening.await(other.guest(WebEvening.token("x")))).isEmpty();
    }

    @Test
    void shouldShowTheResultAndTheBillOnANodeThatStartsAfterTheEnd() {
        beginSale(3);
        evening.bid(web, anna, "1", 50_00, "a");
        evening.bid(web, ben, "2", 20_00, "b");
        cluster.run(WebEvening.LOT_MS + 60_000);
        WebModel late = evening.webNode();
        cluster.run(2_000);

        for (WebModel node : List.of(web, late)) {
            SaleView sale = node.sale(SALE).orElseThrow();
            assertThat(sale)
                    .extracting(SaleView::state, SaleView::clockRunning, SaleView::connected)
                    .containsExactly("finished", false, true);
            assertThat(sale.lots()).extracting(lot -> lot.status().state()).containsExactly("sold", "passed", "passed");
            assertThat(node.account(anna).bills()).singleElement().satisfies(bill -> {
                assertThat(bill.purchases())
                        .containsExactly(new Account.Purchase(SALE, "1", "Lot 1", 50_00, 5_00, null, null));
                assertThat(bill.balanceCents()).isEqualTo(55_00);
            });
            assertThat(node.account(ben).bills()).isEmpty();
            assertThat(node.account(ben).billsKnown()).isTrue();
        }
        SaleView stored = late.sale(SALE).orElseThrow();
        assertThat(stored.listSeq()).as("every reader gets all lots").isGreaterThan(stored.seq());
        Ledger ledger = evening.await(evening.clerk.client.ledger());
        evening.await(evening.clerk.client.record(ledger.changes().pay(ledger.guest("Anna"), PaymentMethod.CASH), ""));
        cluster.await("the payment", () -> web.account(anna).bills().get(0).balanceCents() == 0, 2_000);

        evening.await(evening.clerk.client.eraseNames());
        cluster.run(3_000);
        assertThat(lot("1").status().paddle()).isEqualTo(anna.paddle());
        assertThat("" + web.sales() + web.account(anna)).doesNotContain("Anna");
    }

    @Test
    void shouldShowASingleAuctionAsASaleOfOneLot() {
        String lamp = startLamp(30_000, 77_31L);
        evening.await(evening.clerk.client.web().setPictures("lamp", Map.of("1", PICTURE)));
        assertThat(maximum(anna, lamp, "1", 61_47).winning()).isTrue();
        Bidder mika = cluster.bidder("mika");
        cluster.join(mika, lamp);
        assertThat(mika.events.get(lamp).toString()).doesNotContain("relayed", "6147");
        cluster.bid(mika, lamp, 30_00);
        cluster.run(1_000);
        SaleView running = web.sale(lamp).orElseThrow();
        assertThat(running.way()).isEqualTo("single");
        assertThat(bids(web, lamp, "1"))
                .extracting(bid -> bid.bidder().name(), bid -> bid.bidder().paddle())
                .containsExactly(tuple("Anna", anna.paddle()), tuple("mika", 0), tuple("Anna", anna.paddle()));
        assertThat(web.account(anna).lots()).containsExactly(new Account.OwnLot(lamp, "1", 61_47L, null));

        cluster.run(90_000);
        for (WebModel node : List.of(web, evening.webNode())) {
            LotView lot = node.sale(lamp).orElseThrow().lots().get(0);
            assertThat(lot.text().title()).isEqualTo(running.title());
            assertThat(lot.text().picture()).isEqualTo(PICTURE);
            assertThat(lot.status())
                    .extracting(LotView.Status::state, LotView.Status::reserveMet, LotView.Status::paddle)
                    .containsExactly("passed", false, anna.paddle());
            assertThat(node.sales().toString()).doesNotContain("=7731", "77.31", "=6147");
        }
    }

    @Test
    void shouldBillAPaddleOfTheRoomForPaperPhoneAndBuyNow() {
        beginSale(1);
        evening.say(SaleWord.bid("1", 20_00, 13));
        evening.await(evening.clerk.client.web().addTokens(List.of(13), () -> WebEvening.token("card")));
        GuestView card = evening.await(web.guest(WebEvening.token("card"))).orElseThrow();
        assertThat(web.account(card).lots()).containsExactly(new Account.OwnLot(SALE, "1", null, null));
        SaleLot vase = aLot("2", "Vase").start(10_00).buyNow(40_00).build();
        evening.say(SaleWord.lots(List.of(vase)));
        cluster.run(100);
        assertThat(lot("2").status().buyNowCents()).isEqualTo(40_00);

        assertThat(evening.await(web.bid(card, SALE, "2", new GuestOffer(BidKind.BUY_NOW, 40_00, 1, false, ""), "a"))
                        .winning())
                .isTrue();
        assertThat(lot("2").status())
                .extracting(LotView.Status::state, LotView.Status::paddle, LotView.Status::buyNowCents)
                .containsExactly("sold", 13, null);
        cluster.run(WebEvening.LOT_MS + 5_000);
        assertThat(web.account(card).bills())
                .extracting(Account.OwnBill::priceCents)
                .containsExactly(60_00L);
    }

    @Test
    void shouldKeepOnlyTheLatestFinishedAuctions() {
        List<String> started = new ArrayList<>();
        for (int i = 0; i < RecentAuctions.FINISHED_MAX + 2; i++) {
            started.add(startLamp(2_000, null));
            cluster.run(15_000);
        }
        assertThat(web.sales()).extracting(SaleView::saleId).isEqualTo(started.subList(2, started.size()));
    }

    @Test
    void shouldFollowTheListThePicturesAndThePause() {
        beginSale(2);
        SaleView before = sale();
        evening.await(evening.clerk.client.web().setPictures(SALE, Map.of("2", PICTURE)));
        cluster.await("the picture", () -> lot("2").text().picture() != null, 1_000);
        assertThat(sale().lots().changedAfter(before.seq())).containsExactly(lot("2"));
        assertThat(web.event().pictures()).containsExactly(PICTURE);

        evening.say(SaleWord.lots(List.of(WebEvening.lot(1), WebEvening.lot(7))));
        evening.say(SaleWord.pause());
        cluster.run(100);
        long pausedAtMs = web.timeMs(sale());
        cluster.run(10_000);
        assertThat(sale().lots()).extracting(LotView::lot).containsExactly("1", "7", "2");
        assertThat(sale().listSeq()).isGreaterThan(before.seq());
        assertThat(sale().state()).isEqualTo("paused");
        assertThat(web.timeMs(sale())).isEqualTo(pausedAtMs);

        evening.say(SaleWord.resume());
        cluster.run(5_000);
        assertThat(lot("1").status().endsAtMs() - web.timeMs(sale()))
                .isBetween(WebEvening.LOT_MS - 7_000, WebEvening.LOT_MS - 5_000);
    }

    @Test
    void shouldSayWhenItHearsNothingAndRecover() {
        beginSale(1);
        cluster.await("a whole group", () -> cluster.isWhole(SALE), 10_000);
        cluster.alive().forEach(node -> node.host.pause(20_000));
        cluster.run(10_000);
        assertThat(web.event().connected()).isFalse();
        assertThat(sale())
                .extracting(SaleView::connected, SaleView::clockRunning)
                .containsExactly(false, false);

        cluster.await("the cluster", () -> web.event().connected() && sale().clockRunning(), 40_000);
        cluster.active(SALE).host.crash();
        assertThat(evening.bid(web, anna, "1", 10_00, "a").winning()).isTrue();
        assertThat(sale().connected()).isTrue();
    }

    /** The guest holds up the paddle before the first bid from the phone. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNotLetAGuestBidAgainstWhatAClerkEnteredForTheirPaddle(boolean isNamedFirst) {
        beginSale(1);
        if (isNamedFirst) {
            evening.say(SaleWord.paddle(anna.paddle(), "Anna"));
        }
        assertThat(evening.await(evening.clerk.client.say(SALE, SaleWord.bid("1", 1, ben.paddle())))
                        .accepted())
                .isFalse();
        evening.say(SaleWord.bid("1", 10_00, anna.paddle()));
        BidAnswer answer = maximum(anna, SALE, "1", 50_00);

        assertThat(answer.priceCents()).isEqualTo(10_00);
        assertThat(answer.winning()).isTrue();
        assertThat(lot("1").status().leaderName()).isEqualTo("Anna");
        assertThat(evening.await(evening.clerk.client.sale(SALE)).bidders())
                .filteredOn(one -> one.paddle() == anna.paddle() || one.paddle() == ben.paddle())
                .extracting(BidderInfo::uid)
                .containsExactly(anna.uid().toString());
    }

    @Test
    void shouldTellABlockedGuestThatAnEarlierBidCounted() {
        beginSale(1);
        BidAnswer first = evening.bid(web, anna, "1", 10_00, "a");
        evening.await(evening.clerk.client.web().block(anna.paddle(), true));
        GuestView blocked = new GuestView(anna.uid(), anna.paddle(), anna.name(), true);

        assertThat(evening.bid(web, blocked, "1", 10_00, "a"))
                .extracting(BidAnswer::result, BidAnswer::seq, BidAnswer::repeated)
                .containsExactly("accepted", first.seq(), true);
        assertRefused(
                GuestRefusal.Kind.BLOCKED,
                web.bid(blocked, SALE, "1", new GuestOffer(BidKind.BID, 20_00, 1, false, ""), "b"));
    }

    /** The auctioneer may not have heard of the block, or may have heard that it was lifted. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRecordABlockedGuestsFirstAttemptAndNeverPlaceIt(boolean isBlockedInTheRing) {
        beginSale(1);
        evening.await(evening.clerk.client.web().block(anna.paddle(), isBlockedInTheRing));
        GuestView blocked = new GuestView(anna.uid(), anna.paddle(), anna.name(), true);

        for (String key : List.of("a", "b")) {
            assertRefused(
                    GuestRefusal.Kind.BLOCKED,
                    web.bid(blocked, SALE, "1", new GuestOffer(BidKind.BID, 20_00, 1, false, ""), key));
        }
        evening.bid(web, ben, "1", 10_00, "c");

        assertThat(evening.await(evening.clerk.client.histories().all(HistoryQuery.of(SALE, "1")))
                        .lines())
                .extracting(HistoryLine::kind, HistoryLine::amountCents, line -> line.reason()
                        .code())
                .containsExactly(
                        tuple(HistoryLine.Kind.REFUSED_BID, 20_00L, "guest-blocked"),
                        tuple(HistoryLine.Kind.BID, 10_00L, ""));
    }

    /** Phones repeat their requests for as long as the sale's nodes are missing, and none may pile up. */
    @Test
    void shouldGiveUpARequestForASaleThatCannotBeLoaded() {
        beginSale(1);
        cluster.await("a whole group", () -> cluster.isWhole(SALE), 10_000);
        cluster.alive().stream()
                .filter(one -> one.node.auctions().current() != null)
                .forEach(one -> one.host.powerOff());
        cluster.run(20_000);
        CompletableFuture<?> search = evening.webNode().findSale(SALE);
        cluster.run(30_000);

        assertThat(search).isCompletedExceptionally();
    }

    @Test
    void shouldNotCallAListedSaleUnknownWhileItsAuctioneerIsAwaited() {
        beginSale(1);
        long awayMs = 60_000;
        cluster.start(2).settle();
        cluster.followers(SALE).forEach(node -> node.host.pause(awayMs));
        cluster.active(SALE).host.pause(awayMs);
        Bidder node = new Bidder(cluster.net.newHost("restarted"), new Uid(77), "restarted", awayMs / 3);
        WebModel restarted = LiveModel.start(new ConfinedClient(node.host, node.client, "closed"));
        List<CompletableFuture<Optional<SaleView>>> searches = new ArrayList<>();

        for (long ms = 0; ms < awayMs; ms += 1_000) {
            searches.add(restarted.findSale(SALE));
            cluster.run(1_000);
        }

        assertThat(searches.get(0)).isCompletedExceptionally();
        assertThat(searches)
                .filteredOn(search -> search.isDone() && !search.isCompletedExceptionally())
                .allMatch(search -> search.join().isPresent());
        cluster.await("the sale", () -> restarted.sale(SALE).isPresent(), 30_000);
    }
}
