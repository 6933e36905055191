package org.gavel.desktop.screens.sale.projector;

import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.gavel.desktop.screens.ledger.EventTotals;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.text.language.GuestLanguage;

/** The foot of the projector view: what the event has raised, and how far that is from its goal. */
final class ProjectorTotal extends HBox {
    private final Label raised = Labels.untruncated("", "room-raised");
    private final Label raisedWord = Labels.untruncated("", "room-word");
    private final ProgressBar progress = new ProgressBar(0);
    private final Label goalWord = Labels.untruncated("", "room-quiet");
    private final Label goal = Labels.untruncated("", "room-goal");

    ProjectorTotal() {
        getStyleClass().add("room-total");
        setMinHeight(USE_PREF_SIZE);
        progress.getStyleClass().add("goal");
        progress.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(progress, Priority.ALWAYS);
        getChildren().addAll(raised, raisedWord, progress, goalWord, goal);
    }

    void show(GuestLanguage words, EventTotals totals) {
        raisedWord.setText(words.text("projector.raised"));
        goalWord.setText(words.text("projector.goal"));
        Visibility.show(!totals.equals(EventTotals.UNKNOWN), this);
        raised.setText(totals.raised());
        progress.setProgress(totals.progress());
        goal.setText(totals.goal());
        Visibility.show(!totals.goal().isEmpty(), progress, goalWord, goal);
    }
}
