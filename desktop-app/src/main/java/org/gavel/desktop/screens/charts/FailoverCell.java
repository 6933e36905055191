package org.gavel.desktop.screens.charts;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.function.Consumer;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Visibility;

/** One failover in the list, with a bar that compares its duration with the longest. */
final class FailoverCell extends ListCell<ChartedFailover> {
    private static final DateTimeFormatter TIME_OF_DAY =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());

    private final Label change = Labels.of("", "strong");
    private final Label duration = Labels.untruncated("", "strong");
    private final Label role = Labels.shortenable("", "caption");
    private final Label time = Labels.untruncated("", "caption");
    private final ProgressBar bar = new ProgressBar(0);
    private final VBox content = new VBox(row(change, duration), bar, row(role, time));

    FailoverCell(Consumer<Election> replay) {
        content.getStyleClass().add("failover");
        bar.setMaxWidth(Double.MAX_VALUE);
        setPrefWidth(0); // The cell takes the list's width, so that a long name causes no scroll bar.
        setOnMouseClicked(event -> {
            if (getItem() != null) {
                replay.accept(getItem().election());
            }
        });
    }

    private static HBox row(Label left, Label right) {
        left.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(left, Priority.ALWAYS);
        return new HBox(left, right);
    }

    @Override
    protected void updateItem(ChartedFailover failover, boolean empty) {
        super.updateItem(failover, empty);
        if (empty || failover == null) {
            setGraphic(null);
            setAccessibleText(null);
            return;
        }
        long longestMs = getListView().getItems().stream()
                .mapToLong(ChartedFailover::durationMs)
                .max()
                .orElse(0);
        change.setText(ReadingOrder.leftToRight(failover.change()));
        duration.setText(failover.duration());
        role.setText(ReadingOrder.leftToRight(failover.role()));
        time.setText(TIME_OF_DAY.format(Instant.ofEpochMilli(failover.election().atMs())));
        bar.setProgress((double) failover.durationMs() / Math.max(1, longestMs));
        Visibility.show(failover.durationMs() > 0, bar);
        setAccessibleText(failover.election().sentence());
        setGraphic(content);
    }
}
