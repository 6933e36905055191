package org.gavel.protocol.auction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.identity.Uid;
import org.gavel.testing.Attendance;
import org.junit.jupiter.api.Test;

/** Tests the rules of a sale of many lots through its commands. */
class SaleTest {
    private static final Uid CLERK = new Uid(0xc1e4);
    private static final Uid ANNA = new Uid(0xa);
    private static final Uid BEN = new Uid(0xb);

    private final AuctionState sale = new AuctionState();
    private long timeMs;
    private long sequence;

    private void open(SaleWay way) {
        SaleTerms terms = new SaleTerms(way, 60_000, 10_000, 30_000, 100, "EUR", Steps.USUAL);
        sale.apply(
                0,
                CommandId.NONE,
                AuctionCommand.open(new AuctionTerms(
                        "evening-1", Item.ofSale("evening", "Evening", terms), CLERK, "Clara", 86_400_000, 0)));
        send(CLERK, SaleWord.lots(List.of(lot("1", 10_00, 0), lot("2", 5_00, 50_00), lot("12a", 0, 0))));
    }

    private static SaleLot lot(String number, long startCents, long reserveCents) {
        return aLot(number, "Thing " + number)
                .start(startCents)
                .reserve(reserveCents)
                .build();
    }

    private Outcome send(Uid client, SaleWord word) {
        return sale.apply(timeMs, new CommandId(client, 1, ++sequence), word.toBytes());
    }

    private Outcome join(Uid client, String name) {
        return sale.apply(timeMs, new CommandId(client, 1, ++sequence), Attendance.join(name));
    }

    private Outcome tick(long atMs) {
        timeMs = atMs;
        return sale.apply(timeMs, CommandId.NONE, AuctionCommand.close());
    }

