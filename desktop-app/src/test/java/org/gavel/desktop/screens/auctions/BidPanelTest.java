package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.control.Button;
import javafx.scene.control.Label;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.model.faults.Countdown;
import org.gavel.desktop.screens.bidform.BidForm;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.testing.ManualClock;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.client.AuctionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the card beside the ring. */
@Tag("release")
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

    @Test
    void shouldLeaveLettersToTheShortcutsAfterAClickOnBid() {
        openOnLamp();
        TestWindow.run(() -> window.window().open(ScreenId.CLUSTER));

        robot.clickOn(window.find(Ids.Auctions.BID, Button.class));
        TestWindow.await("the bid is in flight", () -> house.bids.size() == 1);

        assertThat(TestWindow.call(() -> window.window().scene().getFocusOwner()))
                .isInstanceOf(BidForm.class);
    }

    @Test
    void shouldNotCallAnAuctionPausedBeforeItsClockHasStarted() {
        AuctionInfo info = Auctions.info("lamp-1", "lamp", "electing", 0, null, 0, 0);
        open(false, info);

        AuctionRow row = BoardRows.ofItem(
                info, new SaleModel("", info), new Countdown(), Auctions.view(0, Auctions.market(0, info)));

        assertThat(row.paused()).isFalse();
    }

    @Test
    void shouldKeepTheEndTimeOfANewAuctionUpToDate() {
        open(false);
        ManualClock clock = new ManualClock();
        StartForm form = TestWindow.call(() -> new StartForm(
                clock,
                new ItemSearchModel(() -> house, Runnable::run, () -> 0),
                new ItemPicker.Actions(() -> {}, item -> {}, item -> {}),
                request -> {},
                () -> {}));

        clock.advance(3 * 60_000);
        TestWindow.run(() -> form.tick(Market.NONE, false));

        assertThat(TestWindow.call(() -> form.root().lookupAll(".understood")))
                .extracting(label -> ((Label) label).getText())
                .contains("5:00, ends at 20:38");
    }
}
