package org.gavel.desktop.shell;

import javafx.animation.Animation;
import javafx.animation.PauseTransition;
import javafx.beans.property.ObjectProperty;
import javafx.geometry.Rectangle2D;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.WindowEvent;
import javafx.util.Duration;
import org.gavel.desktop.model.preferences.Preferences;

/**
 * Keeps the window's size and position, and restores them at the next start.
 *
 * <p>If the window manager responds late, JavaFX resets the window to its minimum size in the corner of the screen
 * shortly after it is shown. This class undoes that once the bounds have settled. Later on, a window of that size is
 * taken to be the user's choice.
 */
final class WindowSize {
    static final Duration REST = Duration.millis(250);
    private static final Duration WATCHED = Duration.seconds(10);
    /** The tolerance in pixels, because a window's bounds can be fractional. */
    private static final double NEAR = 1;
    /** The room on each side of a new window for its title bar and frame, whose size is unknown before it is shown. */
    private static final double MARGIN_PX = 32;

    private final Stage stage;
    /** The scene's size before the window manager responded, without the window's frame. */
    private final double width;

    private final double height;
    private final double x;
    private final double y;
    private final PauseTransition settleTimer = new PauseTransition(REST);
    private final PauseTransition watch = new PauseTransition(WATCHED);
    private String first = "";

    private WindowSize(Stage stage) {
        this.stage = stage;
        width = stage.getScene().getWidth();
        height = stage.getScene().getHeight();
        x = stage.getX();
        y = stage.getY();
        settleTimer.setOnFinished(event -> restoreBounds());
        stage.widthProperty().addListener(change -> moved());
        stage.heightProperty().addListener(change -> moved());
        stage.yProperty().addListener(change -> moved());
        watch.play();
        settleTimer.play();
    }

    /** Restores and tracks the stage's bounds. Call it before the stage is shown. */
    static void keep(Stage stage, ObjectProperty<Preferences> preferences) {
        place(stage, preferences.get().place(), Screen.getPrimary().getVisualBounds());
        stage.showingProperty().addListener((property, before, now) -> {
            if (now) {
                WindowSize size = new WindowSize(stage);
                stage.addEventHandler(WindowEvent.WINDOW_HIDING, hiding -> size.remember(preferences));
            }
        });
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
        if (watch.getStatus() == Animation.Status.RUNNING) {
            settleTimer.playFromStart();
        }
    }

    private void restoreBounds() {
        boolean atMinimum = stage.getWidth() <= stage.getMinWidth() + NEAR
                && stage.getHeight() <= stage.getMinHeight() + NEAR
                && (width > stage.getMinWidth() || height > stage.getMinHeight());
        boolean offScreen = stage.getY() < 0 && y >= 0;
        if ((atMinimum || offScreen) && !stage.isMaximized() && !stage.isFullScreen()) {
            stage.setWidth(width + stage.getWidth() - stage.getScene().getWidth());
            stage.setHeight(height + stage.getHeight() - stage.getScene().getHeight());
            stage.setX(x);
            stage.setY(y);
        } else if (first.isEmpty()) {
            first = WindowPlace.of(stage);
        }
    }
}
