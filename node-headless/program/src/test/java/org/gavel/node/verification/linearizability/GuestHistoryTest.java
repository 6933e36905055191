package org.gavel.node.verification.linearizability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.gavel.node.web.WebCluster.await;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;
import static org.gavel.protocol.client.LotInfoBuilder.aLotInfo;
import static org.gavel.protocol.client.SaleInfoBuilder.aSale;

import java.io.BufferedReader;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.gavel.node.verification.linearizability.AuctionVerdict.Verdict;
import org.gavel.node.verification.linearizability.HistoryRecorder.Call;
import org.gavel.node.web.Phone;
import org.gavel.node.web.WebCluster;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.relay.FirstAnswer;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Worded;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Records guests' bids against the production rules, and checks that a lost or doubled bid is found. */
class GuestHistoryTest {
    private static final String SALE = "evening-1";
    private static final SaleTerms TERMS = new SaleTerms(SaleWay.SILENT, 3_600_000, 0, 0, 0, "", Steps.USUAL);
    private static final Uid CLERK = new Uid(1);
    private static final Uid WEB_NODE = new Uid(2);

    private final StringWriter out = new StringWriter();
    private final HistoryRecorder recorder = new HistoryRecorder(out, () -> 7, "t", false);
    private final GuestHistory history = new GuestHistory(recorder);
    private final AuctionState sale = new AuctionState();
    private long seq;
    private long keys;

