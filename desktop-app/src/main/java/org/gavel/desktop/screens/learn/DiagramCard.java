package org.gavel.desktop.screens.learn;

import java.util.Locale;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.screens.learn.lesson.Diagram;
import org.gavel.desktop.screens.learn.lesson.Diagram.Cell;
import org.gavel.desktop.screens.learn.lesson.Diagram.Row;
import org.gavel.desktop.screens.learn.lesson.Diagram.Table;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The card beside a lesson's ring: a message diagram, tables of the parties' state, and buttons to step through. */
final class DiagramCard {
    private final MessageLanes lanes = new MessageLanes();
    private final FontIcon playIcon = new FontIcon(Feather.PLAY);
    private final VBox root;
    private DiagramPlayback playback;
    private Diagram shown;
    private boolean shownTall;

    @FXML
    private Label title;

    @FXML
    private Label past;

    @FXML
    private Label caption;

    @FXML
    private HBox controls;

    @FXML
    private Button back;

    @FXML
    private Button play;

    @FXML
    private Button step;

    @FXML
    private FlowPane tables;

    DiagramCard() {
        root = Fxml.load(this, "diagram-card.fxml");
        root.getChildren().add(root.getChildren().indexOf(tables), lanes);
        VBox.setVgrow(lanes, Priority.ALWAYS);
        back.setGraphic(new FontIcon(Feather.SKIP_BACK));
        play.setGraphic(playIcon);
        step.setGraphic(new FontIcon(Feather.SKIP_FORWARD));
        back.setOnAction(event -> playback.stepBack());
        play.setOnAction(event -> playback.toggle());
        step.setOnAction(event -> playback.stepForward());
    }

    Region root() {
        return root;
    }

    void setFontSize(double px) {
        lanes.setFontSize(px);
    }

    /**
     * Shows the playback's current frame.
     *
     * @param tall whether the card is beside the ring, where the tables below a message diagram each get a line
     */
    void show(DiagramPlayback current, boolean tall) {
        playback = current;
        controls.setVisible(playback.canStepBack() || playback.canStepForward());
        past.setVisible(playback.isInThePast());
        back.setDisable(!playback.canStepBack());
        step.setDisable(!playback.canStepForward());
        play.setText(playback.isPlaying() ? "Pause" : playback.canStepForward() ? "Play" : "Replay");
        playIcon.setIconCode(playback.isPlaying() ? Feather.PAUSE : Feather.PLAY);
        Diagram diagram = playback.current();
        if (diagram.equals(shown) && tall == shownTall) {
            return;
        }
        shownTall = tall;
        shown = diagram;
        title.setText(diagram.title());
        caption.setText(diagram.caption());
        Visibility.show(!diagram.lanes().isEmpty(), lanes);
        lanes.show(diagram);
        tables.getChildren().clear();
        for (Table table : diagram.tables()) {
            Region box = grid(table);
            if (tall && !diagram.lanes().isEmpty()) {
                box.prefWidthProperty().bind(tables.widthProperty());
            }
            tables.getChildren().add(box);
        }
    }

    /** Handles the same keys as an election's step bar, and returns whether the key was one of them. */
    boolean onKey(KeyEvent event) {
        if (root.getParent() == null || event.isShortcutDown()) {
            return false;
        }
        switch (event.getCode()) {
            case COMMA -> playback.stepBack();
            case PERIOD -> playback.stepForward();
            case P -> playback.toggle();
            default -> {
                return false;
            }
        }
        return true;
    }

    private static Region grid(Table table) {
        GridPane grid = new GridPane();
        grid.getStyleClass().add("diagram-table");
        for (Row row : table.rows()) {
            Pane cells = new HBox();
            cells.getStyleClass().add("diagram-cells");
            row.cells().forEach(cell -> cells.getChildren().add(cell(cell)));
            if (row.cells().isEmpty()) {
                cells.getChildren().add(Labels.untruncated("empty", "caption", "diagram-empty"));
            }
            grid.addRow(
                    grid.getRowCount(),
                    Labels.untruncated(row.name(), "strong", "small"),
                    Labels.untruncated(row.note(), "caption"),
                    cells);
        }
        VBox box = new VBox(Labels.untruncated(table.title(), "caption", "strong"), grid);
        box.getStyleClass().add("diagram-box");
        return box;
    }

    private static Label cell(Cell cell) {
        String tone = cell.tone().name().toLowerCase(Locale.ROOT);
        Label label = Labels.of(cell.text(), "diagram-cell", "tone-" + tone);
        switch (cell.tone()) {
            case DONE -> label.setGraphic(new FontIcon(Feather.CHECK));
            case WAITING -> label.setGraphic(new FontIcon(Feather.CLOCK));
            case REJECTED -> label.setGraphic(new FontIcon(Feather.X));
            default -> label.setGraphic(null);
        }
        if (label.getGraphic() != null) {
            label.setAccessibleHelp(tone);
        }
        return label;
    }
}
