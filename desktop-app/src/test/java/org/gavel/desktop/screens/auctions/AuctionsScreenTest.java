package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.screens.bidform.HistoryRow;
import org.gavel.desktop.testing.FakeHistories;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.monitor.DownCause;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class AuctionsScreenTest extends AuctionsWindow {
    @Tag("release")
    @Test
    void shouldOfferOneButtonOnAnEmptyBoard() {
        open(false);
        TestWindow.await("the empty board's button", () -> isThere(Ids.Auctions.EMPTY_START));
        assertThat(isThere(Ids.Auctions.NEW)).as("a second one that does the same").isFalse();
        robot.clickOn("#" + Ids.Auctions.EMPTY_START);
        TestWindow.await("the form", () -> isThere(Ids.Auctions.START_FORM));
    }

    @Test
    void shouldNotCallBidsThatItHasNotHeardNone() {
        house.histories.unrecorded = 12;
        open(false, Auctions.info("lamp-1", "lamp", "running", 9_000, "noa", 12, 60_000));
        TestWindow.await("the gap", () -> window.find("history-gaps", Label.class).getText().equals("12 earlier bids were not recorded."));
        assertThat(TestWindow.call(this::placeholder)).isEmpty();
    }

    @Tag("release")
    @Test
    void shouldKeepNamesOfSixtyLettersWithinTheWindow() {
        String sixty = "bidder-with-a-name-of-sixty-letters-because-somebody-wants-it";
        house.histories.lines.add(FakeHistories.bid(3, sixty, 5_000));
        open(false, Auctions.info("lamp-1", "lamp", "running", 4_000, sixty, 0, 60_000));
        TestWindow.await("the auction is followed", () -> house.listeners.containsKey("lamp-1"));
        house.listeners.get("lamp-1").onEvent(Auctions.event("lamp-1", 2, 900, "{\"type\":\"join\",\"result\":\"accepted\",\"by\":\"" + Auctions.NOA + "\",\"name\":\"" + sixty + "\"}"));
        house.listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 3, 1_000, Auctions.NOA, sixty, 5_000));
        TestWindow.await("it is on the ladder", () -> window.find(Ids.Auctions.LADDER, ListView.class).getItems().size() == 1);
        TestWindow.run(() -> {
            javafx.scene.Parent root = window.window().scene().getRoot();
            root.applyCss();
            root.layout();
            assertThat(root.lookupAll(".label").stream().filter(Node::isVisible).filter(label -> label.localToScene(label.getLayoutBounds()).getMaxX() > window.window().scene().getWidth()))
                .as("beyond the right edge").isEmpty();
            for (String id : List.of(Ids.Auctions.TICKET, Ids.Auctions.BID, Ids.Auctions.DETAIL)) {
                Node node = root.lookup("#" + id);
                assertThat(node.localToScene(node.getLayoutBounds()).getMaxX()).as(id).isLessThanOrEqualTo(window.window().scene().getWidth());
            }
        });
    }

    @Test
    void shouldHideWhatCostsMoneyWhenReadOnly() {
        open(true, Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000));
        TestWindow.await("a row", () -> !cards().items().isEmpty());
        for (String id : new String[] {Ids.Auctions.TICKET, Ids.Auctions.NEW, Ids.Auctions.EMPTY_START}) {
            assertThat(isThere(id)).as(id).isFalse();
        }
        robot.type(KeyCode.N).type(KeyCode.B);
        assertThat(isThere(Ids.Auctions.START_FORM)).isFalse();
    }

    @Tag("release")
    @Test
    void shouldLetTheKeyboardWalkTheBoardAndFilterIt() {
        open(false, Auctions.info("lamp-1", "lamp", "running", 4_000, "noa", 2, 60_000), Auctions.info("vase-2", "vase", "running", 9_000, null, 0, 30_000));
        TestWindow.await("two rows", () -> cards().items().size() == 2);
        TestWindow.run(() -> cards().requestFocus());
        robot.type(KeyCode.LEFT);
        TestWindow.await("the one that ends sooner is shown", () -> window.find(Ids.Auctions.DETAIL_TITLE, Label.class).getText().equals("Vase"));
        robot.press(KeyCode.CONTROL, KeyCode.F).release(KeyCode.F, KeyCode.CONTROL).write("noa");
        TestWindow.await("one row fits", () -> cards().items().size() == 1);
    }

    @Test
    void shouldShowTheLadderWithTheNewestFirst() {
        house.histories.lines.add(FakeHistories.bid(3, "noa", 5_000));
        openOnLamp();
        house.histories.lines.add(FakeHistories.bid(4, "mika", 6_000));
        house.listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 4, 2_000, Auctions.ME, "mika", 6_000));
        TestWindow.await("two lines", () -> window.find(Ids.Auctions.LADDER, ListView.class).getItems().size() == 2);
        assertThat(((HistoryRow) window.find(Ids.Auctions.LADDER, ListView.class).getItems().get(0)).amount()).isEqualTo("60.00");
    }

    @Test
    void shouldOfferToBidAgainWhenOutbid() {
        openOnLamp();
        house.listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 4, 2_000, Auctions.ME, "mika", 6_000));
        TestWindow.await("winning", () -> message().equals("Min bid is 65.00"));
        TestWindow.run(() -> window.window().open(ScreenId.TIMELINE));
        house.listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 5, 3_000, Auctions.NOA, "noa", 7_000));
        TestWindow.await("the notice", () -> robot.lookup("Bid again").tryQuery().isPresent());
        robot.type(KeyCode.SPACE).type(KeyCode.ENTER);
        assertThat(window.window().front().id()).as("keys are not the notice's").isEqualTo(ScreenId.TIMELINE);
        robot.clickOn("Bid again");
        TestWindow.await("the ticket holds the minimum", () -> window.window().front().id() == ScreenId.AUCTIONS
            && window.find(Ids.Auctions.AMOUNT, TextField.class).getText().equals("75.00"));
        robot.press(KeyCode.CONTROL, KeyCode.ENTER).release(KeyCode.ENTER, KeyCode.CONTROL);
        TestWindow.await("the keyboard is at the ticket, not at the notice", () -> house.bids.size() == 1);
        assertThat(house.bids.get(0).amountCents()).isEqualTo(7_500);
    }

    @Tag("release")
    @Test
    void shouldWithdrawTheMessageOfALowerPriceOnceThePersonLeadsAgain() {
        openOnLamp();
        AuctionListener lamp = house.listeners.get("lamp-1");
        lamp.onEvent(Auctions.bid("lamp-1", 4, 2_000, Auctions.ME, "mika", 6_000));
        TestWindow.await("winning", () -> message().equals("Min bid is 65.00"));
        lamp.onEvent(Auctions.bid("lamp-1", 5, 3_000, Auctions.NOA, "noa", 7_000));
        TestWindow.await("the notice", () -> robot.lookup("Bid again").tryQuery().isPresent());
        lamp.onEvent(Auctions.bid("lamp-1", 6, 4_000, Auctions.ME, "mika", 8_000));
        TestWindow.await("it is gone", () -> robot.lookup("Bid again").tryQuery().isEmpty());
    }

    @Test
    void shouldGreyTheBoardWhenTheClusterIsLost() {
        openOnLamp();
        for (int i = 0; i < 6; i++) {
            feed.lose(org.gavel.desktop.testing.Statuses.member(i, 6), DownCause.CRASHED);
        }
        TestWindow.await("said so", () -> window.find(Ids.Auctions.TROUBLE, Label.class).getText().startsWith("Connection lost"));
        assertThat(window.find(Ids.screen(ScreenId.AUCTIONS), javafx.scene.Parent.class).getStyleClass()).contains("stale-screen");
    }
}
