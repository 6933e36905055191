package org.gavel.desktop.screens.learn;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import javafx.fxml.FXML;
import javafx.geometry.Bounds;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.screens.learn.lesson.Lesson;
import org.gavel.desktop.screens.learn.lesson.LessonLibrary.Topic;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The list of lessons, grouped by course topic. */
final class LessonsCard {
    private final List<Label> marks = new ArrayList<>();
    private final List<Button> titles = new ArrayList<>();
    private final VBox root;

    @FXML
    private Button file;

    @FXML
    private Button ring;

    @FXML
    private Button results;

    @FXML
    private Label progress;

    @FXML
    private Label error;

    @FXML
    private ScrollPane scroll;

    @FXML
    private VBox list;

    /**
     * Builds the list.
     *
     * @param lessons the lessons of all topics, in order
     * @param begin receives the index of the selected lesson
     * @param open asks the user for a lesson file
     * @param save saves the student's results
     * @param layOut asks the user for an experiment
     */
    LessonsCard(
            List<Topic> topics,
            List<Lesson> lessons,
            IntConsumer begin,
            Runnable open,
            Runnable save,
            Runnable layOut) {
        root = Fxml.load(this, "lessons-card.fxml");
        file.setOnAction(event -> open.run());
        ring.setOnAction(event -> layOut.run());
        results.setOnAction(event -> save.run());
        for (Topic topic : topics) {
            list.getChildren().add(Labels.of(topic.title(), "lesson-topic"));
            for (int i = 0; i < topic.names().size(); i++) {
                list.getChildren().add(row(lessons.get(titles.size()), titles.size(), begin));
            }
        }
        showError("");
    }

    Region root() {
        return root;
    }

    /**
     * Shows an error in a lesson file, or hides the message if it is empty. The message stays visible while the author
     * fixes the file.
     */
    void showError(String sentence) {
        error.setText(sentence);
        Visibility.show(!sentence.isEmpty(), error);
    }

    /** Enables the button that saves the results. */
    void offerResults(boolean any) {
        results.setDisable(!any);
    }

    /** Moves the focus to the lesson with this index. */
    void focus(int index) {
        titles.get(Math.min(index, titles.size() - 1)).requestFocus();
    }

    /** Marks the lessons that have been completed. */
    void mark(IntPredicate done) {
        int count = 0;
        for (int i = 0; i < marks.size(); i++) {
            marks.get(i).setVisible(done.test(i));
            titles.get(i).setAccessibleHelp(done.test(i) ? "done" : null);
            count += done.test(i) ? 1 : 0;
        }
        progress.setText(count + " of " + marks.size() + " done");
    }

    /** Builds one row. The whole row is clickable, and its title takes the keyboard focus. */
    private HBox row(Lesson lesson, int index, IntConsumer begin) {
        Button title = new Button(lesson.title());
        title.setId(Ids.Learn.lesson(index + 1));
        titles.add(title);
        title.getStyleClass().add("lesson-title");
        title.setWrapText(true);
        title.setAccessibleText("Lesson " + (index + 1) + ", " + lesson.title() + ", " + lesson.minutes() + " minutes. "
                + lesson.idea());
        title.setOnAction(event -> begin.accept(index));
        Label mark = Labels.untruncated("Done", "chip", "good");
        mark.setGraphic(new FontIcon(Feather.CHECK));
        mark.managedProperty().bind(mark.visibleProperty());
        marks.add(mark);
        VBox texts = new VBox(title, Labels.wrapping(lesson.idea(), "subtle", "small", "lesson-idea"));
        HBox.setHgrow(texts, Priority.ALWAYS);
        HBox row = new HBox(
                Labels.of(String.valueOf(index + 1), "lesson-number"),
                texts,
                mark,
                Labels.untruncated(lesson.minutes() + " min", "caption"));
        row.getStyleClass().addAll("lesson-row", "lesson-head");
        row.setOnMouseClicked(event -> begin.accept(index));
        title.focusedProperty().addListener((property, before, focused) -> {
            if (focused && !title.isPressed()) {
                reveal(row.getBoundsInParent());
            }
        });
        return row;
    }

    /** Scrolls just far enough to bring a row into view. */
    private void reveal(Bounds row) {
        double viewport = scroll.getViewportBounds().getHeight();
        double overflow = list.getHeight() - viewport;
        if (overflow > 0) {
            double top = Math.min(scroll.getVvalue() * overflow, row.getMinY() - row.getHeight());
            scroll.setVvalue(Math.max(0, Math.max(top, row.getMaxY() - viewport)) / overflow);
        }
    }
}