    private LotState lot(String number) {
        return sale.snapshot().sale().lots().stream()
                .filter(one -> one.lot().number().equals(number))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldRejectAnEditThatIsBasedOnAnOutdatedLot() {
        open(SaleWay.LIVE);
        SaleLot seen = lot("2").lot();

        assertThat(send(CLERK, SaleWord.edit(lot("2", 6_00, 50_00), seen)).type())
                .isEqualTo("lots");
        assertThat(send(CLERK, SaleWord.edit(lot("2", 5_00, 0), seen)).reason()).contains("changed lot 2");
        assertThat(send(CLERK, SaleWord.edit(lot("2", 5_00, 0), null)).reason()).contains("changed lot 2");
        assertThat(send(CLERK, SaleWord.remove(seen)).reason()).contains("changed lot 2");

        assertThat(sale.snapshot().sale().lots())
                .extracting(LotState::lot)
                .containsExactly(lot("1", 10_00, 0), lot("2", 6_00, 50_00), lot("12a", 0, 0));
    }

    @Test
    void shouldRemoveALotOnlyBeforeTheSaleBegins() {
        open(SaleWay.LIVE);
        SaleLot second = lot("2").lot();

        assertThat(send(ANNA, SaleWord.remove(second)).reason()).contains("only a clerk");
        assertThat(send(CLERK, SaleWord.remove(second)).type()).isEqualTo("lots");
        assertThat(send(CLERK, SaleWord.edit(second.withValue(1), second)).reason())
                .contains("changed lot 2");
        send(CLERK, SaleWord.begin());
        assertThat(send(CLERK, SaleWord.remove(lot("12a").lot())).reason()).contains("already begun");

        assertThat(sale.snapshot().sale().lots())
                .extracting(one -> one.lot().number())
                .containsExactly("1", "12a");
    }

    @Test
    void shouldRejectAnEditThatWouldApplyOnlyInPart() {
        open(SaleWay.LIVE);
        SaleLot seen = lot("1").lot();
        send(CLERK, SaleWord.begin());
        send(ANNA, SaleWord.bid("1", 10_00, 0));

        assertThat(send(CLERK, SaleWord.edit(lot("1", 20_00, 0).withValue(1), seen))
                        .reason())
                .contains("its prices cannot change");
        assertThat(send(CLERK, SaleWord.edit(seen.withValue(30_00), seen)).accepted())
                .isTrue();
        send(CLERK, SaleWord.sold(""));
        assertThat(send(CLERK, SaleWord.edit(seen, seen.withValue(30_00))).reason())
                .isEqualTo("lot 1 is sold");

        assertThat(lot("1").lot()).isEqualTo(seen.withValue(30_00));
    }

    @Test
    void aClerkRunsALiveSaleLotByLot() {
        open(SaleWay.LIVE);
        assertThat(send(ANNA, SaleWord.bid("1", 10_00, 0)).reason()).contains("lot 1 is not open yet");
        assertThat(send(CLERK, SaleWord.begin()).lot()).isEqualTo("1");
        assertThat(send(ANNA, SaleWord.bid("1", 9_99, 0)).reason()).contains("below the start price");
        Outcome bid = send(ANNA, SaleWord.bid("1", 10_00, 0));
        assertThat(bid.accepted()).isTrue();
        assertThat(bid.standing().minimumCents())
                .as("a tenth more, in a round amount")
                .isEqualTo(11_00);
        assertThat(send(CLERK, SaleWord.next("")).reason()).contains("lot 1 is open");
        send(CLERK, SaleWord.bid("", 11_00, 47));
        send(CLERK, SaleWord.call());
        send(CLERK, SaleWord.call());
        assertThat(lot("1").calls()).isEqualTo(2);
        Outcome sold = send(CLERK, SaleWord.sold(""));
        assertThat(sold.type()).isEqualTo("sold");
        assertThat(sale.participant(sold.standing().leader()).orElseThrow().paddle())
                .isEqualTo(47);
        assertThat(send(CLERK, SaleWord.next("")).lot()).isEqualTo("2");
        send(ANNA, SaleWord.bid("2", 49_00, 0));
        assertThat(send(CLERK, SaleWord.sold("")).reason()).contains("reserve of lot 2 has not been reached");
        assertThat(send(CLERK, SaleWord.passed("")).type()).isEqualTo("passed");
        send(CLERK, SaleWord.next("12A"));
        assertThat(send(CLERK, SaleWord.end()).reason()).contains("12a is open");
        send(CLERK, SaleWord.passed(""));
        Outcome end = send(CLERK, SaleWord.end());
        assertThat(end.type()).isEqualTo("closed");
        assertThat(end.reason()).isEqualTo("1 of 3 lots sold");
        assertThat(end.standing().priceCents()).isEqualTo(11_00);
    }

    @Test
    void theLastBidsAndTheLastSaleCanBeUndoneUntilTheNextLotOpens() {
        open(SaleWay.LIVE);
        send(CLERK, SaleWord.begin());
        send(ANNA, SaleWord.bid("1", 10_00, 0));
        send(BEN, SaleWord.bid("1", 100_00, 0));
        assertThat(send(CLERK, SaleWord.undo("", "meant 10.00")).standing().leader())
                .isEqualTo(ANNA);
        assertThat(lot("1").standing().minimumCents()).isEqualTo(11_00);
        send(CLERK, SaleWord.sold(""));
        send(CLERK, SaleWord.undo("", "a hand was up"));
        assertThat(send(BEN, SaleWord.bid("1", 12_00, 0)).accepted()).isTrue();
        send(CLERK, SaleWord.sold(""));
        send(CLERK, SaleWord.next(""));
        assertThat(send(CLERK, SaleWord.undo("1", "")).reason()).contains("until the next lot opens");
        assertThat(sale.standing().priceCents()).isEqualTo(12_00);
        assertThat(sale.standing().bids()).isEqualTo(2);
    }

    @Test
    void theClockOpensAndEndsTheLotsOfATimedSale() {
        open(SaleWay.TIMED);
        assertThat(sale.dueAtMs()).as("nothing happens before it begins").isEqualTo(86_400_000);
        send(CLERK, SaleWord.begin());
        assertThat(sale.dueAtMs()).isEqualTo(60_000);
        timeMs = 50_000;
        send(ANNA, SaleWord.bid("1", 10_00, 0));
        assertThat(sale.dueAtMs()).as("soft close gives the whole window again").isEqualTo(80_000);
        send(BEN, SaleWord.bid("1", 10_50, 0));
        assertThat(tick(60_000).result()).isEqualTo(Outcome.Result.VOID);
        assertThat(tick(80_000).type()).isEqualTo("sold");
        assertThat(sale.dueAtMs()).as("the next lot opens at once").isLessThanOrEqualTo(80_000);
        assertThat(tick(80_000).lot()).isEqualTo("2");
        assertThat(tick(140_000).type()).isEqualTo("passed");
        assertThat(tick(140_000).lot()).isEqualTo("12a");
        assertThat(tick(200_000).type()).isEqualTo("passed");
        assertThat(tick(200_000).type()).isEqualTo("closed");
        assertThat(sale.phase()).isEqualTo(AuctionPhase.CLOSED);
    }

    @Test
    void theLotsOfASilentSaleEndOneAfterTheOther() {
        open(SaleWay.SILENT);
        send(CLERK, SaleWord.begin());
        assertThat(sale.snapshot().sale().lots())
                .extracting(lot -> lot.standing().endsAtMs())
                .containsExactly(60_000L, 70_000L, 80_000L);
        send(ANNA, SaleWord.bid("12a", 1_00, 0));
        send(CLERK, SaleWord.lots(List.of(lot("1", 10_00, 0), lot("1b", 1_00, 0))));
        assertThat(sale.snapshot().sale().lots())
                .extracting(lot -> lot.lot().number())
                .containsExactly("1", "1b", "2", "12a");
        assertThat(lot("1b").phase()).isEqualTo(LotPhase.OPEN);
        assertThat(tick(60_000).lot()).isEqualTo("1");
        assertThat(tick(60_000).lot()).isEqualTo("1b");
        assertThat(tick(69_999).result()).isEqualTo(Outcome.Result.VOID);
    }

    @Test
    void aSaleWithAClockAdvisesCloseInsteadOfTheHammer() {
        open(SaleWay.TIMED);
        send(CLERK, SaleWord.begin());

        assertThat(send(CLERK, SaleWord.end()).reason()).contains("'close 1'").doesNotContain("'sold'");
        assertThat(send(CLERK, SaleWord.next("")).reason())
                .contains("'close 1'")
                .doesNotContain("'sold'");
    }

    @Test
    void aClerkClosesOneLotOrAllOfThemEarly() {
        open(SaleWay.SILENT);
        assertThat(send(CLERK, SaleWord.closeLots("")).reason()).contains("no lot is open");
        send(CLERK, SaleWord.begin());
        send(ANNA, SaleWord.bid("1", 10_00, 0));
        timeMs = 5_000;
        assertThat(send(ANNA, SaleWord.closeLots("1")).accepted())
                .as("a bidder's command")
                .isFalse();
        send(CLERK, SaleWord.pause());
        assertThat(send(CLERK, SaleWord.closeLots("1")).reason()).contains("paused");
        send(CLERK, SaleWord.resume());

        assertThat(send(CLERK, SaleWord.closeLots("1")).accepted()).isTrue();
        assertThat(send(ANNA, SaleWord.bid("1", 90_00, 0)).accepted())
                .as("a bid after the close")
                .isFalse();
        assertThat(tick(5_000).type()).isEqualTo("sold");
        assertThat(tick(5_000).result()).as("the other lots keep their time").isEqualTo(Outcome.Result.VOID);

        assertThat(send(CLERK, SaleWord.closeLots("")).accepted()).isTrue();
        assertThat(List.of(tick(5_000), tick(5_000), tick(5_000)))
                .extracting(Outcome::type)
                .containsExactly("passed", "passed", "closed");
    }

    @Test
    void aPauseStopsTheClockOfEveryLot() {
        open(SaleWay.SILENT);
        send(CLERK, SaleWord.begin());
        timeMs = 55_000;
        send(CLERK, SaleWord.pause());
        assertThat(send(ANNA, SaleWord.bid("1", 10_00, 0)).reason()).contains("paused");
        assertThat(tick(100_000).result()).isEqualTo(Outcome.Result.VOID);
        send(CLERK, SaleWord.resume());
        assertThat(sale.snapshot().sale().lots())
                .extracting(lot -> lot.standing().endsAtMs())
                .as("what was left, at least 30 s")
                .containsExactly(130_000L, 130_000L, 130_000L);
    }

    @Test
    void aListGivenAgainCorrectsWhatIsNotSold() {
        open(SaleWay.LIVE);
        send(CLERK, SaleWord.begin());
        send(ANNA, SaleWord.bid("1", 10_00, 0));
        send(CLERK, SaleWord.lots(List.of(aLot("1", "Better words").start(99_00).build(), lot("2", 7_00, 0))));
        assertThat(lot("1").lot().title()).isEqualTo("Better words");
        assertThat(lot("1").lot().startPriceCents())
                .as("somebody has bid on those terms")
                .isEqualTo(10_00);
        assertThat(lot("2").lot().startPriceCents()).isEqualTo(7_00);
        send(CLERK, SaleWord.sold(""));
        send(CLERK, SaleWord.lots(List.of(lot("1", 1, 0))));
        assertThat(lot("1").lot().title()).as("the bill shows what was sold").isEqualTo("Better words");
    }

    @Test
    void clerkCommandsNeedAClerkAndSellersCannotBidOnTheirLots() {
        open(SaleWay.LIVE);
        assertThat(send(ANNA, SaleWord.begin()).reason()).contains("only a clerk can use 'begin'");
        assertThat(send(BEN, SaleWord.clerk()).accepted()).isTrue();
        send(
                BEN,
                SaleWord.lots(
                        List.of(aLot("1", "Thing").start(1_00).seller("Anna").build())));
        assertThat(send(BEN, SaleWord.begin()).accepted()).isTrue();
        join(ANNA, "anna");
        assertThat(send(ANNA, SaleWord.bid("1", 5_00, 0)).reason()).contains("is listed as the seller of lot 1");
        assertThat(send(ANNA, SaleWord.bid("1", 5_00, 3)).reason()).contains("only a clerk can bid for a paddle");
    }

    @Test
    void aJoiningBidderGetsAndKeepsAPaddleDistinctFromThoseInTheRoom() {
        open(SaleWay.LIVE);
        join(ANNA, "Anna");
        join(BEN, "Anna");
        send(CLERK, SaleWord.paddle(7, "Anna"));
        assertThat(sale.participants()).extracting(Participant::paddle).containsExactly(501, 502, 7);
    }

    @Test
    void aSnapshotHoldsTheWholeSale() throws Exception {
        open(SaleWay.SILENT);
        send(CLERK, SaleWord.begin());
        join(ANNA, "Anna");
        send(ANNA, SaleWord.bid("1", 10_00, 0));
        send(BEN, SaleWord.bid("1", 12_00, 0));
        AuctionState other = new AuctionState();
        other.restore(AuctionSnapshot.fromBytes(sale.snapshot().toBytes()));
        assertThat(other.snapshot()).isEqualTo(sale.snapshot());
        byte[] undo = SaleWord.undo("1", "").toBytes();
        assertThat(other.apply(5, new CommandId(CLERK, 1, 99), undo))
                .isEqualTo(sale.apply(5, new CommandId(CLERK, 1, 99), undo));
        assertThat(other.snapshot()).isEqualTo(sale.snapshot());
    }

    @Test
    void aBidKeepsItsNoteInItsEntry() {
        open(SaleWay.LIVE);
        send(CLERK, SaleWord.begin());
        SaleWord bid = SaleWord.bid("1", 10_00, 0).withNote("for the hall");
        assertThat(new String(bid.toBytes(), StandardCharsets.UTF_8)).contains("\"note\":\"for the hall\"");
        assertThat(send(ANNA, bid).accepted()).isTrue();
    }

    @Test
    void aListBeyondTheLimitIsRefusedByItsName() {
        open(SaleWay.SILENT);
        List<SaleLot> many = IntStream.rangeClosed(1, SaleWord.LOTS_MAX)
                .mapToObj(i -> lot("n" + i, 1, 0))
                .toList();
        assertThat(send(CLERK, SaleWord.lots(many)).reason())
                .contains("at most 1000 lots, and this one would have 1003");
        assertThat(sale.snapshot().sale().lots()).hasSize(3);
    }

    @Test
    void aSaleWhoseLotsAreAllWithdrawnDoesNotBegin() {
        for (SaleWay way : SaleWay.values()) {
            AuctionState empty = new AuctionState();
            empty.apply(
                    0,
                    CommandId.NONE,
                    AuctionCommand.open(new AuctionTerms(
                            "evening-1",
                            Item.ofSale("evening", "Evening", new SaleTerms(way, 60_000, 0, 0, 0, "", Steps.USUAL)),
                            CLERK,
                            "Clara",
                            86_400_000,
                            0)));
            empty.apply(
                    1,
                    new CommandId(CLERK, 1, 1),
                    SaleWord.lots(List.of(lot("1", 0, 0))).toBytes());
            empty.apply(
                    2,
                    new CommandId(CLERK, 1, 2),
                    SaleWord.withdraw("1", "broken").toBytes());
            assertThat(empty.apply(
                                    3,
                                    new CommandId(CLERK, 1, 3),
                                    SaleWord.begin().toBytes())
                            .reason())
                    .contains("no lots are waiting");
        }
    }

    @Test
    void aPassedLotReopensWithTheReserveOfTheNewestList() {
        open(SaleWay.LIVE);
        send(CLERK, SaleWord.begin());
        send(CLERK, SaleWord.passed(""));
        send(CLERK, SaleWord.next("2"));
        send(ANNA, SaleWord.bid("2", 40_00, 0));
        send(CLERK, SaleWord.passed(""));
        send(CLERK, SaleWord.lots(List.of(lot("2", 5_00, 30_00))));
        send(CLERK, SaleWord.next("2"));
        send(ANNA, SaleWord.bid("2", 30_00, 0));
        assertThat(send(CLERK, SaleWord.sold("")).accepted()).isTrue();
    }

    @Test
    void aRestoredHighBidderHasTheLatestName() {
        open(SaleWay.LIVE);
        send(CLERK, SaleWord.begin());
        send(CLERK, SaleWord.bid("", 10_00, 47));
        send(ANNA, SaleWord.bid("1", 20_00, 0));
        send(CLERK, SaleWord.paddle(47, "Miss Hall"));
        assertThat(send(CLERK, SaleWord.undo("", "")).standing().leaderName()).isEqualTo("Miss Hall");
    }

    @Test
    void aLotOpenedDuringAPauseGetsExactlyItsFullTime() {
        open(SaleWay.TIMED);
        send(CLERK, SaleWord.begin());
        send(CLERK, SaleWord.pause());
        assertThat(send(CLERK, SaleWord.passed("")).reason()).contains("end by the clock");
        send(CLERK, SaleWord.withdraw("", ""));
        timeMs = 500_000;
        send(CLERK, SaleWord.next(""));
        timeMs = 510_000;
        send(CLERK, SaleWord.resume());
        assertThat(lot("2").standing().endsAtMs()).isEqualTo(570_000);
    }

    @Test
    void morePaddlesThanASnapshotHoldsAreRefused() throws Exception {
        open(SaleWay.LIVE);
        send(CLERK, SaleWord.begin());
        for (int paddle = 1; paddle <= Bidders.PARTICIPANTS_MAX; paddle++) {
            assertThat(send(CLERK, SaleWord.paddle(paddle, "")).accepted()).isTrue();
        }
        assertThat(send(CLERK, SaleWord.paddle(5_000, "Miss Hall")).reason()).contains("maximum of 4096 participants");
        assertThat(send(CLERK, SaleWord.bid("", 10_00, 5_001)).reason()).contains("maximum of 4096 participants");
        assertThat(send(CLERK, SaleWord.bid("", 10_00, 4_000)).accepted()).isTrue();
        assertThat(send(CLERK, SaleWord.paddle(7, "Anna")).accepted()).isTrue();
        assertThat(AuctionSnapshot.fromBytes(sale.snapshot().toBytes())).isEqualTo(sale.snapshot());
    }
}
