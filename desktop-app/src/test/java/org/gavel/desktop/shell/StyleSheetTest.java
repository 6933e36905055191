package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.application.Application;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.stage.Stage;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.model.preferences.PreferencesStore;
import org.gavel.desktop.testing.CssWarnings;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("release")
class StyleSheetTest {
    @ParameterizedTest
    @CsvSource({"false, 14", "true, 14", "false, 12", "true, 18"})
    void shouldShowEveryScreenWithoutAComplaintAboutStyleSheets(boolean dark, int fontPx) {
        try (CssWarnings warnings = new CssWarnings();
            TestWindow window = TestWindow.open(FakeFeed.ringOf(6), TestWindow.preferences().withDark(dark).withFontPx(fontPx), false)) {
            TestWindow.await("nodes are shown", () -> window.window().view().get().alive() == 6);
            for (ScreenId screen : ScreenId.values()) {
                TestWindow.run(() -> {
                    window.window().open(screen);
                    window.window().scene().getRoot().applyCss();
                    window.window().scene().getRoot().layout();
                });
                window.find(Ids.screen(screen), javafx.scene.Parent.class);
            }
            assertThat(warnings.all()).isEmpty();
        }
    }

    /** What is drawn first is the window's ground alone. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldBeDressedBeforeItIsSeen(boolean dark) {
        FakeFeed feed = FakeFeed.ringOf(1);
        TestWindow.open(feed).close();
        TestWindow.run(() -> {
            Stage stage = new Stage();
            FeedSettings settings = new FeedSettings("test", 45_454, "loopback", List.of(), new Uid(7), "mika", null);
            MainWindow window = new MainWindow(stage, feed, settings, TestWindow.sameFeed(feed), PreferencesStore.inMemory(TestWindow.preferences().withDark(dark)), false, VirtualTime.clock());
            Color ground = (Color) window.scene().getFill();
            assertThat(ground.getBrightness()).isBetween(dark ? 0 : 0.9, dark ? 0.2 : 1);
            assertThat(((Region) window.scene().getRoot()).getBackground().getFills().get(0).getFill()).isEqualTo(ground);
            assertThat(Application.getUserAgentStylesheet()).as("what pops up").isEqualTo(window.scene().getUserAgentStylesheet());
            window.close();
        });
    }
}
