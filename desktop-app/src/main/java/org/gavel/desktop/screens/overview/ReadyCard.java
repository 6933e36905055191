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
    private final Label progress = Labels.of("", "small", "subtle");
    private final HBox bars = new HBox();
    private final List<Row> rows = new ArrayList<>();
    private final boolean readOnly;
    private List<ReadyStep> shown = List.of();

    ReadyCard(boolean readOnly, Consumer<ReadyStep> onStep) {
        this.readOnly = readOnly;
        getStyleClass().add("card");
        progress.setId("ready-progress");
        HBox head = new HBox(Labels.of("Get ready", "headline"), progress);
        head.getStyleClass().add("ready-head");
        bars.getStyleClass().add("ready-bars");
        getChildren().addAll(head, bars);
        for (ReadyStep.Kind kind : ReadyStep.Kind.values()) {
            Region bar = new Region();
            HBox.setHgrow(bar, Priority.ALWAYS);
            bars.getChildren().add(bar);
            Row row = new Row(kind);
            row.button.setOnAction(pressed -> onStep.accept(shown.get(kind.ordinal())));
            VBox.setVgrow(row, Priority.ALWAYS);
            rows.add(row);
        }
        getChildren().addAll(rows);
    }

    /** @param known false until the event has said what it holds, so that no step is wrongly called undone */
    void show(List<ReadyStep> steps, boolean known) {
        if (steps.equals(shown) && known == bars.isVisible()) {
            return;
        }
        bars.setVisible(known);
        rows.forEach(row -> row.setVisible(known));
        shown = steps;
        long done = steps.stream().filter(ReadyStep::done).count();
        progress.setText(known ? done + " of " + steps.size() + " steps done" : "Waiting for the event…");
        // Once bidding has started, a step that was skipped is no longer the next one.
        ReadyStep next = steps.get(ReadyStep.Kind.BIDDING.ordinal()).done()
                ? null
                : steps.stream().filter(step -> !step.done()).findFirst().orElse(null);
        for (int i = 0; i < steps.size(); i++) {
            bars.getChildren().get(i).getStyleClass().setAll("ready-bar", i < done ? "done" : "open");
            rows.get(i).show(steps.get(i), steps.get(i) == next);
        }
    }

    /** Presses a step's button, if it has one. */
    void press(ReadyStep.Kind kind) {
        Button button = rows.get(kind.ordinal()).button;
        if (Visibility.isVisible(button)) {
            button.fire();
        }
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

        void show(ReadyStep step, boolean next) {
            getStyleClass().setAll("ready-step", step.done() ? "done" : next ? "next" : "open");
            mark.setText(step.done() ? "" : Integer.toString(step.kind().ordinal() + 1));
            mark.setGraphic(step.done() ? new FontIcon(Feather.CHECK) : null);
            mark.setAccessibleText(step.done() ? "Done" : "Not done");
            detail.setText(step.detail());
            button.setText(step.button());
            button.getStyleClass().setAll("button", step.done() ? "link" : next ? "accent" : "plain");
            Visibility.show(!step.button().isEmpty() && !readOnly, button);
        }
    }
}
