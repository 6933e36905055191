package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.control.Button;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.junit.jupiter.api.Test;

/** Tests the card beside the ring. */
class BidPanelTest extends AuctionsWindow {
    @Test
    void shouldTakeABidDuringAnElectionAndLockTheAuctionsScreenToo() {
        openOnLamp();
        TestWindow.run(() -> window.window().open(ScreenId.CLUSTER));
        feed.market(
                Auctions.market(feed.nowMs(), Auctions.info("lamp-1", "lamp", "electing", 5_000, "noa", 3, 50_000)));
        TestWindow.await("the failover is explained", () -> message().contains("taking over"));

        TestWindow.run(() -> window.find(Ids.Auctions.BID, Button.class).fire());
        TestWindow.run(() -> window.window().open(ScreenId.AUCTIONS));

        assertThat(house.bids).extracting(FakeHouse.Bid::amountCents).containsExactly(5_500L);
        assertThat(window.find(Ids.Auctions.BID, Button.class).isDisabled()).isTrue();
    }

    @Test
    void shouldExplainWhyAReadOnlyAppCannotBid() {
        open(true, Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000));
        TestWindow.run(() -> window.window().open(ScreenId.CLUSTER));

        TestWindow.await("the reason", () -> message().contains("read-only"));
        assertThat(window.find(Ids.Auctions.BID, Button.class).isDisabled()).isTrue();
    }
}
