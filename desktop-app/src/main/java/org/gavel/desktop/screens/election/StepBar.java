package org.gavel.desktop.screens.election;

import java.util.ArrayList;
import java.util.List;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The card that shows the stages of a story, the current step's caption, and the player's controls. */
final class StepBar {
    private final StoryPlayer player;
    private final Runnable redraw;
    private final Region root;
    private final List<StageMark> marks = new ArrayList<>();
    private List<Stage> order = List.of();
    private final FontIcon playIcon = new FontIcon(Feather.PLAY);

    @FXML
    private HBox stages;

    @FXML
    private Label headline;

    @FXML
    private Label detail;

    @FXML
    private Label timing;

    @FXML
    private Button back;

    @FXML
    private Button play;

    @FXML
    private Button forward;

    @FXML
    private Button skip;

    @FXML
    private MenuButton pace;

    /**
     * Creates the bar.
     *
     * @param redraw shows the player's new position, so that no step is skipped between two frames
     */
    StepBar(StoryPlayer player, Runnable redraw) {
        this.player = player;
        this.redraw = redraw;
        root = Fxml.load(this, "step-bar.fxml");
        back.setGraphic(new FontIcon(Feather.SKIP_BACK));
        play.setGraphic(playIcon);
        forward.setGraphic(new FontIcon(Feather.SKIP_FORWARD));
        wire(back, "Previous step (,)", player::back);
        wire(play, "Play or pause (P)", () -> player.play(!player.isPlaying()));
        wire(forward, "Next step (.)", player::forward);
        wire(skip, "Skip to the end (S)", player::skip);
        for (Pace choice : Pace.values()) {
            MenuItem item = new MenuItem(choice.label());
            item.setOnAction(event -> player.pace(choice));
            pace.getItems().add(item);
        }
    }

    private void wire(Button button, String tip, Runnable action) {
        button.setTooltip(new Tooltip(tip));
        button.setOnAction(event -> act(action));
    }

    private void act(Runnable action) {
        action.run();
        redraw.run();
    }

    Region root() {
        return root;
    }

    /** Hides the bar's own pause button and speed menu, where a recording's bar has them. */
    void leavePaceToRecording(boolean isLeft) {
        Visibility.show(!isLeft, play);
        Visibility.show(!isLeft, pace);
    }

    private void arrange(List<Stage> wanted) {
        order = wanted;
        marks.clear();
        for (Stage stage : order) {
            StageMark mark = new StageMark(stage);
            mark.setOnMouseClicked(event -> act(() -> player.goTo(stage)));
            HBox.setHgrow(mark, Priority.ALWAYS);
            marks.add(mark);
        }
        stages.getChildren().setAll(marks);
    }

    void show(StepModel step) {
        if (!order.equals(step.order())) {
            arrange(step.order());
        }
        marks.forEach(mark -> mark.show(step));
        headline.setText(ReadingOrder.leftToRight(step.caption().headline()));
        detail.setText(ReadingOrder.leftToRight(step.caption().detail()));
        timing.setText(step.timing());
        back.setDisable(!step.canGoBack());
        forward.setDisable(!step.canGoOn());
        play.setText(player.isPlaying() ? "Pause" : "Play");
        playIcon.setIconCode(player.isPlaying() ? Feather.PAUSE : Feather.PLAY);
        pace.setText(player.pace().label());
    }
}
