package org.gavel.desktop.screens.cluster;

import javafx.geometry.HPos;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;

/** Draws {@link NodeBeliefs} at the top of the inspector. */
final class BeliefTable extends VBox {
    private final Label title = Labels.wrapping("", "strong");
    private final Label source = Labels.of("", "caption");
    private final GridPane grid = new GridPane();
    private NodeBeliefs shown;

    BeliefTable() {
        setId(ClusterIds.BELIEFS);
        getStyleClass().addAll("beliefs", "divided");
        grid.getStyleClass().add("belief-grid");
        getChildren().addAll(title, source, grid);
    }

    void show(NodeBeliefs beliefs) {
        title.setText(ReadingOrder.leftToRight("What " + beliefs.name() + " believes"));
        source.setText(beliefs.source());
        if (shown != null
                && shown.lines().equals(beliefs.lines())
                && shown.name().equals(beliefs.name())) {
            return;
        }
        shown = beliefs;
        grid.getChildren().clear();
        if (beliefs.differs()) {
            grid.addRow(0, new Region(), value(beliefs.name(), "caption"), value("The majority", "caption"));
        }
        for (NodeBeliefs.Line line : beliefs.lines()) {
            int row = grid.getRowCount();
            Label own =
                    beliefs.differs() && line.differs() ? value(line.own(), "strong", "bad-text") : value(line.own());
            grid.addRow(row, Labels.untruncated(line.topic(), "subtle"), own);
            if (beliefs.differs()) {
                grid.addRow(row, value(line.majority().isEmpty() ? "unknown" : line.majority()));
            } else {
                GridPane.setHalignment(own, HPos.RIGHT);
            }
        }
    }

    private static Label value(String text, String... styles) {
        Label label = Labels.wrapping(ReadingOrder.leftToRight(text), styles);
        GridPane.setHgrow(label, Priority.ALWAYS);
        return label;
    }
}
