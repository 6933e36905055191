package org.gavel.protocol.auction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.BiddingRoom.END_MS;
import static org.gavel.protocol.auction.BiddingRoom.history;
import static org.gavel.protocol.auction.BiddingRoom.lot;
import static org.gavel.protocol.auction.BiddingRoom.uid;

import java.util.List;
import org.gavel.protocol.auction.BiddingRoom.Form;
import org.gavel.protocol.money.Money;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how maximum bids meet a clerk's commands and the terms of a sale. */
class MaximumsInASaleTest {
    private static BiddingRoom open(long reserveCents) {
        return BiddingRoom.open(Form.SILENT, 5_00, 1_00, reserveCents, 0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            0  | A max 10; B max 30; undo                     | A 5  | 10 | 1
            0  | A max 10; B max 6; undo                      | A 5  | 10 | 1
            0  | A max 10; B max 30; C bid 99; undo           | B 11 | 30 | 3
            0  | A max 10; B max 30; C bid 99; undo; undo     | A 5  | 10 | 1
            0  | A max 10; B max 30; B max 40; undo           | A 5  | 10 | 1
            0  | A max 10; A max 20; B max 30; undo           | A 5  | 20 | 1
            0  | A max 10; B bid 6; A max 15; undo            | A 5  | 15 | 1
            0  | A max 10; B bid 6; A max 8; undo             | A 5  | 8  | 1
            0  | A max 10; A bid 12; undo                     | A 5  | 10 | 1
            0  | A max 10; A bid 7; A max 8; undo             | A 5  | 8  | 1
            0  | A max 10; A bid 7; A max 20; undo            | A 5  | 10 | 1
            0  | A max 10; undo; B bid 5                      | B 5  | 0  | 1
            50 | A max 40; A max 75; undo                     | A 5  | 40 | 1
            """)
    void shouldRestoreEarlierMaximaOnUndo(long reserve, String script, String winning, long maximum, long bids) {
        BiddingRoom room = open(reserve * 100);

        assertThat(room.play(script).accepted()).isTrue();

        assertThat(room.winning()).isEqualTo(winning);
        assertThat(room.lot().maximumCents()).isEqualTo(maximum * 100);
        assertThat(room.state.standing().bids()).isEqualTo(bids);
    }

    @Test
    void shouldKeepTheRunnerUpAtTheirBestBid() {
        BiddingRoom room = open(0);

        room.play("A max 10; B max 8");
        assertThat(room.lot().runnerUp()).isEqualTo(new RunnerUp(uid("B"), 8_00));
        room.play("C max 30; C max 40; C bid 20");
        assertThat(room.lot().runnerUp()).isEqualTo(new RunnerUp(uid("A"), 10_00));
        room.play("undo; undo");
        assertThat(room.lot().runnerUp()).isEqualTo(new RunnerUp(uid("B"), 8_00));
    }

    @Test
    void shouldTakeTheIncrementAtTheRunnerUpsBid() {
        Steps steps = new Steps(List.of(new Steps.Step(0, 1_00), new Steps.Step(20_00, 5_00)));
        BiddingRoom room = BiddingRoom.sale(SaleWay.TIMED, steps, lot("1", 5_00, 0, 0, 0));

        assertThat(history(room.play("A max 40; B max 19"))).isEqualTo("B 19, A 20 automatic");
        assertThat(room.standing().minimumCents()).isEqualTo(25_00);
        assertThat(history(room.play("B max 99"))).isEqualTo("A 40 automatic, B 45");
    }

    @Test
    void shouldLetOnlyAClerkEnterAMaximumForAPaddle() {
        BiddingRoom room = open(0);
        SaleWord paper = SaleWord.maximum("1", 20_00, 47);

        assertThat(paper.isClerks()).isTrue();
        assertThat(room.send(uid("A"), paper.toBytes()).why().code()).isEqualTo("paddle-bid-needs-clerk");
        assertThat(history(room.clerk(paper))).isEqualTo("paddle 47 5");
        assertThat(history(room.play("A bid 9"))).isEqualTo("A 9, paddle 47 10 automatic");
        assertThat(room.state.maximumOf(BiddingRoom.CLERK, "1")).isZero();
        room.clerk(SaleWord.paddle(47, "Dora"));
        assertThat(history(room.play("A max 25"))).isEqualTo("Dora 20 automatic, A 21");
    }

    @Test
    void shouldRefuseMaximaAndBuyNowInALiveSale() {
        BiddingRoom room = BiddingRoom.sale(SaleWay.LIVE, Steps.USUAL, lot("1", 5_00, 0, 0, 50_00));

        assertThat(room.play("A max 10").why().code()).isEqualTo("plain-bids-only");
        assertThat(room.play("A buy 50").why().code()).isEqualTo("plain-bids-only");
        assertThat(room.lot().buyNowOffer(room.state.terms().item().sale())).isZero();
    }

    @Test
    void shouldChangeNoMaximumDuringAPause() {
        BiddingRoom room = open(0);
        room.play("A max 10");
        room.clerk(SaleWord.pause());

        assertThat(room.play("A max 20").why().code()).isEqualTo("sale-paused");
        room.clerk(SaleWord.resume());
        assertThat(history(room.play("B bid 10"))).isEqualTo("B 10, A 10 automatic");
    }

    @Test
    void shouldAcceptAtTheMaximumAndReofferWithoutIt() {
        BiddingRoom room = open(50_00);
        room.play("A max 40");

        assertThat(room.clerk(SaleWord.accept("1")).standing().priceCents()).isEqualTo(40_00);
        room.clerk(SaleWord.reoffer("1", ""));
        assertThat(history(room.play("B bid 5"))).isEqualTo("B 5");
    }

    @Test
    void shouldKeepTheMaximumAndThePricesWhenTheListIsEdited() {
        BiddingRoom room = open(50_00);
        room.play("A max 40");

        room.clerk(SaleWord.lots(List.of(lot("1", 9_00, 3_00, 20_00, 60_00))));

        assertThat(history(room.play("B bid 6"))).isEqualTo("B 6, A 7 automatic");
        assertThat(room.play("B buy 60").why().code()).isEqualTo("no-buy-now");
    }

    @Test
    void shouldRestoreAWithdrawnLotWithItsMaximumAndItsNewReserve() {
        BiddingRoom room = open(50_00);
        room.play("A max 40");
        room.clerk(SaleWord.withdraw("1", ""));
        room.clerk(SaleWord.lots(List.of(lot("1", 5_00, 1_00, 30_00, 0))));

        room.clerk(SaleWord.restore("1"));

        assertThat(room.winning()).isEqualTo("A 30");
        assertThat(history(room.play("B bid 31"))).isEqualTo("B 31, A 32 automatic");
    }

    @Test
    void shouldLeaveTheMaximumOfAWithdrawnLotOutOfTheResult() {
        BiddingRoom room = open(0);
        room.play("A max 713.79; B bid 6");
        room.clerk(SaleWord.withdraw("1", ""));

        room.tick(END_MS);

        assertThat(room.state.resultJson()).contains("withdrawn").doesNotContain("71379");
    }

    @Test
    void shouldAcceptAPassedLotAtItsMaximumButOnlyAtThePriceThatWasShown() {
        BiddingRoom room = open(100_00);
        room.play("A max 90");
        assertThat(room.tick(END_MS).type()).isEqualTo("passed");

        assertThat(room.clerk(SaleWord.accept("1", 80_00)).why().code()).isEqualTo("accept-price-changed");
        assertThat(room.clerk(SaleWord.accept("1", 90_00)).standing().priceCents())
                .isEqualTo(90_00);
        assertThat(room.state.standing().priceCents()).as("the sale's total").isEqualTo(90_00);
    }

    @Test
    void shouldUndoAMaximumThatAClerkHasLowered() {
        BiddingRoom room = open(0);
        room.clerk(SaleWord.maximum("1", 60_00, 21));
        room.play("B bid 30");
        room.clerk(SaleWord.maximum("1", 40_00, 21));

        assertThat(room.play("undo").details().undone()).isEqualTo(new Undone(Undone.Kind.MAXIMUM, "", 21, 0));
        assertThat(room.lot().maximumCents()).isEqualTo(60_00);
        assertThat(room.play("undo").details().undone().describe(Money::format)).startsWith("the bid of 30.00 by B (");
    }
}
