package org.gavel.desktop.screens.overview;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.layout.HBox;
import org.gavel.desktop.model.event.ComparisonState;
import org.gavel.desktop.model.event.EventAccess;
import org.gavel.desktop.model.event.EventStatus;
import org.gavel.desktop.model.event.KnownEvent;
import org.gavel.desktop.screens.hosting.EndingDialogs;
import org.gavel.desktop.screens.hosting.HostingDialogs;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.event.Comparison;

/** Shows why this computer has an old copy, and lists the bids and payments that only this computer has. */
final class OldCopyPanel extends HBox {
    /** A longer list scrolls, so that the cards below stay in sight. */
    private static final int ROWS_MAX = 6;

    private final Desk desk;
    private ComparisonState shown;

    @FXML
    private Label reason;

    @FXML
    private Label verdict;

    @FXML
    private TextArea list;

    @FXML
    private Node buttons;

    @FXML
    private Button rejoin;

    @FXML
    private Button delete;

    @FXML
    private Button dismiss;

    OldCopyPanel(Desk desk) {
        this.desk = desk;
        Fxml.loadInto(this, "old-copy-panel.fxml");
        rejoin.setOnAction(pressed -> new HostingDialogs(desk, desk.events().orElseThrow()).rejoin(local()));
        delete.setOnAction(pressed -> new EndingDialogs(desk).delete(local()));
        dismiss.setOnAction(pressed -> dismiss());
        Visibility.show(false, this);
    }

    private KnownEvent local() {
        return desk.event().orElseThrow().local();
    }

    void show(EventStatus event) {
        Optional<String> oldCopy = event.local().unusedLogs().oldCopy();
        ComparisonState comparison = event.comparison();
        boolean isAnyMissing = !comparison.missing().isEmpty();
        Visibility.show(
                oldCopy.isPresent() || isAnyMissing || !comparison.failure().isEmpty(), this);
        reason.setText(oldCopy.orElse(""));
        Visibility.show(oldCopy.isPresent(), reason, rejoin, delete);
        Visibility.show(oldCopy.isEmpty(), dismiss);
        Visibility.show(!desk.readOnly() && (oldCopy.isPresent() || isAnyMissing), buttons);
        if (!comparison.equals(shown)) {
            shown = comparison;
            dismiss.setDisable(false);
            List<String> lines = comparison.lines();
            verdict.setText(ReadingOrder.leftToRight(lines.get(0)));
            list.setText(String.join("\n", lines.subList(1, lines.size())));
            list.setPrefRowCount(Math.min(ROWS_MAX, lines.size()));
            Visibility.show(isAnyMissing, list);
        }
    }

    /** The panel goes away at the next check of the files. */
    private void dismiss() {
        EventAccess access = desk.events().orElseThrow();
        String name = local().name();
        Comparison seen = shown.result().orElseThrow();
        dismiss.setDisable(true);
        CompletableFuture<Comparison> saved = desk.background().call(() -> {
            access.dismiss(name, seen);
            return seen;
        });
        saved.exceptionallyAsync(
                failure -> {
                    dismiss.setDisable(false);
                    return seen;
                },
                desk.ui());
        desk.notifyFailure(saved, "The list was not put away");
    }
}
