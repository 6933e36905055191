package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.desktop.screens.sale.SaleNotification;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionListener;
import org.junit.jupiter.api.Test;

/** Tests how the board shows auctions that have ended. */
class EndedAuctionsTest {
    private final Map<String, AuctionListener> listeners = new LinkedHashMap<>();
    private final BoardModel model =
            new BoardModel(Auctions.ME, "mika", (id, listener) -> listeners.put(id, ScriptedAuction.around(listener)));

    private AuctionRow row() {
        return model.rows().get(0);
    }

    private void tick(long nowMs) {
        model.tick(Auctions.view(
                nowMs, Auctions.market(1_000, Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000))));
    }

    @Test
    void shouldShowSoldUnsoldAndCancelledResults() {
        assertThat(ended("{\"type\":\"closed\",\"result\":\"accepted\",\"sold\":true,\"winner\":\"" + Auctions.ME
                        + "\",\"winnerName\":\"mika\",\"priceCents\":5000}"))
                .isEqualTo("won, sold to you for 50.00");
        assertThat(
                        ended(
                                "{\"type\":\"closed\",\"result\":\"accepted\",\"sold\":false,\"reason\":\"the reserve of 80.00 was not reached\",\"priceCents\":5000}"))
                .isEqualTo("not sold, not sold: reserve not met");
        assertThat(
                        ended(
                                "{\"type\":\"cancelled\",\"result\":\"accepted\",\"sold\":false,\"reason\":\"copies were lost\",\"priceCents\":5000}"))
                .isEqualTo("cancelled, cancelled: copies were lost");
    }

    /** Lets the user bid, delivers the outcome, and returns the row's status and result, such as "won, sold to you". */
    private String ended(String outcome) {
        BoardModel fresh = new BoardModel(
                Auctions.ME, "mika", (id, listener) -> listeners.put(id, ScriptedAuction.around(listener)));
        Market market = Auctions.market(1_000, Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000));
        fresh.tick(Auctions.view(1_000, market));
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 3, 1_000, Auctions.ME, "mika", 5_000));
        fresh.tick(Auctions.view(2_000, market));
        listeners.get("lamp-1").onEvent(Auctions.event("lamp-1", 4, 60_000, outcome));
        fresh.tick(Auctions.view(3_000, market));
        return fresh.rows().get(0).mine().label() + ", " + fresh.rows().get(0).result();
    }

    /** The auctioneer crashed just after the close, and the client is still looking for the new one. */
    @Test
    void shouldShowAWinWhenTheManagerReportsTheEndFirst() {
        tick(1_000);
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 1, 1_000, Auctions.ME, "mika", 5_000));
        tick(2_000);
        AuctionInfo finished = Auctions.info("lamp-1", "lamp", "finished", 5_000, "mika", 1, 0);
        model.tick(Auctions.view(60_000, Auctions.market(60_000, finished)));
        assertThat(row().mine()).isEqualTo(Mine.WON);
        assertThat(row().result()).isEqualTo("sold to you for 50.00");
        listeners.get("lamp-1").onEvent(Auctions.closed("lamp-1", 5, Auctions.ME, "mika", 5_000));
        model.tick(Auctions.view(61_000, Auctions.market(61_000, finished)));
        assertThat(model.notifications())
                .extracting(SaleNotification::title)
                .as("notified once")
                .containsExactly("You won Banker's lamp");
    }

    /** The last bid was accepted, but neither its event nor the closing event has arrived. */
    @Test
    void shouldNotShowALossBeforeTheLastBidsArrive() {
        tick(1_000);
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 1, 1_000, Auctions.ME, "mika", 5_000));
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 2, 2_000, Auctions.NOA, "noa", 6_000));
        tick(2_000);
        model.notifications();
        AuctionInfo finished = Auctions.info("lamp-1", "lamp", "finished", 7_000, "mika", 3, 0);
        model.tick(Auctions.view(60_000, Auctions.market(60_000, finished)));
        assertThat(row().mine()).isNotIn(Mine.LOST, Mine.WON);
        listeners.get("lamp-1").onEvent(Auctions.closed("lamp-1", 5, Auctions.ME, "mika", 7_000));
        model.tick(Auctions.view(61_000, Auctions.market(61_000, finished)));
        assertThat(model.notifications()).extracting(SaleNotification::title).containsExactly("You won Banker's lamp");
    }

    @Test
    void shouldRemoveALapsedAuctionAndNotifyItsStarter() {
        model.startAsked("lamp");
        model.tick(Auctions.view(
                1_000, Auctions.market(1_000, Auctions.info("lamp-1", "lamp", "electing", 0, null, 0, 0))));
        assertThat(model.rows()).hasSize(1);
        AuctionInfo lapsed = Auctions.info("lamp-1", "lamp", "lapsed", 0, null, 0, 0);
        model.tick(Auctions.view(
                2_000, Auctions.market(2_000, lapsed, Auctions.info("vase-2", "vase", "lapsed", 0, null, 0, 0))));
        model.tick(Auctions.view(3_000, Auctions.market(3_000, lapsed)));
        assertThat(model.rows()).isEmpty();
        assertThat(model.notifications())
                .as("notified once, and only for the user's own auction")
                .extracting(SaleNotification::title)
                .containsExactly("Your auction of Banker's lamp did not start");
    }

    @Test
    void shouldKeepEndedAuctionsAndFindWinsFromBeforeTheAppStarted() {
        AuctionInfo won = Auctions.info("lamp-1", "lamp", "finished", 7_000, "Mika", 3, 0);
        model.tick(Auctions.view(
                1_000, Auctions.market(1_000, won, Auctions.info("vase-2", "vase", "finished", 9_000, "noa", 3, 0))));
        assertThat(listeners)
                .as("only auctions that the user may have won are followed")
                .containsOnlyKeys("lamp-1");
        listeners.get("lamp-1").onEvent(Auctions.closed("lamp-1", 0, Auctions.ME, "mika", 7_000));
        listeners.get("lamp-1").onEnd(null);
        model.tick(Auctions.view(2_000, Auctions.market(2_000, won)));
        assertThat(model.rows()).extracting(AuctionRow::mine).containsExactly(Mine.WON, Mine.NOTHING);
        assertThat(model.summary()).isEqualTo("You won 1 for 70.00 · 0 running, 2 ended");
        assertThat(model.notifications())
                .as("an old result causes no notification")
                .isEmpty();
    }

    /** The client was disconnected from just after its only bid until the auction had ended. */
    @Test
    void shouldNotifyAWinnerWhoseBidAppearsOnlyInTheResult() {
        tick(1_000);
        listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 1, 1_000, Auctions.NOA, "noa", 5_000));
        tick(2_000);
        listeners.get("lamp-1").onEvent(Auctions.closed("lamp-1", 5, Auctions.ME, "mika", 6_000));
        tick(3_000);
        assertThat(row().mine()).isEqualTo(Mine.WON);
        assertThat(model.notifications()).extracting(SaleNotification::title).containsExactly("You won Banker's lamp");
    }
}
