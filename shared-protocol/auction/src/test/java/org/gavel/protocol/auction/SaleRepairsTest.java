package org.gavel.protocol.auction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.gavel.protocol.auction.sale.SaleRecord;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.testing.Attendance;
import org.junit.jupiter.api.Test;

/** Tests the commands with which a clerk repairs a sale, and who may send them. */
class SaleRepairsTest {
    private static final Uid CLARA = new Uid(0xc1e4);
    private static final Uid ANNA = new Uid(0xa);
    private static final Uid BEN = new Uid(0xb);
    private static final long EACH_MS = 600_000;

    private AuctionState sale = new AuctionState();
    private long timeMs;
    private long sequence;

    private void begin(SaleWay way) {
        SaleTerms terms = new SaleTerms(way, EACH_MS, 10_000, 0, 0, "", Steps.USUAL);
        Item item = Item.ofSale("evening", "Evening", terms);
        sale.apply(
                0,
                CommandId.NONE,
                AuctionCommand.open(new AuctionTerms("evening-1", item, CLARA, "Clara", 86_400_000, 0)));
        clerk(SaleWord.lots(List.of(
                aLot("1", "Lamp").start(10_00).reserve(50_00).build(),
                aLot("2", "Jam").start(2_00).build())));
        clerk(SaleWord.begin());
    }

    /** Restores the state from its snapshot before each command, so that every test also covers the stored form. */
    private Outcome send(Uid client, byte[] command) {
        try {
            AuctionSnapshot stored = AuctionSnapshot.fromBytes(sale.snapshot().toBytes());
            sale = new AuctionState();
            sale.restore(stored);
        } catch (MalformedException e) {
            throw new AssertionError(e);
        }
        return sale.apply(timeMs, new CommandId(client, 1, ++sequence), command);
    }

    private Outcome clerk(SaleWord command) {
        return send(CLARA, command.toBytes());
    }

    private void bid(Uid bidder, long cents) {
        assertThat(send(bidder, SaleWord.bid("1", cents, 0).toBytes()).accepted())
                .isTrue();
    }

    private LotState lot(int number) {
        return sale.snapshot().sale().lots().get(number - 1);
    }

    @Test
    void theRunnerUpIsTheBestBidOfAnotherBidderAndStaysInTheRecord() throws MalformedException {
        begin(SaleWay.LIVE);
        bid(ANNA, 10_00);
        bid(ANNA, 20_00);
        assertThat(lot(1).runnerUp()).isEqualTo(RunnerUp.NONE);
        for (long cents = 60_00; cents <= 100_00; cents += 10_00) {
            bid(BEN, cents);
        }
        bid(ANNA, 200_00);
        assertThat(lot(1).runnerUp()).isEqualTo(new RunnerUp(BEN, 100_00));
        clerk(SaleWord.undo("1", ""));
        clerk(SaleWord.sold("1"));
        clerk(SaleWord.paddle(7, "Never Bids"));
        clerk(SaleWord.end());
        AuctionSnapshot record =
                AuctionSnapshot.fromBytes(SaleRecord.of(sale.resultJson()).getBytes(StandardCharsets.UTF_8));
        assertThat(record.sale().lots().get(0).runnerUp()).isEqualTo(new RunnerUp(ANNA, 20_00));
        assertThat(record.participants()).extracting(Participant::paddle).containsExactly(501, 502, 7);
    }

    @Test
    void onlyAcceptSellsBelowTheReserve() {
        begin(SaleWay.LIVE);
        assertThat(clerk(SaleWord.accept("")).reason()).contains("no bid");
        bid(ANNA, 40_00);
        assertThat(clerk(SaleWord.sold("")).accepted()).isFalse();
        clerk(SaleWord.passed(""));
        clerk(SaleWord.next(""));
        assertThat(clerk(SaleWord.accept("1")).type()).isEqualTo("sold");
        assertThat(clerk(SaleWord.accept("1")).reason()).isEqualTo("lot 1 is sold");
        assertThat(sale.standing().priceCents()).isEqualTo(40_00);
        assertThat(lot(2).phase()).isEqualTo(LotPhase.OPEN);
    }

