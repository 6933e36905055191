package org.gavel.desktop;

import java.io.IOException;
import java.util.List;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.application.Platform;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Label;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.util.Duration;
import org.gavel.desktop.launch.SecondProcess;
import org.gavel.desktop.ui.Visibility;

/**
 * Runs the real app and prints what a user would see before pressing the next key, whenever that changes. It only
 * reads, so a test in another process can wait for conditions while all input comes from the window system.
 */
public final class ObservedDesktop {
    /** Starts each printed line; tab-separated {@code name=value} fields follow. */
    public static final String PREFIX = "observed\t";

    private static final Duration INTERVAL = Duration.millis(40);
    private static final List<PseudoClass> NEXT_STEP =
            List.of(PseudoClass.getPseudoClass("current"), PseudoClass.getPseudoClass("offered"));

    private String printed = "";

    private ObservedDesktop() {}

    public static void main(String[] args) throws IOException {
        if (SecondProcess.isWanted()) {
            System.exit(SecondProcess.run(ObservedDesktop.class, List.of(args)));
        }
        GavelDesktop.main(args);
        Platform.runLater(() -> {
            ObservedDesktop observer = new ObservedDesktop();
            Timeline timer = new Timeline(new KeyFrame(INTERVAL, event -> observer.print()));
            timer.setCycleCount(Animation.INDEFINITE);
            timer.play();
        });
    }

    private void print() {
        List<Stage> stages = Window.getWindows().stream()
                .filter(Stage.class::isInstance)
                .map(Stage.class::cast)
                .toList();
        if (stages.isEmpty()) {
            return;
        }
        Stage main = stages.get(0);
        Node focus = stages.stream()
                .filter(Stage::isFocused)
                .findFirst()
                .map(stage -> stage.getScene().getFocusOwner())
                .orElse(null);
        Node step = main.getScene().getRoot().lookupAll(".guide-step").stream()
                .filter(button -> button.getPseudoClassStates().containsAll(NEXT_STEP))
                .findFirst()
                .orElse(null);
        Node result = main.getScene().lookup("#election-result-headline");
        String line = PREFIX
                + String.join(
                        "\t",
                        "maximised=" + main.isMaximized(),
                        "focus=" + (focus == null ? "" : focus.getId() == null ? focus.toString() : focus.getId()),
                        "guide=" + (step == null ? "" : step.getId()),
                        "steps="
                                + (main.getScene().lookup("#election-steps") instanceof Parent bar
                                        && Visibility.isVisible(bar)),
                        "result=" + (result instanceof Label label ? label.getText() : ""));
        if (!line.equals(printed)) {
            printed = line;
            System.out.println(line);
        }
    }
}
