package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gavel.desktop.screens.bidform.BidOrigin;
import org.gavel.desktop.screens.sale.BidLine;
import org.gavel.desktop.screens.sale.PriceStep;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.junit.jupiter.api.Test;

/** Tests what an app knows that connects while an auction is running. */
class LateStartTest {
    private static final long END_MS = 600_000;

    private final Map<String, AuctionListener> listeners = new HashMap<>();
    private final BoardModel model =
            new BoardModel(Auctions.ME, "mika", (id, listener) -> listeners.put(id, ScriptedAuction.around(listener)));

    /** Returns a snapshot of an auction whose last entry was noa's bid of 60.00 at 0:38. */
    static AuctionEvent snapshot() {
        return Auctions.event(
                "lamp-1",
                5,
                38_000,
                "{\"type\":\"snapshot\",\"state\":\"running\",\"priceCents\":6000,\"leader\":\"" + Auctions.NOA
                        + "\",\"leaderName\":\"noa\",\"minimumCents\":6500,\"bids\":5,\"endsAtMs\":" + END_MS + "}");
    }

    private static BidLine ownBid(long seq, long timeMs, long heardMs, long cents) {
        return new BidLine(seq, timeMs, heardMs, "", "mika", true, cents, true, Reason.NONE, "", BidOrigin.DIRECT);
    }

    private void tick(long nowMs, AuctionInfo info) {
        model.tick(Auctions.view(nowMs, Auctions.market(1_000, info)));
    }

    @Test
    void shouldNotTakeTheTimeOfASnapshotForThePresent() {
        AuctionInfo at132 = Auctions.info("lamp-1", "lamp", "running", 6_000, "noa", 5, END_MS - 132_000);
        tick(1_000, at132);
        listeners.get("lamp-1").onEvent(snapshot());
        tick(2_000, at132);
        assertThat(model.rows().get(0).leftMs()).isEqualTo(END_MS - 133_000);

        AuctionEvent bid = Auctions.bid("lamp-1", 6, 133_400, Auctions.ME, "mika", 6_500);
        model.sale("lamp-1").answered(new BidResult(6, bid.outcome()), 2_000);
        assertThat(model.sale("lamp-1").log().steps()).endsWith(new PriceStep(133_000, 6_500));

        listeners.get("lamp-1").onEvent(bid);
        tick(2_050, at132);
        assertThat(model.sale("lamp-1").log().steps())
                .containsExactly(new PriceStep(38_000, 6_000), new PriceStep(133_400, 6_500));
    }

    @Test
    void shouldRestoreOnlyThisBiddersBidsInThisAuction() {
        BidLine own = ownBid(3, 20_000, 500, 5_500);
        List<BidLine> other = List.of(ownBid(4, 30_000, 600, 5_800));
        String stored = StoredBids.with("damaged\tline", StoredBids.key(Auctions.ME, "lamp-1", 2), List.of(own));
        stored = StoredBids.with(stored, StoredBids.key(Auctions.NOA, "lamp-1", 2), other);
        stored = StoredBids.with(stored, StoredBids.key(Auctions.ME, "lamp-1", 77), other);

        model.syncOwnBids(stored);
        tick(1_000, Auctions.info("lamp-1", 2, "lamp", "finished", 6_000, "noa", 5, 0));

        assertThat(model.sale("lamp-1").log().ownBids()).containsExactly(own);
        assertThat(model.syncOwnBids(stored)).isEqualTo(stored);
    }

    @Test
    void shouldShowASalesStartPriceAndThenItsTotal() {
        AuctionInfo sale = Auctions.info("evening-1", "evening", "running", 0, null, 0, END_MS)
                .withWay("silent");
        tick(1_000, sale);
        assertThat(model.rows().get(0).price()).isEqualTo("–");

        SampleSale lots =
                SampleSale.waiting("silent", 3, SampleSale.NOA).open(1).open(2);
        listeners.get("evening-1").onSale(lots.info());
        tick(1_050, sale);
        assertThat(model.rows().get(0).price()).isEqualTo("from 10.00");

        lots.bid(1, SampleSale.NOA, 2_000).bid(2, SampleSale.ME, 150_000);
        listeners.get("evening-1").onSale(lots.info());
        tick(1_100, sale);
        assertThat(model.rows().get(0).price()).isEqualTo("1,520.00 total");
    }
}