    @Test
    void aLotThatIsPutUpAgainLosesItsBidsAndLeavesTheTotal() {
        begin(SaleWay.LIVE);
        bid(ANNA, 60_00);
        assertThat(clerk(SaleWord.reoffer("1", "")).reason()).contains("lot 1 is open");
        clerk(SaleWord.sold(""));
        clerk(SaleWord.next(""));
        clerk(SaleWord.reoffer("1", "the winner left"));
        assertThat(sale.standing().priceCents()).isZero();
        clerk(SaleWord.passed(""));
        Outcome again = clerk(SaleWord.next(""));
        assertThat(again.lot()).isEqualTo("1");
        assertThat(again.standing().minimumCents()).isEqualTo(10_00);
    }

    @Test
    void aRestoredLotOfASilentSaleKeepsItsBidsAndEndsWithTheLastLot() {
        begin(SaleWay.SILENT);
        bid(ANNA, 60_00);
        assertThat(clerk(SaleWord.restore("1")).reason()).contains("only a withdrawn lot");
        clerk(SaleWord.withdraw("1", ""));
        clerk(SaleWord.restore("1"));
        assertThat(lot(1).phase()).isEqualTo(LotPhase.OPEN);
        assertThat(lot(1).standing().leader()).isEqualTo(ANNA);
        assertThat(lot(1).standing().endsAtMs()).isEqualTo(EACH_MS + 10_000);
    }

    @Test
    void anEndMovesBothWaysButLeavesBiddersHalfAMinute() {
        begin(SaleWay.SILENT);
        clerk(SaleWord.moveEnd("", 60_000));
        assertThat(sale.dueAtMs()).isEqualTo(EACH_MS + 60_000);
        timeMs = 5_000;
        clerk(SaleWord.moveEnd("2", -10 * EACH_MS));
        assertThat(sale.dueAtMs()).isEqualTo(35_000);
        assertThat(lot(1).standing().endsAtMs()).isEqualTo(EACH_MS + 60_000);
        assertThat(clerk(SaleWord.moveEnd("", Long.MIN_VALUE)).accepted()).isFalse();
        timeMs = 35_000;
        assertThat(clerk(SaleWord.moveEnd("2", 60_000)).accepted()).isFalse();
    }

    @Test
    void aClosedDeskHasOnlyTheOrganiserAndThoseWhoAreAdmitted() {
        begin(SaleWay.LIVE);
        send(ANNA, SaleWord.clerk().toBytes());
        assertThat(send(ANNA, SaleWord.closeDesk().toBytes()).reason()).contains("only the organiser");
        clerk(SaleWord.closeDesk());
        assertThat(send(ANNA, SaleWord.call().toBytes()).accepted()).isFalse();
        assertThat(send(ANNA, SaleWord.clerk().toBytes()).reason()).contains("closed the desk");
        assertThat(clerk(SaleWord.admit(BEN.toString())).reason()).contains("must first join");
        assertThat(clerk(SaleWord.admit("Ben")).accepted()).isFalse();
        send(BEN, Attendance.join("Ben"));
        assertThat(clerk(SaleWord.admit(BEN.toString())).name()).isEqualTo("Ben");
        assertThat(send(BEN, SaleWord.call().toBytes()).accepted()).isTrue();
        clerk(SaleWord.openDesk());
        assertThat(send(ANNA, SaleWord.clerk().toBytes()).accepted()).isTrue();
    }

    @Test
    void aJoinGetsItsAllottedPaddleUnlessThatIsTaken() {
        begin(SaleWay.LIVE);
        send(ANNA, Attendance.join("Anna", 507));
        send(ANNA, Attendance.join("Anna", 508));
        send(BEN, Attendance.join("Ben", 507));
        send(CLARA, Attendance.join("Clara", -1));
        assertThat(sale.participants()).extracting(Participant::paddle).containsExactly(507, 9_001, 9_002);
    }

    @Test
    void shouldAskForTheNewStartPriceWhenAPassedLotWithoutBidsIsReopened() {
        BiddingRoom room = BiddingRoom.sale(SaleWay.LIVE, Steps.USUAL, BiddingRoom.lot("1", 10_00, 5_00, 0, 0));
        room.clerk(SaleWord.passed("1"));
        room.clerk(SaleWord.lots(List.of(BiddingRoom.lot("1", 40_00, 5_00, 0, 0))));

        room.play("undo");

        assertThat(room.standing().minimumCents()).isEqualTo(40_00);
    }
}
