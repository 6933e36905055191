package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gavel.desktop.model.preferences.EarlierPreferences;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.screens.sale.OlderBids;
import org.gavel.desktop.testing.FakeHistories;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionListener;
import org.junit.jupiter.api.Test;

/** Tests what an app knows that connects while an auction is running. */
class LateStartTest {
    private static final long END_MS = 600_000;

    private final Map<String, AuctionListener> listeners = new HashMap<>();
    private final BoardModel model =
            new BoardModel(Auctions.ME, "mika", (id, listener) -> listeners.put(id, ScriptedAuction.around(listener)));

    /** Returns a snapshot of an auction whose last entry was noa's bid of 60.00 at 0:38. */
    static AuctionEvent snapshot() {
        return Auctions.snapshot(
                "lamp-1",
                5,
                38_000,
                "{\"type\":\"snapshot\",\"state\":\"running\",\"priceCents\":6000,\"leader\":\"" + Auctions.NOA
                        + "\",\"leaderName\":\"noa\",\"minimumCents\":6500,\"bids\":5,\"endsAtMs\":" + END_MS + "}");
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
    }

    @Test
    void shouldRestoreOnlyThisBiddersBidsInThisAuction() {
        String stored = String.join(
                "\n",
                "damaged\tline",
                Auctions.ME + "/lamp-1/2\t3 20000 500 5500 \tdamaged\t5 21000 0 5600 ",
                Auctions.NOA + "/lamp-1/2\t4 30000 600 5800 ",
                Auctions.ME + "/lamp-1/77\t4 30000 600 5800 ");
        model.rememberIn(new OwnAuctions(EarlierPreferences.withBids(Preferences.defaults(), stored)));
        tick(1_000, Auctions.info("lamp-1", 2, "lamp", "finished", 6_000, "noa", 5, 0));

        FakeHistories cluster = new FakeHistories();
        OlderBids older = model.sale("lamp-1").olderBids();
        cluster.lines.addAll(List.of(older.bids().get(0), FakeHistories.bid(0, "noa", 6_000)));
        cluster.unrecorded = 3;
        HistoryPage page =
                older.addTo(cluster.page(HistoryQuery.of("lamp-1", "")).join());
        assertThat(page.lines()).extracting(HistoryLine::amountCents).containsExactly(5_500L, 5_600L, 6_000L);
        assertThat(page.lines().get(1).atMs()).isEmpty();
        assertThat(page.unrecorded()).isEqualTo(2);
    }

    @Test
    void shouldShowASalesStartPriceAndThenItsTotal() {
        AuctionInfo sale = Auctions.silentSale("evening-1", "running", END_MS);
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
