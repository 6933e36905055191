package org.gavel.desktop.screens.cluster;

import javafx.css.PseudoClass;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.text.Text;
import org.gavel.desktop.ui.Labels;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** Draws an {@link EntryCell}. */
final class EntryLabels {
    private static final PseudoClass STALE = PseudoClass.getPseudoClass("stale");

    private EntryLabels() {}

    static Label of(EntryCell cell) {
        Label label = Labels.of(cell.text(), "diagram-cell");
        HBox marks = new HBox();
        marks.getStyleClass().add("entry-marks");
        if (!cell.epoch().isEmpty()) {
            marks.getChildren().add(badge(cell.epoch()));
        }
        switch (cell.look()) {
            case COMMITTED -> label.getStyleClass().add("tone-done");
            case STORED -> label.getStyleClass().add("tone-stored");
            case LOST -> label.getStyleClass().add("tone-missing");
            case REJECTED -> {
                label.getStyleClass().add("tone-rejected");
                marks.getChildren().add(new FontIcon(Feather.X));
            }
            case SUPERSEDED -> label.getStyleClass().addAll("tone-missing", "superseded");
            case FOLDED -> label.getStyleClass().add("fold");
            case FOLDED_STORED -> label.getStyleClass().addAll("fold", "tone-stored");
            case ABSENT -> {
                return Labels.of(cell.text(), "diagram-cell", "no-entry");
            }
        }
        if (!marks.getChildren().isEmpty()) {
            label.setGraphic(marks);
            label.setContentDisplay(cell.text().isEmpty() ? ContentDisplay.GRAPHIC_ONLY : ContentDisplay.LEFT);
        }
        label.pseudoClassStateChanged(STALE, cell.isStale());
        label.setAccessibleText(cell.tooltip());
        // A tooltip is a window, so it is created only for a cell that the pointer visits.
        label.setOnMouseEntered(event -> label.setTooltip(new Tooltip(cell.tooltip())));
        return label;
    }

    /** Odd and even epochs have different colours, so that a change of epoch stands out. */
    private static StackPane badge(String epoch) {
        StackPane badge = new StackPane(new Text(epoch));
        badge.getStyleClass().addAll("epoch-badge", epoch.matches(".*[02468]") ? "even" : "odd");
        return badge;
    }
}
