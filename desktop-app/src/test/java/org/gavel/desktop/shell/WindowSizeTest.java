package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.animation.Animation;
import javafx.animation.PauseTransition;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class WindowSizeTest {
    private final ObjectProperty<Preferences> preferences = new SimpleObjectProperty<>(TestWindow.preferences());

    @Test
    void shouldRestoreSavedBoundsUnlessTheyAreOffScreen() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(1))) {
            TestWindow.run(() -> {
                assertThat(WindowPlace.parse("1000x700+20+30")).contains(new WindowPlace(1_000, 700, 20, 30));
                assertThat(WindowPlace.parse("1000x700+20000+30")).isEmpty();
                assertThat(WindowPlace.parse("")).isEmpty();
                Stage next = new Stage();
                next.setScene(new Scene(new Pane(), 900, 700));
                preferences.set(preferences.get().withPlace("1000x720+20+30"));
                WindowSize.keep(next, preferences);
                assertThat(WindowPlace.of(next))
                        .isEqualTo("1000x720+20+30")
                        .isNotEqualTo(WindowPlace.of(window.stage()));
            });
        }
    }

    private static Stage stage() {
        Stage stage = new Stage();
        stage.setScene(new Scene(new Pane(), 1_440, 900));
        return stage;
    }

    @ParameterizedTest
    @CsvSource({"1280, 720", "1366, 768", "1440, 900", "1600, 900"})
    void shouldLeaveRoomForItsTitleBarOnASmallScreen(int width, int height) {
        TestWindow.open(FakeFeed.ringOf(1)).close();
        TestWindow.run(() -> {
            Stage first = stage();
            WindowSize.place(first, "", new Rectangle2D(0, 0, width, height));
            assertThat(first.getWidth()).isBetween(width * 0.85, (double) width);
            assertThat(first.getHeight()).isBetween(height * 0.85, height - 40.0);
        });
    }

    /** A size that was given for a single run is not the user's choice. */
    @Test
    void shouldSaveTheSizeOnlyIfTheUserChangedIt() {
        TestWindow.open(FakeFeed.ringOf(1)).close();
        preferences.set(preferences.get().withPlace("900x700+20+30"));
        for (boolean changed : new boolean[] {false, true}) {
            Stage shown = TestWindow.call(() -> {
                Stage stage = stage();
                WindowSize.keep(stage, preferences);
                stage.setWidth(1_000);
                stage.show();
                return stage;
            });
            PauseTransition atRest = new PauseTransition(WindowSize.REST.multiply(2));
            TestWindow.run(atRest::play);
            TestWindow.await("the window is at rest", () -> atRest.getStatus() == Animation.Status.STOPPED);
            TestWindow.run(() -> {
                shown.setWidth(changed ? 1_100 : 1_000);
                shown.hide();
            });
            assertThat(preferences.get().place()).isEqualTo(changed ? "1100x700+20+30" : "900x700+20+30");
        }
    }

    @Test
    void shouldRestoreTheSizeAfterALateWindowManagerResetsIt() {
        TestWindow.open(FakeFeed.ringOf(1)).close();
        Stage stage = TestWindow.call(() -> {
            Stage shown = new Stage();
            shown.setScene(new Scene(new Pane(), 900, 700));
            shown.setMinWidth(400);
            shown.setMinHeight(300);
            WindowSize.keep(shown, preferences);
            shown.show();
            shown.setWidth(400);
            shown.setHeight(300);
            return shown;
        });
        TestWindow.await("its size", () -> stage.getWidth() == 900 && stage.getHeight() == 700);
        assertThat(TestWindow.call(stage::isShowing)).isTrue();
        TestWindow.run(stage::close);
    }
}