    private static List<SaleLot> lots(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> aLot("" + i, "Lot")
                        .start(5_00)
                        .reserve(i % 3 == 0 ? 20_00 : 0)
                        .buyNow(90_00)
                        .build())
                .toList();
    }

    private void begin(int lotCount) {
        Item item = Item.ofSale("evening", "Evening", TERMS);
        sale.apply(0, CommandId.NONE, AuctionCommand.open(new AuctionTerms(SALE, item, CLERK, "Clara", 9_000_000, 0)));
        recorder.terms(SALE, SaleRules.of(TERMS));
        clerk(SaleWord.lots(lots(lotCount)));
        clerk(SaleWord.begin());
    }

    private void clerk(SaleWord command) {
        Call call = recorder.invoke(SALE, CLERK, command);
        byte[] outcome =
                sale.apply(0, new CommandId(CLERK, 1, ++seq), command.toBytes()).toJson();
        recorder.answered(call, new BidResult(seq, ReportedOutcome.of(outcome)));
    }

    private RelayedBid request(int guest, BidKind kind, String lot, long cents) {
        return new RelayedBid(new Uid(1_000 + guest), "Guest " + guest, 501 + guest, ++keys, kind, lot, cents, 1);
    }

    private GuestHistory.Bid call(RelayedBid bid) {
        return history.begin(SALE, bid.lot(), bid.guest(), bid.kind(), bid.cents());
    }

    /** Applies the bid, and returns the action that delivers its answer. */
    private Runnable apply(AuctionState state, RelayedBid bid, GuestHistory.Bid recorded) {
        FirstAnswer answer = FirstAnswer.of(bid, ++seq, state.apply(0, new CommandId(WEB_NODE, 1, seq), bid.toBytes()));
        return () -> recorded.answered(answer.accepted(), answer.seq(), answer.priceCents(), answer.minimumCents());
    }

    private void bid(int guest, BidKind kind, long cents) {
        RelayedBid bid = request(guest, kind, "1", cents);
        apply(sale, bid, call(bid)).run();
    }

    private AuctionVerdict endAndCheck() throws Exception {
        while (!sale.phase().isOver()) {
            sale.apply(TERMS.eachMs(), CommandId.NONE, AuctionCommand.close());
        }
        List<LotInfo> lots =
                sale.snapshot().sale().lots().stream().map(this::info).toList();
        history.results(
                aSale(SALE, "")
                        .way(SaleWay.SILENT)
                        .phase(SalePhase.FINISHED)
                        .seq(seq)
                        .lots(lots)
                        .build(),
                CLERK);
        return check().get(0);
    }

    private LotInfo info(LotState lot) {
        Standing end = lot.standing();
        String state = lot.phase() == LotPhase.SOLD ? "sold" : "passed";
        String leader = end.leader().toString();
        String number = lot.lot().number();
        return aLotInfo(number, LotTexts.of("", ""))
                .phase(Worded.of(LotPhase.class, state))
                .priceCents(end.priceCents())
                .bids(end.bids())
                .leader(leader)
                .leaderName("")
                .build();
    }

    private List<AuctionVerdict> check() throws Exception {
        return new HistoryChecker(HistoryChecker.BUDGET).check(new BufferedReader(new StringReader(out.toString())));
    }

    /** Up to 300 bids are in flight at once. One in 25 gets no answer, and half of those never arrive. */
    private void playEvening(int lotCount, int bids) {
        begin(lotCount);
        SplittableRandom random = new SplittableRandom(1);
        List<Runnable> inFlight = new ArrayList<>();
        for (int i = 0; i < bids; i++) {
            String lot = "" + (1 + random.nextInt(random.nextInt(4) == 0 ? 5 : lotCount));
            BidKind kind = random.nextInt(50) == 0 ? BidKind.BUY_NOW : BidKind.values()[random.nextInt(2)];
            long minimum = sale.lot(lot).orElseThrow().standing().minimumCents();
            long cents = kind == BidKind.BUY_NOW ? 90_00 : minimum + random.nextInt(4) * 1_00;
            RelayedBid bid = request(random.nextInt(300), kind, lot, cents);
            GuestHistory.Bid recorded = call(bid);
            int luck = random.nextInt(50);
            if (luck > 0) {
                inFlight.add(() -> {
                    Runnable answer = apply(sale, bid, recorded);
                    inFlight.add(luck > 1 ? answer : () -> {});
                });
            }
            while (inFlight.size() > (i < bids - 1 ? 300 : 0)) {
                inFlight.remove(random.nextInt(inFlight.size())).run();
            }
        }
    }

    @Test
    void shouldAcceptOverlappingBidsOfWhichSomeGetNoAnswer() throws Exception {
        playEvening(40, 1_500);
        AuctionVerdict verdict = endAndCheck();
        assertThat(verdict.verdict()).as(verdict.toString()).isEqualTo(Verdict.OK);
        assertThat(verdict.unanswered()).isGreaterThan(30);
    }

    @Test
    @Tag("release")
    void shouldCheckAnEveningOf800LotsAnd30000Bids() throws Exception {
        playEvening(800, 30_000);
        AuctionVerdict verdict = endAndCheck();
        assertThat(verdict.verdict()).as(verdict.toString()).isEqualTo(Verdict.OK);
        assertThat(verdict.operations()).isGreaterThan(30_000);
    }

    @Test
    void shouldFindAnAcknowledgedBidThatWasLost() throws Exception {
        begin(1);
        bid(1, BidKind.BID, 5_00);
        AuctionState lostReplica = new AuctionState();
        lostReplica.restore(sale.snapshot());
        RelayedBid lost = request(2, BidKind.BID, "1", 8_00);
        apply(lostReplica, lost, call(lost)).run();

        assertThat(endAndCheck().contradiction().sentence()).contains("has won with 5.00", "8.00 was accepted");
    }

    @Test
    void shouldFindABidThatCountedTwice() throws Exception {
        begin(1);
        RelayedBid first = request(1, BidKind.MAXIMUM, "1", 30_00);
        GuestHistory.Bid recorded = call(first);
        apply(sale, first, recorded).run();
        bid(1, BidKind.MAXIMUM, 10_00);
        apply(sale, request(1, BidKind.MAXIMUM, "1", 30_00), recorded); // A repeat whose key was forgotten.
        bid(2, BidKind.BID, 20_00);

        assertThat(endAndCheck().contradiction().sentence()).contains("20.00 was accepted at 22.00");
    }

    @Test
    void shouldFindARepeatThatWasRejectedBecauseOfItsOwnFirstAttempt() throws Exception {
        begin(1);
        RelayedBid first = request(1, BidKind.BID, "1", 8_00);
        GuestHistory.Bid recorded = call(first);
        apply(sale, first, recorded); // Its answer never arrives.
        apply(sale, request(1, BidKind.BID, "1", 8_00), recorded).run();

        assertThat(endAndCheck().contradiction().sentence()).contains("8.00 was rejected at 8.00");
    }

    @Test
    void shouldRefuseASecondAnswerThatDiffersFromTheFirst() {
        GuestHistory.Bid bid = history.begin(SALE, "1", new Uid(9), BidKind.BID, 8_00);
        bid.answered(true, 5, 8_00, 8_50);
        bid.answered(true, 5, 8_00, 8_50);

        assertThat(out.toString().lines()).hasSize(2);
        assertThatThrownBy(() -> bid.answered(true, 6, 8_00, 8_50)).hasMessageContaining("one key got two answers");
    }

    @Test
    @Tag("ci")
    void shouldCheckBidsThatPhonesMadeOverHttp() throws Exception {
        try (WebCluster cluster = new WebCluster(WebCluster.NODES_FOR_ONE_SALE, 2)) {
            RecordedHouse clerk = new RecordedHouse(cluster.clerk(), CLERK, recorder, () -> {});
            String saleId = await(clerk.startSale(SaleRequest.of("evening", "Evening", TERMS)))
                    .auctionId();
            await(clerk.say(saleId, SaleWord.lots(lots(3))));
            await(clerk.say(saleId, SaleWord.begin()));
            List<Phone> phones =
                    List.of(cluster.phone(0).checkIn("Ana"), cluster.phone(1).checkIn("Bo"));
            SplittableRandom random = new SplittableRandom(1);
            for (int i = 0; i < 40; i++) {
                if (i == 20 || i == 24) {
                    await(clerk.say(saleId, i == 20 ? SaleWord.pause() : SaleWord.resume()));
                }
                Phone phone = phones.get(random.nextInt(2)).with("Idempotency-Key", "key-number-" + i);
                Uid guest = await(clerk.currentWebDirectory())
                        .guest(phone.paddle())
                        .orElseThrow()
                        .uid();
                String lot = "" + (1 + i % 3);
                BidKind kind = i == 2 ? BidKind.BUY_NOW : BidKind.values()[random.nextInt(2)];
                String field =
                        List.of("amountCents", "maximumCents", "buyNowCents").get(kind.ordinal());
                long cents = i == 2 ? 90_00 : i * 1_00 + random.nextInt(15_00) + 1;
                GuestHistory.Bid bid = history.begin(saleId, lot, guest, kind, cents);
                for (int node = 0; node < 2; node++) {
                    Phone attempt = phone.at(cluster.node(node).url());
                    Eventually.USUALLY.holds("the bid is judged", () -> {
                        Phone.Answer response = attempt.bid(saleId, lot, field, cents);
                        return bid.response(response.status(), response.json());
                    });
                }
            }
            await(clerk.say(saleId, SaleWord.closeLots("")));
            Eventually.USUALLY.holds(
                    "the sale ends",
                    () -> await(clerk.sale(saleId)).phase().word().equals("finished"));
            history.results(await(clerk.sale(saleId)), CLERK);
        }
        AuctionVerdict verdict = check().get(0);
        assertThat(verdict.verdict()).as(verdict.toString()).isEqualTo(Verdict.OK);
        assertThat(verdict.operations()).isGreaterThan(40);
    }
}
