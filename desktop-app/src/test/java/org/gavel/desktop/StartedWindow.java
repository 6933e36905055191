package org.gavel.desktop;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.stage.Window;
import org.gavel.desktop.ui.Ids;

/**
 * Tells {@link WindowStartMeasurement} on standard output what is on the screen. It is named as the configuration class of Java's logging, which creates it in
 * any process that starts the toolkit, so the program runs from its real main class.
 */
public final class StartedWindow {
    private static final int DEMO_NODES = 7;
    private static final long POLL_NS = 20_000_000;

    private record Sight(String word, Predicate<Scene> isThere) { }

    public StartedWindow() {
        Thread watch = new Thread(StartedWindow::watch, "bystander");
        watch.setDaemon(true);
        watch.start();
    }

    private static void watch() {
        Thread[] threads = new Thread[64];
        while (Arrays.stream(threads, 0, Thread.enumerate(threads)).noneMatch(thread -> thread.getName().equals("JavaFX Application Thread"))) {
            LockSupport.parkNanos(POLL_NS);
        }
        Platform.runLater(StartedWindow::attach);
    }

    private static void attach() {
        if (Window.getWindows().isEmpty()) {
            Platform.runLater(StartedWindow::attach);
        } else {
            new Bystander(Window.getWindows().get(0).getScene()).start();
        }
    }

    /** What a pulse lays out is on the screen for certain two pulses later. */
    private static final class Bystander extends AnimationTimer {
        private final Scene scene;
        private final Deque<Sight> awaited = new ArrayDeque<>(List.of(new Sight("shown", StartedWindow::hasContent),
            new Sight("first-node", s -> !s.getRoot().lookupAll(".node-figure").isEmpty()),
            new Sight("all-nodes", s -> ((Label) s.lookup("#" + Ids.ALIVE_COUNT)).getText().equals(DEMO_NODES + " of " + DEMO_NODES + " nodes responding"))));
        private int pulsesSince = -1;

        private Bystander(Scene scene) {
            this.scene = scene;
        }

        @Override
        public void handle(long pulseNs) {
            if (pulsesSince < 0) {
                pulsesSince = awaited.element().isThere().test(scene) ? 0 : -1;
            } else if (++pulsesSince == 2) {
                System.out.println(awaited.remove().word());
                System.out.flush();
                pulsesSince = -1;
            }
            if (awaited.isEmpty()) {
                stop();
            }
        }
    }

    /** The screen in front has its size, and says something. */
    static boolean hasContent(Scene scene) {
        Pane area = (Pane) scene.lookup("#" + Ids.SCREEN_AREA);
        return area.getWidth() > 0 && area.lookupAll(".label").stream().anyMatch(node -> node instanceof Label label && label.getWidth() > 0 && !label.getText().isEmpty());
    }
}
