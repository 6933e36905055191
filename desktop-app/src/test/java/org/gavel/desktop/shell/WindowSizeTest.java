package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.ManualClock;
import org.gavel.desktop.testing.TestWindow;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("release")
class WindowSizeTest {
    private final ManualClock clock = new ManualClock();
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
                WindowSize.keep(next, preferences, clock);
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
            TestWindow.run(() -> {
                Stage stage = stage();
                WindowSize size = WindowSize.keep(stage, preferences, clock);
                stage.setWidth(1_000);
                stage.show();
                clock.advance(WindowSize.REST_MS);
                size.settle();
                stage.setWidth(changed ? 1_100 : 1_000);
                stage.hide();
            });

            assertThat(preferences.get().place()).isEqualTo(changed ? "1100x700+20+30" : "900x700+20+30");
        }
    }

    @Test
    void shouldRestoreTheSizeAfterALateWindowManagerResetsIt() {
        TestWindow.open(FakeFeed.ringOf(1)).close();
        Stage shown = TestWindow.call(Stage::new);
        WindowSize size = TestWindow.call(() -> {
            shown.setScene(new Scene(new Pane(), 900, 700));

            WindowSize kept = WindowSize.keep(shown, preferences, clock);
            shown.show();
            shown.setWidth(800);
            shown.setHeight(560);
            return kept;
        });
        TestWindow.await("the scene has shrunk", () -> shown.getScene().getWidth() == 800);

        TestWindow.run(() -> {
            clock.advance(WindowSize.REST_MS - 1);
            size.settle();
            assertThat(shown.getWidth()).as("before the bounds are at rest").isEqualTo(800);
            clock.advance(1);
            size.settle();

            assertThat(shown.getWidth()).isEqualTo(900);
            assertThat(shown.getHeight()).isEqualTo(700);
            assertThat(shown.isShowing()).isTrue();
            shown.close();
        });
    }

    @Test
    void shouldStayOnASmallScreenWhenTheTextGrows() {
        TestWindow.open(FakeFeed.ringOf(1)).close();
        TestWindow.run(() -> {
            Rectangle2D screen = new Rectangle2D(0, 0, 1_280, 672);
            Stage stage = stage();
            stage.setX(470);
            stage.setY(100);
            stage.setWidth(800);
            stage.setHeight(560);

            WindowSize.makeRoom(stage, 21, screen);

            assertThat(stage.getWidth()).isEqualTo(1_029);
            assertThat(stage.getHeight()).isBetween(600.0, screen.getHeight() - 40);
            assertThat(screen.contains(stage.getX(), stage.getY(), stage.getWidth(), stage.getHeight()))
                    .isTrue();
        });
    }

    @Test
    void shouldLetTheSmallestSizeFollowTheText() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3), TestWindow.preferences(), 800, 560)) {
            Stage stage = window.stage();
            TestWindow.run(() -> window.window().letters(px -> 21));
            assertThat(TestWindow.call(() ->
                            List.of(stage.getMinWidth(), stage.getMinHeight(), stage.getWidth(), stage.getHeight())))
                    .containsExactly(1_029.0, 720.0, 1_029.0, 720.0);

            TestWindow.run(() -> window.window().letters(px -> 12));
            assertThat(TestWindow.call(() -> List.of(stage.getMinWidth(), stage.getMinHeight())))
                    .containsExactly(800.0, 560.0);
        }
    }
}
