package org.gavel.desktop.screens.cluster;

import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import org.gavel.desktop.ui.Labels;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** Draws an {@link EntryCell}. */
final class EntryLabels {
    private static final PseudoClass STALE = PseudoClass.getPseudoClass("stale");

    private EntryLabels() {}

    static Label of(EntryCell cell) {
        Label label = Labels.of(cell.text(), "diagram-cell");
        switch (cell.look()) {
            case COMMITTED -> label.getStyleClass().add("tone-done");
            case STORED -> label.getStyleClass().add("tone-stored");
            case LOST -> label.getStyleClass().add("tone-missing");
            case REJECTED -> {
                label.getStyleClass().add("tone-rejected");
                label.setGraphic(new FontIcon(Feather.X));
            }
            case SUPERSEDED -> label.getStyleClass().addAll("tone-missing", "superseded");
            case FOLDED -> label.getStyleClass().add("fold");
            case FOLDED_STORED -> label.getStyleClass().addAll("fold", "tone-stored");
            case ABSENT -> {
                return Labels.of(cell.text(), "diagram-cell", "no-entry");
            }
        }
        label.pseudoClassStateChanged(STALE, cell.isStale());
        label.setAccessibleText(cell.tooltip());
        // A tooltip is a window, so it is created only for a cell that the pointer visits.
        label.setOnMouseEntered(event -> label.setTooltip(new Tooltip(cell.tooltip())));
        return label;
    }
}
