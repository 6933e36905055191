package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.control.Button;
import javafx.scene.control.ListView;
import org.gavel.desktop.model.preferences.EarlierPreferences;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.screens.bidform.Badge;
import org.gavel.desktop.screens.bidform.HistoryRow;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.junit.jupiter.api.Test;

class RestartTest extends AuctionsWindow {
    @Test
    void shouldKnowAfterARestartThatTheUserHasBid() {
        openOnLamp();
        house.listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 4, 2_000, Auctions.ME, "mika", 5_500));
        TestWindow.await("the bid is known", () -> message().equals("Min bid is 60.00"));
        Preferences saved = TestWindow.call(() -> window.window().preferences().get());
        window.close();

        FakeFeed later = FakeFeed.ringOf(6);
        FakeHouse laterHouse = new FakeHouse();
        later.house(laterHouse);
        later.market(
                Auctions.market(later.nowMs(), Auctions.info("lamp-1", "lamp", "running", 6_000, "noa", 5, 50_000)));
        window = TestWindow.open(later, saved, false);
        TestWindow.run(() -> window.window().open(ScreenId.AUCTIONS));
        TestWindow.await("the auction is followed", () -> laterHouse.listeners.containsKey("lamp-1"));
        laterHouse.listeners.get("lamp-1").onEvent(LateStartTest.snapshot());
        TestWindow.await("the snapshot is shown", () -> message().equals("Min bid is 65.00"));

        assertThat(TestWindow.call(() -> cards().items().get(0).badge())).isEqualTo(Badge.OUTBID);
        assertThat(isThere(Ids.Auctions.END)).isTrue();
        assertThat(window.find(Ids.Auctions.END, Button.class).getStyleClass()).contains("link");
    }

    @Test
    void shouldShowAndKeepOlderBidsAndOfferTheEndToWhoeverStartedTheAuction() {
        String older = Auctions.ME + "/lamp-1/2\t3 20000 500 5500 ";
        feed.house(house);
        feed.market(
                Auctions.market(feed.nowMs(), Auctions.info("lamp-1", 2, "lamp", "running", 6_000, "noa", 5, 50_000)));
        window = TestWindow.open(
                feed,
                EarlierPreferences.withBids(TestWindow.preferences(), older).withAuctions("lamp-1/2\tstarted"),
                false);
        TestWindow.run(() -> window.window().open(ScreenId.AUCTIONS));

        ListView<?> history = window.find(Ids.Auctions.LADDER, ListView.class);
        TestWindow.await("the older bid", () -> history.getItems().size() == 1);
        assertThat((HistoryRow) TestWindow.call(() -> history.getItems().get(0)))
                .extracting(HistoryRow::bidder, HistoryRow::amount, HistoryRow::highest)
                .containsExactly(HistoryRow.YOU, "55.00", false);
        assertThat(isThere(Ids.Auctions.END)).isTrue();
        assertThat(window.find(Ids.Auctions.END, Button.class).getStyleClass()).doesNotContain("link");
        assertThat(TestWindow.call(() -> window.window().preferences().get().bids()))
                .isEqualTo(older);
    }
}
