package org.gavel.protocol.auction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.BiddingRoom.END_MS;
import static org.gavel.protocol.auction.BiddingRoom.SOFT_CLOSE_MS;
import static org.gavel.protocol.auction.BiddingRoom.history;

import java.util.Arrays;
import java.util.List;
import org.gavel.protocol.auction.BiddingRoom.Form;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.money.Money;
import org.gavel.testing.Attendance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the rules for maximum bids that lots and single items share. */
class MaximumBidsTest {
    private static BiddingRoom open(Form form, long reserveCents) {
        return BiddingRoom.open(form, 5_00, 1_00, reserveCents, 0);
    }

    /** The figures come from the published rules of fishauctions, ShopGoodwill, eBay and Trade Me. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            5  | 0  | A max 10; B max 6           | A 5; A 7        | true
            5  | 0  | A max 5; B max 7; C max 7   | A 5; B 6; B 7   | true
            10 | 0  | A max 11; B max 11.02       | A 10; B 11.02   | true
            15 | 50 | A max 75                    | A 50            | true
            15 | 50 | A max 40                    | A 15            | false
            5  | 0  | A max 10; B max 10; A max 15 | A 5; A 10; A 10 | true
            """)
    void shouldFollowTheWorkedExamples(long start, long reserve, String script, String winning, boolean sold) {
        for (Form form : Form.values()) {
            BiddingRoom room = BiddingRoom.open(form, start * 100, 1_00, reserve * 100, 0);

            List<String> seen = Arrays.stream(script.split("; "))
                    .map(command -> {
                        assertThat(room.play(command).accepted()).as(command).isTrue();
                        return room.winning();
                    })
                    .toList();
            Outcome end = room.tick(END_MS);

            assertThat(String.join("; ", seen)).as(form.name()).isEqualTo(winning);
            assertThat(end.sold() || end.type().equals("sold")).as(form.name()).isEqualTo(sold);
            assertThat(winning).endsWith(room.winning());
        }
    }

    /** The start price is 5 and the increment is 1. The history is that of the last command. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            0  | A max 10; B bid 6               | B 6, A 7 automatic      | 10
            0  | A max 10; B bid 9.50            | B 9.50, A 10 automatic  | 10
            0  | A max 10; B bid 10              | B 10, A 10 automatic    | 10
            0  | A max 10; B bid 10.01           | A 10 automatic, B 10.01 | 0
            0  | A max 10; B bid 30              | A 10 automatic, B 30    | 0
            0  | A max 10; B max 30              | A 10 automatic, B 11    | 30
            0  | A bid 8; B max 30               | B 9                     | 30
            0  | A max 10; A bid 7               | A 7                     | 10
            0  | A max 10; A bid 12              | A 12                    | 0
            0  | A bid 8; A max 20; B bid 9      | B 9, A 10 automatic     | 20
            0  | A max 30; A max 5; B bid 6      | B 6                     | 0
            0  | A max 30; A max 8; B max 20     | A 8 automatic, B 9      | 20
            0  | A max 10; B max 30; A max 25    | A 25, B 26 automatic    | 30
            50 | A max 50                        | A 50                    | 50
            50 | A max 40; A max 49.99           |                         | 49.99
            50 | A max 40; A max 75              | A 50                    | 75
            50 | A max 40; B max 20              | B 20, A 21 automatic    | 40
            50 | A max 40; B max 75              | A 40 automatic, B 50    | 75
            50 | A max 49.50; B max 75           | A 49.50 automatic, B 50.50 | 75
            50 | A max 75; A max 90              |                         | 90
            3  | A max 10                        | A 5                     | 10
            """)
    void shouldPlaceTheseBids(long reserve, String script, String history, String maximum) {
        for (Form form : Form.values()) {
            BiddingRoom room = open(form, reserve * 100);
            int last = script.lastIndexOf("; ");
            long bidsBefore = last < 0
                    ? 0
                    : room.play(script.substring(0, last)).standing().bids();

            Outcome outcome = room.play(script.substring(last < 0 ? 0 : last + 2));

            assertThat(outcome.accepted()).isTrue();
            assertThat(history(outcome)).as(form.name()).isEqualTo(history == null ? "" : history);
            assertThat(room.maximumOf(room.standing().leaderName())).isEqualTo(Money.parse(maximum));
            assertThat(room.standing().minimumCents()).isEqualTo(room.standing().priceCents() + 1_00);
            assertThat(room.state.standing().bids())
                    .isEqualTo(bidsBefore + outcome.placedBids().size());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            B max 7.99 | maximum-too-low     | at least 8.00
            B max 0    | maximum-too-low     | at least 8.00
            A max 6.99 | maximum-below-price | current price of 7.00
            """)
    void shouldRejectAMaximumThatIsTooLow(String command, String code, String remedy) {
        for (Form form : Form.values()) {
            BiddingRoom room = open(form, 0);
            room.play("A max 10; B bid 6");
            AuctionSnapshot before = room.state.snapshot();

            Outcome outcome = room.play(command);

            assertThat(outcome.why().code()).isEqualTo(code);
            assertThat(outcome.reason()).endsWith(remedy);
            assertThat(room.state.snapshot()).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @EnumSource(Form.class)
    void shouldExtendTheEndOnlyWhenABidIsPlaced(Form form) {
        BiddingRoom room = open(form, 50_00);
        room.play("A max 10");
        room.timeMs = END_MS - 1;

        room.play("A max 40; A max 30; B max 5");
        assertThat(room.standing().endsAtMs()).isEqualTo(END_MS);

        room.play("B max 6");
        assertThat(room.standing().endsAtMs()).isEqualTo(room.timeMs + SOFT_CLOSE_MS);

        room.timeMs += 5_000;
        room.play("A max 50");
        assertThat(room.standing().endsAtMs()).isEqualTo(room.timeMs + SOFT_CLOSE_MS);

        room.timeMs += SOFT_CLOSE_MS;
        assertThat(room.play("A max 60").accepted()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(Form.class)
    void shouldNameNoStandingOrRejectedMaximumInAnOutcomeOrResult(Form form) {
        BiddingRoom room = open(form, 0);
        room.play("B max 4.37; A max 713.79; B bid 100; A max 88.37; A max 913.79; B max 93.37; C max 200");
        room.send(BiddingRoom.uid("B"), SaleWord.maximum("1", 13_37, 7).toBytes());
        room.tick(END_MS);
        room.tick(END_MS);
        room.play("B max 1313.79");

        assertThat(room.winning()).isEqualTo("A 201");
        // A sale stores its winner's maximum for paper bids. SecretMaximumTest checks that no client shows it.
        String stored = (room.state.resultJson() + room.state.snapshot().toJson())
                .replace("\"claims\":[{\"lot\":\"1\",\"maximumCents\":91379}]", "");
        assertThat(room.outcomes + stored).doesNotContain("437", "1379", "8837", "9337", "1337", "maximumCents");
    }

    @ParameterizedTest
    @EnumSource(Form.class)
    void shouldTellAMaximumOnlyToItsOwner(Form form) {
        BiddingRoom room = open(form, 0);
        room.play("A max 10; B max 30");

        assertThat(List.of(room.maximumOf("A"), room.maximumOf("B"))).containsExactly(0L, 30_00L);
    }

    @ParameterizedTest
    @EnumSource(Form.class)
    void shouldNotOverflowAtTheLargestAmount(Form form) {
        BiddingRoom room = BiddingRoom.open(form, 0, Money.AMOUNT_CENTS_MAX / 2, 0, 0);
        String largest = Money.format(Money.AMOUNT_CENTS_MAX);

        assertThat(room.play("A max " + largest).standing().priceCents()).isEqualTo(1);
        assertThat(room.play("B max " + largest).standing().priceCents()).isEqualTo(Money.AMOUNT_CENTS_MAX);
        assertThat(room.standing().leaderName()).isEqualTo("A");
        byte[] tooLarge = SaleWord.maximum("1", Money.AMOUNT_CENTS_MAX + 1, 0).toBytes();
        assertThat(room.send(BiddingRoom.uid("A"), tooLarge).why().code()).isEqualTo("amount-too-large");
    }

    @Test
    void shouldKeepBiddingForABidderWhoHasLeft() {
        BiddingRoom room = open(Form.ITEM, 0);
        room.play("A max 10");
        room.send(BiddingRoom.uid("A"), Attendance.leave());

        assertThat(history(room.play("B bid 6"))).isEqualTo("B 6, A 7 automatic");
        assertThat(history(room.play("B bid 11"))).isEqualTo("A 10 automatic, B 11");
    }

    @Test
    void shouldSayInTheCloseThatALaterBidEqualledThePrice() {
        BiddingRoom tied = open(Form.ITEM, 0);
        tied.play("A max 10; B bid 10; A max 15");
        BiddingRoom outbid = open(Form.ITEM, 0);
        outbid.play("A max 10; B bid 10; C bid 11");

        assertThat(tied.tick(END_MS).details().tied()).isTrue();
        assertThat(outbid.tick(END_MS).details().tied()).isFalse();
    }

    @Test
    void shouldRefuseTheSellersMaximum() {
        assertThat(open(Form.ITEM, 0).clerk(SaleWord.maximum("", 9_00, 0)).why().code())
                .isEqualTo("own-item");
    }
}
