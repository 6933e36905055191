package org.gavel.desktop.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.application.Platform;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextInputControl;
import javafx.stage.Window;
import javafx.util.Duration;
import org.gavel.desktop.GavelDesktop;
import org.gavel.desktop.launch.SecondProcess;

/**
 * Runs the real app and keeps a file with what its windows say, so that a test in another process can read them as a
 * user would. Each line has a text. For a button that can be pressed, a tab and its place on the screen follow. A
 * button or a field also has a line with {@code #} and its ID.
 */
public final class ReadableDesktop {
    /** Names the file. */
    static final String VARIABLE = "READABLE_SCREEN";
    /** Starts the line with the ID of the control that has the focus. */
    static final String FOCUS = "focus: ";

    private static final Duration INTERVAL = Duration.millis(200);

    private ReadableDesktop() {}

    public static void main(String[] args) throws IOException {
        if (SecondProcess.isWanted()) {
            System.exit(SecondProcess.run(ReadableDesktop.class, List.of(args)));
        }
        GavelDesktop.main(args);
        Path file = Path.of(System.getenv(VARIABLE));
        Platform.runLater(() -> {
            // A control that was just added has its place only after the next layout.
            AtomicBoolean due = new AtomicBoolean();
            Window.getWindows().get(0).getScene().addPostLayoutPulseListener(() -> {
                if (due.getAndSet(false)) {
                    write(file);
                }
            });
            Timeline timer = new Timeline(new KeyFrame(INTERVAL, event -> {
                due.set(true);
                Platform.requestNextPulse();
            }));
            timer.setCycleCount(Animation.INDEFINITE);
            timer.play();
        });
    }

    private static void write(Path file) {
        List<String> lines = new ArrayList<>();
        for (Window window : Window.getWindows()) {
            if (window.isFocused() && window.getScene().getFocusOwner() != null) {
                lines.add(FOCUS + window.getScene().getFocusOwner().getId());
            }
            read(window.getScene().getRoot(), lines);
        }
        try {
            Files.move(Files.write(file.resolveSibling("screen.new"), lines), file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void read(Node node, List<String> lines) {
        if (!node.isVisible()) {
            return;
        }
        String text = node instanceof Labeled label
                ? label.getText()
                : node instanceof TextInputControl field ? field.getText() : null;
        boolean inMenu =
                node.getParent() != null && node.getParent().getStyleClass().contains("menu-item");
        boolean takesClicks =
                node instanceof ButtonBase || inMenu || node instanceof TextInputControl && node.getId() != null;
        Bounds bounds = takesClicks && !node.isDisabled() ? node.localToScreen(node.getLayoutBounds()) : null;
        String place = bounds == null ? "" : "\t" + (int) bounds.getCenterX() + " " + (int) bounds.getCenterY();
        if (bounds != null && node.getId() != null) {
            lines.add("#" + node.getId() + place);
        }
        if (text != null && !text.isEmpty()) {
            lines.add(text.replaceAll("\\p{Cf}", "").replaceAll("\\s+", " ") + place);
        }
        if (node instanceof Parent parent) {
            parent.getChildrenUnmodifiable().forEach(child -> read(child, lines));
        }
    }
}
