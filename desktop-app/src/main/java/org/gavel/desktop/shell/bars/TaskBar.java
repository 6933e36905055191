package org.gavel.desktop.shell.bars;

import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.gavel.desktop.feed.Exercise;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** Keeps an exercise's task in sight while the student works on it, and says when it is solved. */
final class TaskBar extends HBox {
    private final Label task = Labels.wrapping("");
    private final Label solved = Labels.untruncated("Solved", "chip", "good");

    TaskBar(Desk desk) {
        setId("exercise-bar");
        getStyleClass().add("task-bar");
        task.setMaxWidth(Double.MAX_VALUE);
        setHgrow(task, Priority.ALWAYS);
        solved.setId("exercise-solved");
        solved.setGraphic(new FontIcon(Feather.CHECK));
        Button back = new Button("Back to Learn");
        back.setId("exercise-back");
        back.getStyleClass().add("link");
        back.setMinWidth(USE_PREF_SIZE);
        back.setOnAction(event -> desk.open(ScreenId.LEARN));
        getChildren().addAll(Labels.untruncated("Your task", "title"), task, solved, back);
        Visibility.show(false, this);
    }

    void show(Optional<Exercise> exercise) {
        Visibility.show(exercise.isPresent(), this);
        exercise.ifPresent(shown -> {
            task.setText(ReadingOrder.leftToRight(shown.task()));
            Visibility.show(shown.solved().isDone(), solved);
        });
    }
}
