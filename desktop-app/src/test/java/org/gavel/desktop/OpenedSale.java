package org.gavel.desktop;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.ToggleButton;
import javafx.stage.Window;
import org.gavel.desktop.launch.SecondProcess;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;

/**
 * The program that {@link WindowSaleMeasurement} starts: the real app with an observer on its JavaFX thread. Once the
 * window has content and is connected, the observer waits, opens the Auctions screen, and prints how many milliseconds
 * it took to show the whole sale.
 */
final class OpenedSale {
    /** The system property that says how long the observer waits. */
    static final String PAUSE = "gavel.pauseMs";
    /** The system property with the number of the current lot. */
    static final String LOT = "gavel.lot";

    private OpenedSale() {}

    public static void main(String[] args) throws IOException {
        if (SecondProcess.isWanted()) {
            System.exit(SecondProcess.run(OpenedSale.class, List.of(args)));
        }
        GavelDesktop.main(args);
        // This runs after the app's own first task, which shows the window.
        Platform.runLater(() -> new Observer(Window.getWindows().get(0).getScene()).start());
    }

    /** Measures the time. Whatever one pulse lays out is certain to be on the screen two pulses later. */
    private static final class Observer extends AnimationTimer {
        private final Scene scene;
        private final long pauseNs = TimeUnit.MILLISECONDS.toNanos(Long.getLong(PAUSE));
        private final String lot = System.getProperty(LOT);
        private long readyNs;
        private long askedNs;
        private int pulsesSince = -1;

        private Observer(Scene scene) {
            this.scene = scene;
        }

        @Override
        public void handle(long pulseNs) {
            long nowNs = System.nanoTime();
            if (readyNs == 0) {
                readyNs = StartedWindow.hasContent(scene) && scene.lookup(".node-figure") != null ? nowNs : 0;
            } else if (askedNs == 0) {
                if (nowNs - readyNs >= pauseNs) {
                    askedNs = nowNs;
                    ((ToggleButton) scene.lookup("#" + Ids.rail(ScreenId.AUCTIONS))).fire();
                }
            } else if (pulsesSince < 0) {
                pulsesSince = isFullyShown() ? 0 : -1;
            } else if (++pulsesSince == 2) {
                System.out.println(TimeUnit.NANOSECONDS.toMillis(nowNs - askedNs));
                System.out.flush();
                stop();
            }
        }

        /** Returns whether the list has scrolled to the current lot and its details are shown. */
        private boolean isFullyShown() {
            return scene.lookup("#lot-label") instanceof Label title
                    && title.getText().startsWith("Lot " + lot + " ")
                    && title.getWidth() > 0
                    && scene.lookup("#" + Ids.Sale.LOTS).lookupAll(".table-cell").stream()
                            .anyMatch(this::isOfLot);
        }

        private boolean isOfLot(Node cell) {
            return cell instanceof TableCell<?, ?> text && lot.equals(text.getText()) && text.getWidth() > 0;
        }
    }
}
