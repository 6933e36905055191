package org.gavel.protocol.auction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.gavel.protocol.auction.Pricing.Bidding;
import org.gavel.protocol.auction.sale.SaleRecord;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.view.LotInfoCache;
import org.gavel.protocol.client.view.SaleResults;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.testing.Attendance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests lots that many can buy. The room also applies each command to a replica that was restored from a snapshot. */
class FixedPriceTest {
    private static SaleLot tickets(long cents, int quantity) {
        return SaleLot.atFixedPrice("1", LotTexts.of("Ticket", null), cents, quantity)
                .withValue(8_00);
    }

    private static BiddingRoom room(SaleWay way, int quantity) {
        return BiddingRoom.sale(way, Steps.USUAL, tickets(10_00, quantity), BiddingRoom.lot("2", 1_00, 0, 0, 9_00));
    }

    private static Outcome buy(BiddingRoom room, String who, int count) {
        return room.send(
                BiddingRoom.uid(who),
                SaleWord.buyNow("1", 10_00, 0).times(count).toBytes());
    }

    private static SaleResult result(AuctionSnapshot snapshot) {
        return SaleResults.of(SaleInfo.of(snapshot, 0, 0, BiddingRoom.CLERK, Operators.NONE, new LotInfoCache()));
    }

    private static List<String> billed(AuctionSnapshot snapshot) {
        return result(snapshot).lots().stream()
                .filter(lot -> lot.state() == SaleResult.State.SOLD)
                .map(lot -> lot.lot() + " " + lot.winner().bidder().name() + " "
                        + lot.winner().priceCents())
                .toList();
    }

    @ParameterizedTest
    @EnumSource(SaleWay.class)
    void shouldSellToManyButNeverMoreThanTheQuantity(SaleWay way) {
        BiddingRoom room = room(way, 3);
        Outcome first = buy(room, "A", 2);
        assertThat(first.kind()).isEqualTo(EntryKind.BUY_NOW);
        assertThat(first.details().count()).isEqualTo(2);
        assertThat(buy(room, "B", 2).reason()).isEqualTo("lot 1 has only 1 left; nothing was bought");
        assertThat(buy(room, "B", 1).accepted()).isTrue();
        assertThat(buy(room, "C", 1).reason()).isEqualTo("lot 1 is sold out");

        assertThat(room.lot().phase()).isEqualTo(LotPhase.OPEN);
        assertThat(billed(room.state.snapshot())).containsExactly("1/1 A 1000", "1/2 A 1000", "1/3 B 1000");
        assertThat(result(room.state.snapshot()).lots().get(0))
                .matches(lot -> lot.fixedPrice() && lot.valueCents() == 8_00);
        assertThat(room.state.standing().priceCents()).isEqualTo(30_00);
    }

    @Test
    void shouldNameTheLotWhosePricesAreOfBothKinds() {
        byte[] json = JsonFields.bytes(Json.object("lot", "7", "title", "Dinner", "quantity", 4));

        assertThatThrownBy(() -> SaleLot.fromJson(JsonFields.parse(json, "the lot")))
                .hasMessage("lot 7: a quantity needs a fixed price");
        assertThatThrownBy(() -> new SaleLot(
                        "7", LotTexts.of("Dinner", null), Pricing.of("7", new Bidding(5_00, 0, 0, 0), 10_00, 0), 0))
                .hasMessageStartingWith("lot 7: a lot with a fixed price has no start price");
    }

    @Test
    void shouldRejectBidsOtherPricesAndAbsurdCounts() {
        BiddingRoom room = room(SaleWay.SILENT, 0);
        assertThat(room.play("A bid 20").reason()).isEqualTo("lot 1 takes no bids; buy it at its fixed price of 10.00");
        assertThat(room.play("A max 20").why().code()).isEqualTo("fixed-price-only");
        assertThat(room.play("A buy 9").reason()).startsWith("the price is 10.00 each, not 9.00");
        for (int count : List.of(0, -1, Purchases.PER_ORDER_MAX + 1, Integer.MAX_VALUE)) {
            assertThat(buy(room, "A", count).why().code()).isEqualTo("invalid-count");
        }
        assertThat(room.clerk(SaleWord.buyNow("2", 9_00, 5).times(2)).why().code())
                .isEqualTo("only-one");
    }

    @Test
    void shouldLimitThePurchasesOfASale() {
        BiddingRoom room = room(SaleWay.SILENT, 0);
        for (int sold = 0; sold < Purchases.PER_SALE_MAX; sold += Purchases.PER_ORDER_MAX) {
            assertThat(buy(room, "A", Purchases.PER_ORDER_MAX).accepted()).isTrue();
        }
        assertThat(buy(room, "B", 1).why().code()).isEqualTo("too-many-purchases");
    }

