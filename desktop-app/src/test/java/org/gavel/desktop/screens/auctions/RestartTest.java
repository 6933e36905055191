package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.scene.control.ListView;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.screens.bidform.Badge;
import org.gavel.desktop.screens.bidform.BidOrigin;
import org.gavel.desktop.screens.bidform.HistoryRow;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.junit.jupiter.api.Test;

class RestartTest extends AuctionsWindow {
    @Test
    void shouldShowTheUsersEarlierBidsAfterARestart() {
        openOnLamp();
        house.listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 4, 2_000, Auctions.ME, "mika", 5_500));
        TestWindow.await("the bid is known", () -> message().equals("Min bid is €60"));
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
        TestWindow.await("the snapshot is shown", () -> message().equals("Min bid is €65"));

        ListView<?> history = window.find(Ids.Auctions.LADDER, ListView.class);
        assertThat(TestWindow.call(() -> List.<Object>copyOf(history.getItems())))
                .containsExactly(new HistoryRow(4, 2_000, HistoryRow.YOU, "€55", false, "", BidOrigin.DIRECT));
        assertThat(TestWindow.call(() -> cards().items().get(0).badge())).isEqualTo(Badge.OUTBID);
    }
}
