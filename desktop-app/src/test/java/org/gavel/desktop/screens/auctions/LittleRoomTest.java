package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.text.Text;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Auctions screen where there is little room for it.  The window is raised to the minimum size for its text. */
@Tag("release")
class LittleRoomTest {
    /** A table makes each of its columns whole pixels wide. */
    private static final double ROUNDED = 2;

    private final FakeFeed feed = FakeFeed.ringOf(6);
    private final FakeHouse house = new FakeHouse();

    private TestWindow open(int fontPx, int height) {
        feed.house(house);
        feed.market(Auctions.market(feed.nowMs(), Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000)));
        TestWindow window = TestWindow.open(feed, TestWindow.preferences().withFontPx(fontPx), 1_000, height);
        TestWindow.run(() -> window.window().open(ScreenId.AUCTIONS));
        TestWindow.await("the auction is followed", () -> house.listeners.containsKey("lamp-1"));
        house.listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 4, 2_000, Auctions.ME, "mika", 6_000));
        TestWindow.await("winning", () -> ((Label) window.window().scene().lookup("#" + Ids.Auctions.TICKET_MESSAGE)).getText().equals("Min bid is 65.00"));
        return window;
    }

    private static Parent laidOut(TestWindow window) {
        Parent root = window.window().scene().getRoot();
        root.applyCss();
        root.layout();
        return root;
    }

    private static void assertColumnsInSight(Node table) {
        double right = table.localToScene(table.getLayoutBounds()).getMaxX();
        assertThat(table.lookupAll(".column-header")).hasSizeGreaterThanOrEqualTo(4)
            .allMatch(column -> column.localToScene(column.getLayoutBounds()).getMaxX() < right + ROUNDED);
    }

    private static void showTable(TestWindow window) {
        ((ToggleButton) laidOut(window).lookup("#auction-table-toggle")).fire();
        laidOut(window); // The table chooses its columns once it knows its width.
    }

    private static double bottom(Node node) {
        return node.localToScene(node.getLayoutBounds()).getMaxY();
    }

    @ParameterizedTest
    @CsvSource({"14, 700", "14, 600", "18, 700"})
    void shouldKeepTheTicketTheFormsButtonsAndTheLastLineInSight(int fontPx, int height) {
        try (TestWindow window = open(fontPx, height)) {
            TestWindow.run(() -> {
                Parent root = laidOut(window);
                Node bar = root.lookup("#" + Ids.SCREEN_AREA);
                double barsTop = bottom(bar);
                assertThat(bottom(bar)).isLessThanOrEqualTo(root.getScene().getHeight() + 0.5);
                for (String id : List.of(Ids.Auctions.TICKET, Ids.Auctions.BID, Ids.Auctions.TICKET_MESSAGE, "auction-cards")) {
                    assertThat(bottom(root.lookup("#" + id))).as(id).isLessThanOrEqualTo(barsTop + 0.5);
                }
                window.window().newAuction();
                laidOut(window);
                ((ListView<?>) root.lookup("#item-list")).getSelectionModel().selectFirst();
                for (String id : List.of(Ids.Auctions.START_DURATION, Ids.Auctions.START_PRICE, Ids.Auctions.START_RESERVE)) {
                    ((TextField) root.lookup("#" + id)).setText("-1");
                }
                laidOut(window);
                assertThat(bottom(root.lookup("#" + Ids.Auctions.START_FORM))).as("with all that can be wrong").isLessThanOrEqualTo(barsTop + 0.5);
            });
        }
    }

    @ParameterizedTest
    @CsvSource({"14, 1440", "18, 1600", "18, 1300"})
    void shouldCutNoWordOfTheCardBesideTheRing(int fontPx, int width) {
        feed.house(house);
        feed.market(Auctions.market(feed.nowMs(), Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000)));
        try (TestWindow window = TestWindow.open(feed, TestWindow.preferences().withFontPx(fontPx), width, 1_200)) {
            TestWindow.await("the auction is followed", () -> house.listeners.containsKey("lamp-1"));
            house.listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 4, 2_000, Auctions.ME, "mika", 6_000));
            TestWindow.await("winning", () -> window.window().board().get().get(0).you().equals("winning"));
            List<String> words = new ArrayList<>();
            TestWindow.run(() -> {
                laidOut(window).lookup("#ring-bid").lookupAll(".text").stream().filter(Text.class::isInstance).forEach(text -> words.add(((Text) text).getText()));
            });
            assertThat(words).contains("You are winning.", "60.00", "Bid 65.00").noneMatch(text -> text.endsWith("..."));
        }
    }

    @ParameterizedTest
    @CsvSource({"13, 1280", "18, 1440"})
    void shouldCutNoAmountHoweverHigh(int fontPx, int width) {
        feed.house(house);
        feed.market(Auctions.market(feed.nowMs(), Auctions.info("lamp-1", "lamp", "running", 100_000_000, "tove", 12, 60_000)));
        try (TestWindow window = TestWindow.open(feed, TestWindow.preferences().withFontPx(fontPx), width, 1_200)) {
            TestWindow.await("the auction is on the board", () -> !window.window().board().get().isEmpty());
            for (String id : List.of("ring-bid", "auction-cards", Ids.Auctions.BOARD)) {
                List<String> amounts = new ArrayList<>();
                TestWindow.run(() -> {
                    window.window().open(id.equals("ring-bid") ? ScreenId.CLUSTER : ScreenId.AUCTIONS);
                    if (id.equals(Ids.Auctions.BOARD)) {
                        showTable(window);
                    }
                    Node table = laidOut(window).lookup("#" + id);
                    table.lookupAll(".text").stream().filter(Text.class::isInstance).map(text -> ((Text) text).getText()).filter(text -> text.startsWith("1,")).forEach(amounts::add);
                });
                assertThat(amounts).as(id).contains("1,000,000.00").noneMatch(text -> text.endsWith("..."));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"12", "14", "16", "18"})
    void shouldDropColumnsRatherThanCutWordsOfTheBoard(int fontPx) {
        try (TestWindow window = open(fontPx, 700)) {
            List<String> cut = new ArrayList<>();
            TestWindow.run(() -> {
                showTable(window);
                Node board = laidOut(window).lookup("#" + Ids.Auctions.BOARD);
                board.lookupAll(".text").stream().filter(Text.class::isInstance).map(text -> ((Text) text).getText()).filter(text -> text.endsWith("...")).forEach(cut::add);
                assertColumnsInSight(board);
            });
            assertThat(cut).allMatch(text -> text.startsWith("Banker"));
        }
    }
}