    @Test
    void shouldUndoAPurchaseAndNeverUseItsNumberAgain() {
        BiddingRoom room = room(SaleWay.SILENT, 3);
        room.play("A buy 10; B buy 10; C buy 10");
        Undone undone = room.play("undo").details().undone();
        assertThat(undone.describe(Money::format)).isEqualTo("the purchase by C (503)");
        assertThat(undone.amountCents()).isEqualTo(10_00);
        assertThat(room.clerk(SaleWord.undoPurchase("1", 501)).accepted()).isTrue();
        assertThat(room.clerk(SaleWord.undoPurchase("1", 501)).why().code()).isEqualTo("no-purchase-to-undo");
        room.play("A buy 10");

        assertThat(billed(room.state.snapshot())).containsExactly("1/2 B 1000", "1/4 A 1000");
        assertThat(room.state.standing().priceCents()).isEqualTo(20_00);
    }

    @Test
    void shouldKeepPurchasesWhateverTheClerkDoesToTheLot() {
        BiddingRoom room = room(SaleWay.LIVE, 0);
        room.play("A buy 10");
        assertThat(room.clerk(SaleWord.passed("1")).reason()).contains("has sold 1; enter 'sold'");
        for (SaleWord step : List.of(
                SaleWord.withdraw("1", ""),
                SaleWord.restore("1"),
                SaleWord.next("1"),
                SaleWord.sold("1"),
                SaleWord.undo("1", ""),
                SaleWord.sold("1"),
                SaleWord.reoffer("1", ""),
                SaleWord.next("1"),
                SaleWord.sold("1"))) {
            assertThat(room.clerk(step).accepted()).isTrue();
            assertThat(billed(room.state.snapshot())).containsExactly("1/1 A 1000");
            assertThat(room.state.standing().priceCents()).isEqualTo(10_00);
        }
        room.clerk(SaleWord.undoPurchase("1", 501));
        assertThat(room.lot().phase()).isEqualTo(LotPhase.PASSED);
    }

    @Test
    void shouldKeepPurchasesInTheRecordOfAFinishedSale() throws MalformedException {
        BiddingRoom room = room(SaleWay.SILENT, 0);
        room.play("A buy 10");
        room.send(BiddingRoom.uid("A"), Attendance.leave());
        while (!room.state.phase().isOver()) {
            room.tick(BiddingRoom.END_MS);
        }
        byte[] record = SaleRecord.of(room.state.resultJson()).getBytes(StandardCharsets.UTF_8);

        assertThat(room.lot().phase()).isEqualTo(LotPhase.SOLD);
        assertThat(result(AuctionSnapshot.fromBytes(record)).lots())
                .isEqualTo(result(room.state.snapshot()).lots());
        assertThat(billed(AuctionSnapshot.fromBytes(record))).containsExactly("1/1 A 1000");
    }

    @Test
    void shouldTakeANewPriceAndQuantityButNotBelowTheNumberSold() {
        BiddingRoom room = room(SaleWay.SILENT, 2);
        buy(room, "A", 2);
        assertThat(room.clerk(SaleWord.lots(List.of(tickets(10_00, 1)))).why().code())
                .isEqualTo("quantity-below-sold");
        assertThat(room.clerk(SaleWord.lots(List.of(BiddingRoom.lot("1", 5_00, 0, 0, 0))))
                        .accepted())
                .isFalse();
        room.clerk(SaleWord.lots(List.of(tickets(7_00, 3))));
        room.play("B buy 7");

        assertThat(billed(room.state.snapshot())).containsExactly("1/1 A 1000", "1/2 A 1000", "1/3 B 700");
    }

    @Test
    void shouldApplyARelayedPurchaseOfSeveralOnce() {
        BiddingRoom room = room(SaleWay.SILENT, 0);
        Uid guest = new Uid(0x77);
        RelayedBid three = new RelayedBid(guest, "Gil", 600, 1, BidKind.BUY_NOW, "1", 10_00, 3);
        room.send(BiddingRoom.CLERK, three.toBytes());

        assertThat(room.send(BiddingRoom.CLERK, three.toBytes()).why().code()).isEqualTo("bid-repeated");
        RelayedBid one = new RelayedBid(guest, "Gil", 600, 1, BidKind.BUY_NOW, "1", 10_00, 1);
        assertThat(room.send(BiddingRoom.CLERK, one.toBytes()).why().code()).isEqualTo("key-reused");
        assertThat(room.lot().purchases().sold()).isEqualTo(3);
    }
}
