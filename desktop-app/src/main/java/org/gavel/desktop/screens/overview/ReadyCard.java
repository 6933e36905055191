package org.gavel.desktop.screens.overview;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The card "Get ready". The first step that is not done stands out. */
final class ReadyCard extends VBox {
    private final Label heading = Labels.of("", "headline");
    private final Label progress = Labels.of("", "small", "subtle");
    private final Button other = new Button();
    private final HBox bars = new HBox();
    private final List<Row> rows = new ArrayList<>();
    private final boolean readOnly;
    private final Consumer<ReadyStep> onStep;
    private List<ReadyStep> shown = List.of();
    private ReadyStep.Stage reached = ReadyStep.Stage.PREPARATION;
    private ReadyStep.Stage stage = reached;

    /** @param onOtherStage is called when the user has asked for the steps of the other stage */
    ReadyCard(boolean readOnly, Consumer<ReadyStep> onStep, Runnable onOtherStage) {
        this.readOnly = readOnly;
        this.onStep = onStep;
        getStyleClass().add("card");
        progress.setId("ready-progress");
        progress.setWrapText(true);
        progress.setMinHeight(USE_PREF_SIZE);
        progress.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(progress, Priority.ALWAYS);
        heading.setMinWidth(USE_PREF_SIZE);
        other.setId("ready-other");
        other.getStyleClass().add("link");
        other.setMinWidth(USE_PREF_SIZE);
        other.setOnAction(pressed -> {
            stage = stage.other();
            onOtherStage.run();
        });
        HBox head = new HBox(heading, progress, other);
        head.setId("ready-head");
        head.getStyleClass().add("ready-head");
        bars.getStyleClass().add("ready-bars");
        getChildren().addAll(head, bars);
    }

    /** Returns the stage to show: the one that the event has reached, unless the user has turned to the other since. */
    ReadyStep.Stage follow(ReadyStep.Stage now) {
        stage = now == reached ? stage : now;
        reached = now;
        Visibility.show(reached == ReadyStep.Stage.EVENING, other);
        return stage;
    }

    /**
     * Shows the steps.
     *
     * @param known false until the event has answered
     * @param placeholder what the card says until then
     */
    void show(List<ReadyStep> steps, boolean known, String placeholder) {
        long done = steps.stream().filter(ReadyStep::done).count();
        progress.setText(known ? done + " of " + steps.size() + " steps done" : placeholder);
        if (steps.equals(shown) && known == bars.isVisible()) {
            return;
        }
        if (shown.isEmpty() || shown.get(0).kind() != steps.get(0).kind()) {
            build(steps);
        }
        bars.setVisible(known);
        rows.forEach(row -> row.setVisible(known));
        shown = steps;
        // Once the last step is done, a step that was skipped is no longer the next one.
        ReadyStep next = steps.get(steps.size() - 1).done()
                ? null
                : steps.stream().filter(step -> !step.done()).findFirst().orElse(null);
        for (int i = 0; i < steps.size(); i++) {
            bars.getChildren().get(i).getStyleClass().setAll("ready-bar", i < done ? "done" : "open");
            rows.get(i).show(steps.get(i), i + 1, steps.get(i) == next);
        }
    }

    private void build(List<ReadyStep> steps) {
        heading.setText(stage.title());
        other.setText(stage == ReadyStep.Stage.EVENING ? "Preparation" : "Back");
        getChildren().removeAll(rows);
        rows.clear();
        bars.getChildren().clear();
        for (ReadyStep step : steps) {
            int index = rows.size();
            Region bar = new Region();
            HBox.setHgrow(bar, Priority.ALWAYS);
            bars.getChildren().add(bar);
            Row row = new Row(step.kind());
            row.button.setOnAction(pressed -> onStep.accept(shown.get(index)));
            VBox.setVgrow(row, Priority.ALWAYS);
            rows.add(row);
        }
        getChildren().addAll(rows);
    }

    private final class Row extends HBox {
        private final Label mark = Labels.of("", "step-mark");
        private final Label detail = Labels.wrapping("", "small", "subtle");
        private final Button button = new Button();

        Row(ReadyStep.Kind kind) {
            String id = "ready-" + kind.name().toLowerCase(Locale.ROOT);
            button.setId(id);
            button.setMinWidth(USE_PREF_SIZE);
            detail.setId(id + "-detail");
            VBox words = new VBox(Labels.wrapping(kind.title(), "strong", "step-title"), detail);
            words.getStyleClass().add("words");
            HBox.setHgrow(words, Priority.ALWAYS);
            getChildren().addAll(mark, words, button);
        }

        void show(ReadyStep step, int number, boolean next) {
            getStyleClass().setAll("ready-step", step.done() ? "done" : next ? "next" : "open");
            mark.setText(step.done() ? "" : Integer.toString(number));
            mark.setGraphic(step.done() ? new FontIcon(Feather.CHECK) : null);
            mark.setAccessibleText(step.done() ? "Done" : "Not done");
            detail.setText(step.detail());
            button.setText(step.button());
            button.getStyleClass().setAll("button", step.done() ? "link" : next ? "accent" : "plain");
            Visibility.show(!step.button().isEmpty() && !readOnly, button);
        }
    }
}
