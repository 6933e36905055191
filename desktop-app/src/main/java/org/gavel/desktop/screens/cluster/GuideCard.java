package org.gavel.desktop.screens.cluster;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.screens.cluster.GuideModel.State;
import org.gavel.desktop.screens.cluster.GuideModel.Step;
import org.gavel.desktop.screens.cluster.GuideModel.Task;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** Shows the guide's three steps as buttons. */
final class GuideCard {
    private static final PseudoClass DONE = PseudoClass.getPseudoClass("done");
    private static final PseudoClass CURRENT = PseudoClass.getPseudoClass("current");
    private static final PseudoClass OFFERED = PseudoClass.getPseudoClass("offered");

    private final GuideModel model;
    private final Node root;
    private final Map<Task, StepButton> buttons = new EnumMap<>(Task.class);
    private List<Step> shown = List.of();
    private Task current;

    @FXML
    private Label progress;

    @FXML
    private Button lessons;

    @FXML
    private Button hide;

    @FXML
    private HBox steps;

    GuideCard(Desk desk, GuideModel model, Consumer<Task> perform) {
        this.model = model;
        root = Fxml.load(this, "guide.fxml");
        lessons.setOnAction(event -> desk.open(ScreenId.LEARN));
        hide.setOnAction(
                event -> desk.preferences().set(desk.preferences().get().withGuideHidden(true)));
        for (Task task : Task.values()) {
            StepButton button = new StepButton(task);
            // A waiting step ignores the click instead of being disabled, because it must keep the keyboard focus.
            button.setOnAction(event -> {
                if (model.isOffered(task)) {
                    perform.accept(task);
                }
            });
            buttons.put(task, button);
            steps.getChildren().add(button);
        }
    }

    Node node() {
        return root;
    }

    /** Shows the model's state. A focus that is on a step moves on when that step is done. */
    void show() {
        if (model.steps().equals(shown)) {
            return;
        }
        shown = model.steps();
        Task before = current;
        current = model.current().orElse(null);
        progress.setText(model.progress());
        Visibility.show(current == null, lessons);
        shown.forEach(step -> buttons.get(step.task()).show(step, step.task() == current));
        if (current != before
                && before != null
                && root.getScene() != null
                && root.getScene().getFocusOwner() == buttons.get(before)) {
            focus();
        }
    }

    /** Moves the keyboard focus to the step that is next. */
    void focus() {
        (current == null ? lessons : buttons.get(current)).requestFocus();
    }

    /** A numbered badge, a title and a line of detail. */
    private static final class StepButton extends Button {
        private final Label badge = Labels.of("", "step-badge");
        private final Label detail = Labels.of("", "step-detail");
        private final FontIcon tick = new FontIcon(Feather.CHECK);

        StepButton(Task task) {
            setId(
                    switch (task) {
                        case START -> ClusterIds.GUIDE_START;
                        case BID -> ClusterIds.GUIDE_BID;
                        case KILL -> ClusterIds.GUIDE_KILL;
                    });
            getStyleClass().add("guide-step");
            detail.setWrapText(true);
            VBox words = new VBox(Labels.of(task.title(), "step-title"), detail);
            words.getStyleClass().add("step-words");
            HBox content = new HBox(badge, words);
            content.getStyleClass().add("step-content");
            content.prefWidthProperty().bind(widthProperty());
            content.prefHeightProperty().bind(heightProperty());
            setGraphic(content);
            setMinSize(0, 0);
            setPrefSize(1, 1);
            setMaxSize(Double.MAX_VALUE, Double.MAX_VALUE);
            HBox.setHgrow(this, Priority.ALWAYS);
        }

        void show(Step step, boolean isCurrent) {
            boolean done = step.state() == State.DONE;
            int number = step.task().ordinal() + 1;
            badge.setText(done ? "" : String.valueOf(number));
            badge.setGraphic(done ? tick : null);
            detail.setText(ReadingOrder.leftToRight(step.detail()));
            pseudoClassStateChanged(DONE, done);
            pseudoClassStateChanged(CURRENT, isCurrent);
            pseudoClassStateChanged(OFFERED, step.state() == State.OFFERED);
            String state =
                    switch (step.state()) {
                        case DONE -> ", done";
                        case WAITING -> ", not available yet";
                        case OFFERED -> "";
                    };
            setAccessibleText("Step " + number + ": " + step.task().title() + state + ". " + step.detail());
        }
    }
}
