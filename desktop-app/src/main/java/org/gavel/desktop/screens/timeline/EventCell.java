package org.gavel.desktop.screens.timeline;

import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.TimeOfDay;
import org.gavel.protocol.monitor.AuctionTraceKind;

/** One line of the log. Its tooltip has the whole text. */
final class EventCell extends ListCell<TimelineEntry> {
    private static final double TIP_WIDTH_MAX = 560;

    private final Wording wording;
    private final Tooltip whole = new Tooltip();
    private final Label at = Labels.of("", "at", "subtle");
    private final Label logical = Labels.of("", "logical", "subtle");
    private final Label where = Labels.of("", "where", "strong");
    private final Label protocol = Labels.of("", "protocol", "subtle");
    private final Label what = Labels.of("", "what");
    private final HBox line = new HBox(at, logical, where, protocol, what);

    EventCell(Wording wording) {
        this.wording = wording;
        // The cell is as wide as the list, so a long sentence ends in an ellipsis.
        setPrefWidth(0);
        whole.setWrapText(true);
        whole.setMaxWidth(TIP_WIDTH_MAX);
        HBox.setHgrow(what, Priority.ALWAYS);
        line.getStyleClass().add("log-line");
    }

    @Override
    protected void updateItem(TimelineEntry entry, boolean empty) {
        super.updateItem(entry, empty);
        getStyleClass().removeAll("grave", "result");
        if (empty || entry == null) {
            setGraphic(null);
            setTooltip(null);
            setAccessibleText(null);
            return;
        }
        at.setText(TimeOfDay.of(entry.atMs()));
        logical.setText(entry.logicalTime());
        where.setText(ReadingOrder.leftToRight(wording.place(entry)));
        protocol.setText(entry.event().protocol());
        what.setText(ReadingOrder.leftToRight(wording.sentence(entry)));
        setGraphic(line);
        setAccessibleText(wording.line(entry));
        whole.setText(wording.line(entry)
                + remark(entry)
                + (logical.getText().isEmpty()
                        ? ""
                        : "\n" + logical.getText() + " is its logical time, by the node's Lamport clock."));
        setTooltip(whole);
        switch (entry.event().type()) {
            case CRASHED, SILENT, POWER_OFF, TAKE_OVER_FAILED, CORRUPTION ->
                getStyleClass().add("grave");
            case RESULT -> getStyleClass().add("result");
            default -> {
                if (entry.event().is(AuctionTraceKind.BID_LOST)) {
                    getStyleClass().add("grave");
                }
            }
        }
    }

    private static String remark(TimelineEntry entry) {
        if (entry.election() != null) {
            return "\nPress Enter or double-click to replay it.";
        } else if (entry.isEnd()) {
            return "\nThe time is when this was first noticed.";
        } else if (entry.isClient()) {
            return "\nClients send no events, so the time is the auctioneer's.";
        } else if (entry.atMs() != entry.event().atMs()) {
            return "\nThe node's clock showed " + TimeOfDay.of(entry.event().atMs()) + ", which is before the cause.";
        }
        return "";
    }
}
