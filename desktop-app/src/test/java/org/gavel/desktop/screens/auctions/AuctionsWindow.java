package org.gavel.desktop.screens.auctions;

import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import org.gavel.desktop.screens.bidform.ItemGrid;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ReportedOutcome;
import org.junit.jupiter.api.AfterEach;
import org.testfx.api.FxRobot;

/** A base class that opens the Auctions screen on a fake auction house, which answers when the test tells it to. */
abstract class AuctionsWindow {
    final FxRobot robot = new FxRobot();
    final FakeFeed feed = FakeFeed.ringOf(6);
    final FakeHouse house = new FakeHouse();
    TestWindow window;

    @AfterEach
    void close() {
        window.close();
    }

    void open(boolean readOnly, AuctionInfo... auctions) {
        feed.house(house);
        feed.market(Auctions.market(feed.nowMs(), auctions));
        window = TestWindow.open(feed, TestWindow.preferences(), readOnly);
        TestWindow.run(() -> window.window().open(ScreenId.AUCTIONS));
        TestWindow.await(
                "the market is known",
                () -> window.window().view().get().market().list() != null);
    }

    void openOnLamp() {
        open(false, Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000));
        TestWindow.await("the auction is followed", () -> house.listeners.containsKey("lamp-1"));
        house.listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 3, 1_000, Auctions.NOA, "noa", 5_000));
        TestWindow.await("its minimum is shown", () -> message().equals("Min bid is 55.00"));
    }

    String message() {
        return ((Label) window.window().scene().lookup("#" + Ids.Auctions.TICKET_MESSAGE)).getText();
    }

    boolean isThere(String id) {
        return TestWindow.call(() -> {
            Node node = window.window().scene().lookup("#" + id);
            return node != null && Visibility.isVisible(node);
        });
    }

    void type(String text) {
        robot.clickOn("#" + Ids.Auctions.AMOUNT).write(text);
    }

    static BidResult answer(long seq, String result, long price, String reason) {
        return new BidResult(
                seq,
                ReportedOutcome.of(
                        "{\"type\":\"bid\",\"result\":\"" + result + "\",\"priceCents\":" + price + ",\"minimumCents\":"
                                + (price + 500) + (reason.isEmpty() ? "" : ",\"reason\":\"" + reason + "\"") + "}"));
    }

    String placeholder() {
        return ((Label) ((ListView<?>) window.window().scene().lookup("#" + Ids.Auctions.LADDER)).getPlaceholder())
                .getText();
    }

    String focused() {
        return TestWindow.call(() -> window.window().scene().getFocusOwner() == null
                ? ""
                : window.window().scene().getFocusOwner().getId());
    }

    boolean isThereNow(String id) {
        Node node = window.window().scene().lookup("#" + id);
        return node != null && node.isVisible();
    }

    ItemGrid cards() {
        return window.find("auction-cards", ItemGrid.class);
    }
}
