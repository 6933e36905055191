package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.Callable;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.paint.Color;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.ScreenId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("release")
class ToastsTest {
    /** Of WCAG 2.1, 1.4.3: text that is not large. */
    private static final double CONTRAST_MIN = 4.5;

    private static Parent shown(TestWindow window, int notices) {
        for (int i = 0; i < notices; i++) {
            window.window().notify(Notice.warning("Outbid on lamp " + i, "noa bids 70.00; the minimum is now 75.00, and this sentence goes on, so that it needs a second line")
                .withAction("Bid again", () -> { }));
        }
        Parent root = window.window().scene().getRoot();
        root.applyCss();
        root.layout();
        return root;
    }

    @ParameterizedTest
    @CsvSource({"true, 14", "false, 14", "true, 18", "false, 12"})
    void shouldBeReadableInBothThemesAndLeaveTheTicketsCornerFree(boolean dark, int fontPx) {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3), TestWindow.preferences().withDark(dark).withFontPx(fontPx), 1_000, 700)) {
            TestWindow.run(() -> {
                Parent root = shown(window, 1);
                Region toast = (Region) root.lookup(".toast");
                Color ground = (Color) toast.getBackground().getFills().get(1).getFill();
                for (Node label : toast.lookupAll(".label")) {
                    assertThat(contrast((Color) ((Label) label).getTextFill(), ground)).as(((Label) label).getText()).isGreaterThan(CONTRAST_MIN);
                }
                Bounds bounds = toast.localToScene(toast.getLayoutBounds());
                assertThat(bounds.getMaxX()).as("beside the ticket").isLessThan(610);
                assertThat(bounds.getHeight()).as("two or three lines").isBetween(30.0, 150.0);
                assertThat(bounds.getMaxY()).isLessThan(root.getScene().getHeight());
            });
        }
    }

    @Test
    void shouldKeepTheNewestWithTheirButtonsWhenManyComeAtOnce() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3))) {
            TestWindow.run(() -> {
                window.window().open(ScreenId.AUCTIONS);
                VBox toasts = (VBox) shown(window, Toasts.SHOWN_MAX + 3).lookup("#" + Ids.TOASTS);
                List<String> titles = toasts.lookupAll(".toast-title").stream().map(title -> ((Label) title).getText()).toList();
                assertThat(titles).containsExactly("Outbid on lamp 3", "Outbid on lamp 4", "Outbid on lamp 5", "Outbid on lamp 6");
                assertThat(toasts.lookupAll(".button")).hasSize(2 * Toasts.SHOWN_MAX).noneMatch(Node::isFocusTraversable);
            });
        }
    }

    @Test
    void shouldTakeAwayAMessageThatIsNotTrueAnyMore() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3))) {
            Notice outbid = Notice.warning("Outbid on lamp", "noa bids 70.00").withAction("Bid again", () -> { });
            TestWindow.run(() -> {
                window.window().notify(outbid);
                window.window().notify(Notice.of("Another", "which stays"));
                window.window().withdraw(outbid);
                assertThat(window.window().scene().getRoot().lookupAll(".toast-title")).singleElement().extracting(title -> ((Label) title).getText()).isEqualTo("Another");
            });
        }
    }

    @Test
    void shouldStayForSixSecondsOrForTwelveIfItOffersAnAction() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3))) {
            TestWindow.run(() -> {
                window.window().open(ScreenId.AUCTIONS);
                window.window().notify(Notice.of("Plain", "news"));
                window.window().notify(Notice.warning("Outbid", "noa bids 70.00").withAction("Bid again", () -> { }));
            });
            Callable<List<String>> titles = () -> window.window().scene().getRoot().lookupAll(".toast-title").stream().map(title -> ((Label) title).getText()).toList();

            TestWindow.pass(5_900);
            assertThat(TestWindow.call(titles)).containsExactly("Plain", "Outbid");
            TestWindow.pass(300);
            assertThat(TestWindow.call(titles)).containsExactly("Outbid");
            TestWindow.pass(5_700);
            assertThat(TestWindow.call(titles)).containsExactly("Outbid");
            TestWindow.pass(300);
            assertThat(TestWindow.call(titles)).isEmpty();
        }
    }

    private static double contrast(Color one, Color other) {
        double a = luminance(one);
        double b = luminance(other);
        return (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05);
    }

    private static double luminance(Color colour) {
        return 0.2126 * linear(colour.getRed()) + 0.7152 * linear(colour.getGreen()) + 0.0722 * linear(colour.getBlue());
    }

    private static double linear(double part) {
        return part <= 0.03928 ? part / 12.92 : Math.pow((part + 0.055) / 1.055, 2.4);
    }
}
