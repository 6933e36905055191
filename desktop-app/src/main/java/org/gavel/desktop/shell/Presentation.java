package org.gavel.desktop.shell;

import java.util.List;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.scene.Parent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.stage.Stage;
import org.gavel.desktop.feed.SimulationControls;
import org.gavel.desktop.model.replay.ReplayControls;
import org.gavel.desktop.ui.ScreenId;

/**
 * Presentation mode. The window fills its screen and responds to the keys that a presenter's remote sends: Page Down,
 * Page Up, B or full stop, F5 and Esc. The style sheets hide the parts that an audience does not need, under the style
 * class {@code audience}.
 */
final class Presentation {
    private static final String AUDIENCE = "audience";
    private static final String BLACK = "black";
    private static final List<ScreenId> SHOWN =
            List.of(ScreenId.CLUSTER, ScreenId.AUCTIONS, ScreenId.TIMELINE, ScreenId.CHARTS);

    private final Stage stage;
    private final Parent root;
    private final Keys.Window window;

    /**
     * Installs presentation mode.
     *
     * @param stage a stage that already has its scene
     */
    Presentation(Stage stage, Keys.Window window) {
        this.stage = stage;
        this.window = window;
        root = stage.getScene().getRoot();
        stage.setFullScreenExitHint("");
        // Esc has other meanings too, so the app handles it instead of JavaFX.
        stage.setFullScreenExitKeyCombination(KeyCombination.NO_MATCH);
        stage.fullScreenProperty().addListener((property, before, now) -> {
            mark(AUDIENCE, now);
            mark(BLACK, false);
        });
        // A question must be visible, so it ends the black screen.
        window.overlays().openProperty().addListener((property, before, now) -> mark(BLACK, false));
        stage.getScene().addEventFilter(MouseEvent.ANY, this::onMouse);
    }

    ReadOnlyBooleanProperty isOn() {
        return stage.fullScreenProperty();
    }

    private boolean isBlack() {
        return root.getStyleClass().contains(BLACK);
    }

    private void mark(String what, boolean on) {
        root.getStyleClass().remove(what);
        if (on) {
            root.getStyleClass().add(what);
        }
    }

    /** Ignores the mouse while the screen is black, except that a click restores the picture. */
    private void onMouse(MouseEvent event) {
        if (isBlack()) {
            event.consume();
            if (event.getEventType() == MouseEvent.MOUSE_CLICKED) {
                mark(BLACK, false);
            }
        }
    }

    /**
     * Handles a key that is pressed without Ctrl or Alt.
     *
     * @param typing whether a text field has the focus, in which case it gets the letters, Esc and the page keys
     * @return whether the key was handled
     */
    boolean onKey(KeyEvent event, boolean typing) {
        boolean on = stage.isFullScreen();
        switch (event.getCode()) {
            case F11 -> {
                if (on || !window.front().present()) {
                    stage.setFullScreen(!on);
                }
            }
            case F5 -> {
                if (on) {
                    pause();
                } else {
                    stage.setFullScreen(true);
                }
            }
            default -> {
                return on && !typing && onRemoteKey(event);
            }
        }
        return true;
    }

    private boolean onRemoteKey(KeyEvent event) {
        boolean wasBlack = isBlack();
        switch (event.getCode()) {
            case B, PERIOD -> mark(BLACK, !wasBlack);
            case ESCAPE -> {
                if (!wasBlack) {
                    stage.setFullScreen(false);
                }
            }
            case PAGE_DOWN, PAGE_UP -> {
                if (!wasBlack && !window.front().onKey(event)) {
                    step(event.getCode() == KeyCode.PAGE_DOWN);
                }
            }
            default -> {
                // Other keys are ignored while the screen is black, so that none can kill a node.
                return wasBlack;
            }
        }
        if (wasBlack) {
            mark(BLACK, false);
        }
        return true;
    }

    private void step(boolean forward) {
        int here = SHOWN.indexOf(window.front().id());
        if (here < 0) {
            // This screen does not show the cluster, and the remote must not leave a lesson.
            return;
        }
        ReplayControls replay = ReplayControls.of(window.feed()).orElse(null);
        SimulationControls simulation = window.feed().simulation().orElse(null);
        if (replay != null) {
            replay.step(forward);
        } else if (simulation == null) {
            window.open(SHOWN.get(Math.max(0, Math.min(SHOWN.size() - 1, here + (forward ? 1 : -1)))));
        } else if (forward) {
            simulation.step();
        } else {
            simulation.back();
        }
    }

    private void pause() {
        ReplayControls.of(window.feed()).ifPresent(replay -> replay.play(!replay.playing()));
        window.feed()
                .simulation()
                .ifPresent(simulation -> simulation.paused(!simulation.dials().paused()));
    }
}
