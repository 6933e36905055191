package org.gavel.desktop.screens.election;

import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.ui.Labels;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** One stage in the step bar: a progress line above its name. A finished stage has a tick in place of its number. */
final class StageMark extends VBox {
    private static final PseudoClass DONE = PseudoClass.getPseudoClass("done");
    private static final PseudoClass CURRENT = PseudoClass.getPseudoClass("current");
    /** All stages ask for the same, too large width, so that they shrink to equal shares where their names fit. */
    private static final double SHARED_WIDTH = 1_000;

    private final Stage stage;
    private final Region fill = new Region();
    private final StackPane track = new StackPane(fill);
    private final Label name = Labels.untruncated("", "small");
    private final FontIcon tick = new FontIcon(Feather.CHECK);

    StageMark(Stage stage) {
        this.stage = stage;
        getStyleClass().add("stage");
        track.getStyleClass().add("stage-track");
        track.setAlignment(Pos.CENTER_LEFT);
        fill.getStyleClass().add("stage-fill");
        setPrefWidth(SHARED_WIDTH);
        getChildren().addAll(track, name);
    }

    void show(StepModel step) {
        int place = step.order().indexOf(stage);
        boolean done = place < step.order().indexOf(step.stage());
        boolean current = stage == step.stage();
        pseudoClassStateChanged(DONE, done);
        pseudoClassStateChanged(CURRENT, current);
        name.setText((done ? "" : place + 1 + "  ") + step.stages().get(stage));
        name.setGraphic(done ? tick : null);
        fill.setMaxWidth(done ? Double.MAX_VALUE : current ? Math.round(track.getWidth() * step.progress()) : 0);
    }
}
