package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;
import static org.gavel.protocol.client.AuctionListBuilder.aList;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Cell;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.Slider;
import javafx.scene.control.Spinner;
import javafx.scene.control.TextInputControl;
import javafx.scene.text.Text;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What must hold for every control of every screen. */
@Tag("release")
class ControlsTest {
    private static final int RING = 6;

    private interface Look {
        void at(Parent screen);
    }

    private static void eachScreen(TestWindow window, Look look) {
        TestWindow.await("nodes are shown", () -> window.window().view().get().alive() == RING);
        for (ScreenId screen : ScreenId.values()) {
            TestWindow.run(() -> {
                window.window().open(screen);
                if (screen == ScreenId.CLUSTER) {
                    window.window().selectedNode().set(Statuses.uid(2));
                }
                Parent root = window.window().scene().getRoot();
                root.applyCss();
                root.layout();
                look.at(root);
            });
        }
    }

    private static boolean isSeen(Node node) {
        for (Node one = node; one != null; one = one.getParent()) {
            if (!one.isVisible()) {
                return false;
            }
        }
        return true;
    }

    @Test
    void shouldTellAScreenReaderWhatEveryControlIs() {
        List<String> silent = new ArrayList<>();
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(RING))) {
            eachScreen(window, root -> root.lookupAll("*").stream().filter(ControlsTest::isSeen).filter(ControlsTest::isSilent)
                .forEach(node -> silent.add(window.window().front().id() + " " + node)));
        }
        assertThat(silent).isEmpty();
    }

    /** It takes part in the keyboard's walk, and has neither a text of its own nor one for a screen reader. */
    private static boolean isSilent(Node node) {
        boolean control = node instanceof ButtonBase || node instanceof TextInputControl || node instanceof ComboBoxBase<?> || node instanceof Slider || node instanceof Spinner<?>;
        boolean hasText = node instanceof Labeled labeled && labeled.getText() != null && !labeled.getText().isBlank();
        boolean told = node.getAccessibleText() != null && !node.getAccessibleText().isBlank();
        boolean partOfAnother = node.getParent() instanceof ComboBoxBase<?> || node.getParent() instanceof Spinner<?> || hasLabel(node);
        return control && node.isFocusTraversable() && !hasText && !told && !partOfAnother;
    }

    /** A label that names it. */
    private static boolean hasLabel(Node node) {
        return node.getScene().getRoot().lookupAll(".label").stream().anyMatch(label -> label instanceof javafx.scene.control.Label one && one.getLabelFor() == node);
    }

    @Test
    void shouldSayWhereItLooksWhileNobodyIsHeard() {
        try (TestWindow window = TestWindow.open(new FakeFeed(), TestWindow.preferences().withFontPx(18), 1_000, 700)) {
            TestWindow.run(() -> {
                Parent root = window.window().scene().getRoot();
                root.applyCss();
                root.layout();
                Labeled place = (Labeled) root.lookup("#" + Ids.CLUSTER_PLACE);
                assertThat(place.isVisible()).isTrue();
                assertThat(place.getWidth()).isGreaterThanOrEqualTo(place.prefWidth(-1));
            });
        }
    }

    /** And no sentence that is turned round by the name that it begins with. */
    @ParameterizedTest
    @ValueSource(strings = {"ar-EG-u-nu-arab", "th-TH-u-ca-buddhist-nu-thai"})
    void shouldWriteOneKindOfDigitsInEveryLanguage(String language) {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag(language));
        List<String> words = new ArrayList<>();
        FakeFeed feed = FakeFeed.ringOf(RING);
        feed.market(new Market(aList(List.of(), List.of(anAuction("lamp-1").group(2).itemId("lamp").title("Lamp").active(Statuses.uid(1).toString()).priceCents(12_500).leader("أحمد").bids(41).endsInMs(128_000).build())).build(), null, feed.nowMs(), ""));
        feed.happen(TraceEvent.of(1_000, Statuses.uid(1), "election", "elected", 1, Uid.NOBODY, "was elected in 12 ms"));
        try (TestWindow window = TestWindow.open(feed)) {
            TestWindow.await("the auction", () -> !window.window().board().get().isEmpty());
            eachScreen(window, root -> root.lookupAll(".text").stream().filter(Text.class::isInstance).map(text -> ((Text) text).getText()).forEach(words::add));
        } finally {
            Locale.setDefault(before);
        }
        assertThat(words).contains("125.00", "\u200EHigh bidder: أحمد").noneMatch(text -> text.chars().anyMatch(c -> Character.isDigit(c) && c > '9'));
    }

    @ParameterizedTest
    @ValueSource(ints = {12, 14, 16, 18})
    void shouldCutNoWordOfABarOrAButtonAtAnyFontSize(int fontPx) {
        List<String> cut = new ArrayList<>();
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(RING), TestWindow.preferences().withFontPx(fontPx), 1_000, 700)) {
            eachScreen(window, root -> root.lookupAll("*").stream().filter(ControlsTest::isSeen).filter(node -> node instanceof ButtonBase || isInABar(node) || node.getStyleClass().contains("subtitle"))
                .filter(ControlsTest::isCut).forEach(node -> cut.add(window.window().front().id() + " " + node)));
        }
        assertThat(cut).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(FeedMode.class)
    void shouldReachNoFurtherThanASmallWindowWithTheLargestFont(FeedMode mode) {
        List<String> beyond = new ArrayList<>();
        FakeFeed feed = FakeFeed.ringOf(RING);
        feed.mode(mode);
        AuctionInfo lamp = anAuction("lamp-1").group(2).itemId("lamp").title("Banker's lamp").active(Statuses.uid(1).toString()).priceCents(12_500).leader("tove").bids(41).endsInMs(128_000).build();
        feed.market(new Market(aList(List.of(new ItemInfo("lamp", "Banker's lamp", null, 4_000, 500, null, null, null, false)), List.of(lamp)).build(), null, feed.nowMs(), ""));
        try (TestWindow window = TestWindow.open(feed, TestWindow.preferences().withFontPx(18), 1_000, 700)) {
            eachScreen(window, root -> root.lookupAll("*").stream().filter(ControlsTest::isSeen)
                .filter(node -> node instanceof ButtonBase || node instanceof TextInputControl || isInABar(node))
                .filter(node -> node.localToScene(node.getLayoutBounds()).getMaxX() > root.getScene().getWidth() + 0.5)
                .forEach(node -> beyond.add(window.window().front().id() + " " + node)));
        }
        assertThat(beyond).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"hall", "distributed systems, winter term, group 7: a name of 64 letters."})
    void shouldKeepHelpInSightInAWindowThatWasWideBefore(String cluster) {
        FakeFeed feed = FakeFeed.ringOf(RING);
        feed.cluster(cluster);
        try (TestWindow window = TestWindow.open(feed, TestWindow.preferences().withFontPx(18), 1_000, 700)) {
            TestWindow.await("nodes are shown", () -> window.window().view().get().alive() == RING);
            TestWindow.run(() -> {
                Parent root = window.window().scene().getRoot();
                Node help = root.lookup("#" + Ids.HELP);
                for (int width : new int[] {1_600, 1_000}) {
                    root.resize(width, 700);
                    root.applyCss();
                    root.layout();
                    assertThat(help.localToScene(help.getLayoutBounds()).getMaxX()).isBetween(width - 60.0, (double) width);
                }
            });
        }
    }

    private static boolean isInABar(Node node) {
        for (Node one = node.getParent(); one != null; one = one.getParent()) {
            if (Ids.TOP_BAR.equals(one.getId()) || Ids.RAIL.equals(one.getId())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isCut(Node node) {
        if (!(node instanceof Labeled labeled) || node instanceof Cell<?> || labeled.getText() == null || labeled.getText().isEmpty()) {
            return false;
        }
        return labeled.getChildrenUnmodifiable().stream().filter(Text.class::isInstance).map(text -> ((Text) text).getText())
            .anyMatch(shown -> !shown.equals(labeled.getText()) && shown.endsWith(labeled.getEllipsisString()));
    }
}
