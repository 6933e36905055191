package org.gavel.desktop.shell;

import java.util.List;
import java.util.OptionalLong;
import javafx.beans.property.ObjectProperty;
import javafx.geometry.Dimension2D;
import javafx.geometry.Rectangle2D;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.WindowEvent;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.model.preferences.Preferences;

/**
 * Keeps the window's size and position, and restores them at the next start.
 *
 * <p>If the window manager responds late, JavaFX resets the window to its minimum size in the corner of the screen
 * shortly after it is shown. This class undoes that once the bounds have settled. Later on, a window of that size is
 * taken to be the user's choice.
 */
final class WindowSize {
    static final long REST_MS = 250;
    private static final long WATCHED_MS = 10_000;
    /** The tolerance in pixels, because a window's bounds can be fractional. */
    private static final double NEAR = 1;
    /** The room on each side of a new window for its title bar and frame, whose size is unknown before it is shown. */
    private static final double MARGIN_PX = 32;

    /** The smallest window at the usual text size. */
    private static final Dimension2D SMALLEST = new Dimension2D(800, 560);

    private final Stage stage;
    private final AppClock clock;
    /** The position and the scene's size before the window manager responded. It is null until the stage is shown. */
    private Rectangle2D wanted;

    private long shownMs;
    private OptionalLong movedMs = OptionalLong.empty();
    private String first = "";

    private WindowSize(Stage stage, AppClock clock) {
        this.stage = stage;
        this.clock = clock;
    }

    /**
     * Restores and tracks the stage's bounds. Call it before the stage is shown, and then {@link #settle} regularly.
     */
    static WindowSize keep(Stage stage, ObjectProperty<Preferences> preferences, AppClock clock) {
        place(stage, preferences.get().place(), Screen.getPrimary().getVisualBounds());
        WindowSize size = new WindowSize(stage, clock);
        size.makeRoomFor(preferences.get().fontPx());
        preferences.addListener((property, before, now) -> size.makeRoomFor(now.fontPx()));
        stage.showingProperty().addListener((property, before, now) -> {
            if (now) {
                size.shown();
            }
        });
        stage.widthProperty().addListener(change -> size.moved());
        stage.heightProperty().addListener(change -> size.moved());
        stage.yProperty().addListener(change -> size.moved());
        stage.addEventHandler(WindowEvent.WINDOW_HIDING, hiding -> size.remember(preferences));
        return size;
    }

    /** Lets the minimum size follow the text, as far as the screen allows. */
    private void makeRoomFor(int fontPx) {
        List<Screen> screens = stage.isShowing()
                ? Screen.getScreensForRectangle(stage.getX(), stage.getY(), stage.getWidth(), stage.getHeight())
                : List.of();
        makeRoom(stage, fontPx, (screens.isEmpty() ? Screen.getPrimary() : screens.get(0)).getVisualBounds());
    }

    static void makeRoom(Stage stage, int fontPx, Rectangle2D screen) {
        double scale = FontSize.scale(fontPx);
        double widthBefore = stage.getWidth();
        double heightBefore = stage.getHeight();
        stage.setMinWidth(Math.min(Math.ceil(SMALLEST.getWidth() * scale), screen.getWidth() - 2 * MARGIN_PX));
        stage.setMinHeight(Math.min(Math.ceil(SMALLEST.getHeight() * scale), screen.getHeight() - 2 * MARGIN_PX));
        // JavaFX has enlarged a window that is too small, towards the right and the bottom.
        if (stage.getWidth() > widthBefore && stage.getX() + stage.getWidth() > screen.getMaxX()) {
            stage.setX(screen.getMaxX() - stage.getWidth());
        }
        if (stage.getHeight() > heightBefore && stage.getY() + stage.getHeight() > screen.getMaxY()) {
            stage.setY(screen.getMaxY() - stage.getHeight());
        }
    }

    private void shown() {
        wanted = new Rectangle2D(
                stage.getX(),
                stage.getY(),
                stage.getScene().getWidth(),
                stage.getScene().getHeight());
        shownMs = clock.elapsedMs();
        moved();
    }

    /** Checks the bounds if they have been at rest for long enough since they last changed. */
    void settle() {
        if (movedMs.isPresent() && clock.elapsedMs() - movedMs.getAsLong() >= REST_MS) {
            movedMs = OptionalLong.empty();
            restoreBounds();
        }
    }

    /**
     * Saves the bounds only if the user has changed them, so that a size given at start-up does not become permanent.
     */
    private void remember(ObjectProperty<Preferences> preferences) {
        String last = WindowPlace.of(stage);
        if (!first.isEmpty() && !first.equals(last) && !stage.isFullScreen()) {
            preferences.set(preferences.get().withPlace(last));
        }
    }

    /**
     * Restores the saved bounds. If there are none that fit, it shrinks the window to the screen, where JavaFX centres
     * it.
     */
    static void place(Stage stage, String last, Rectangle2D screenBounds) {
        WindowPlace place = WindowPlace.parse(last).orElse(null);
        if (place != null) {
            stage.setX(place.x());
            stage.setY(place.y());
            stage.setWidth(place.width());
            stage.setHeight(place.height());
        } else {
            double widthMax = screenBounds.getWidth() - 2 * MARGIN_PX;
            double heightMax = screenBounds.getHeight() - 2 * MARGIN_PX;
            if (stage.getScene().getWidth() > widthMax || stage.getScene().getHeight() > heightMax) {
                stage.setWidth(Math.min(stage.getScene().getWidth(), widthMax));
                stage.setHeight(Math.min(stage.getScene().getHeight(), heightMax));
            }
        }
        stage.setMaximized(last.equals(WindowPlace.MAXIMIZED));
    }

    private void moved() {
        if (wanted != null && clock.elapsedMs() - shownMs < WATCHED_MS) {
            movedMs = OptionalLong.of(clock.elapsedMs());
        }
    }

    private void restoreBounds() {
        boolean atMinimum = stage.getWidth() <= stage.getMinWidth() + NEAR
                && stage.getHeight() <= stage.getMinHeight() + NEAR
                && (wanted.getWidth() > stage.getMinWidth() || wanted.getHeight() > stage.getMinHeight());
        boolean offScreen = stage.getY() < 0 && wanted.getMinY() >= 0;
        if ((atMinimum || offScreen) && !stage.isMaximized() && !stage.isFullScreen()) {
            stage.setWidth(
                    wanted.getWidth() + stage.getWidth() - stage.getScene().getWidth());
            stage.setHeight(
                    wanted.getHeight() + stage.getHeight() - stage.getScene().getHeight());
            stage.setX(wanted.getMinX());
            stage.setY(wanted.getMinY());
        } else if (first.isEmpty()) {
            first = WindowPlace.of(stage);
        }
    }
}
