package org.gavel.protocol.auction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.BiddingRoom.END_MS;
import static org.gavel.protocol.auction.BiddingRoom.history;
import static org.gavel.protocol.auction.BiddingRoom.lot;

import java.util.List;
import org.gavel.protocol.auction.BiddingRoom.Form;
import org.gavel.protocol.auction.sale.LotValidation;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests buy now for lots and single items that start at 5 and can be bought for 80. */
class BuyNowTest {
    private static BiddingRoom open(Form form, long reserveCents) {
        return BiddingRoom.open(form, 5_00, 1_00, reserveCents, 80_00);
    }

    @ParameterizedTest
    @EnumSource(Form.class)
    void shouldSellToTheFirstBuyerInTheLogEvenDuringTheSoftClose(Form form) {
        BiddingRoom room = open(form, 0);
        room.timeMs = END_MS - 1_000;

        Outcome first = room.play("A buy 80");
        room.send(Uid.NOBODY, AuctionCommand.goOn());

        assertThat(history(first)).isEqualTo("A 80");
        assertThat(first.details().buyNow()).isTrue();
        assertThat(List.of(room.play("B buy 80"), room.play("B bid 90"), room.play("A max 90")))
                .extracting(outcome -> outcome.why().code())
                .containsOnly(form == Form.ITEM ? "bought" : "lot-over");
        assertThat(room.state.dueAtMs()).isLessThanOrEqualTo(room.timeMs);
        Outcome end = room.tick(room.timeMs);
        assertThat(end.type()).isEqualTo("closed");
        assertThat(end.standing().priceCents()).isEqualTo(80_00);
        assertThat(form == Form.ITEM ? end.sold() : room.lot().phase() == LotPhase.SOLD)
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            0  | A bid 5; B buy 80           | buy-now-over
            0  | A max 5; A buy 80           | buy-now-over
            0  | A bid 4; B buy 80           |
            50 | A bid 49.99; B buy 80       |
            50 | A max 40; A buy 80          |
            50 | A max 40; B max 45; C buy 80 |
            50 | A bid 50; B buy 80          | buy-now-over
            50 | A max 50; B buy 80          | buy-now-over
            0  | A buy 79.99                 | buy-now-differs
            0  | A buy 81                    | buy-now-differs
            """)
    void shouldOfferThePriceUntilTheFirstBidOrTheReserve(long reserve, String script, String code) {
        for (Form form : Form.values()) {
            Outcome outcome = open(form, reserve * 100).play(script);

            assertThat(outcome.why().code()).as(form.name()).isEqualTo(code == null ? "" : code);
            assertThat(outcome.placedBids())
                    .as("no maximum answers a buy-now")
                    .extracting(PlacedBid::amountCents)
                    .isEqualTo(code == null ? List.of(80_00L) : List.of());
        }
    }

    @Test
    void shouldLetNoClerkReopenABoughtLotExceptByOfferingItAgain() {
        BiddingRoom room =
                BiddingRoom.sale(SaleWay.SILENT, Steps.USUAL, lot("1", 5_00, 0, 0, 80_00), lot("2", 5_00, 0, 0, 0));
        room.timeMs = 7;
        room.clerk(SaleWord.buyNow("1", 80_00, 47));
        LotState bought = room.lot();

        List.of(SaleWord.pause(), SaleWord.resume(), SaleWord.moveEnd("", 60_000), SaleWord.undo("1", ""))
                .forEach(room::clerk);

        assertThat(room.lot()).isEqualTo(bought);
        assertThat(bought.standing().endsAtMs()).isEqualTo(7);
        room.clerk(SaleWord.reoffer("1", ""));
        assertThat(room.state.standing().priceCents()).isZero();
        assertThat(room.play("B buy 80").accepted()).isTrue();
    }

    @Test
    void shouldOpenTheNextLotOfATimedSaleAtOnce() {
        BiddingRoom room =
                BiddingRoom.sale(SaleWay.TIMED, Steps.USUAL, lot("1", 5_00, 0, 0, 80_00), lot("2", 5_00, 0, 0, 9_00));

        assertThat(room.clerk(SaleWord.buyNow("2", 9_00, 47)).why().code()).isEqualTo("lot-not-open-yet");
        room.play("A buy 80");

        assertThat(room.tick(1).lot()).isEqualTo("2");
    }

    @Test
    void shouldOfferThePriceAgainWhenTheOnlyBidIsUndone() {
        assertThat(open(Form.SILENT, 0).play("A bid 5; undo; B buy 80").accepted())
                .isTrue();
    }

    @Test
    void shouldNotSellAtAPriceThatTheBuyerHasNotSeen() {
        BiddingRoom room = open(Form.SILENT, 0);
        room.clerk(SaleWord.lots(List.of(lot("1", 5_00, 1_00, 0, 95_00))));

        assertThat(room.play("A buy 80").reason()).startsWith("the buy-now price is 95.00, not 80.00");
    }

    @Test
    void shouldRequireAPriceOfAtLeastTheStartPriceAndTheReserve() {
        Item item = Item.of("lamp", "Lamp", null, 5_00, 1_00, 9_00L);

        assertThat(item.withBuyNow(9_00L).complaint()).isEmpty();
        assertThat(item.withBuyNow(8_99L).complaint().orElseThrow()).contains("8.99 is below the reserve of 9.00");
        assertThat(LotValidation.complaint(lot("7", 5_00, 0, 0, 5_00))).isEmpty();
        assertThat(LotValidation.complaint(lot("7", 5_00, 0, 0, 4_99)).orElseThrow())
                .startsWith("lot 7: the buy-now price of 4.99 is below the start price of 5.00");
    }

    @Test
    void shouldDropThePriceWhenAStartRaisesTheOtherPricesAboveIt() {
        Item item = Item.of("lamp", "Lamp", null, 5_00, 1_00, null).withBuyNow(80_00L);

        assertThat(item.withPrices(80_00L, null).buyNowCents()).isEqualTo(80_00);
        assertThat(item.withPrices(null, 80_01L).buyNowCents()).isNull();
    }
}
