package org.gavel.desktop.screens.overview;

import java.util.concurrent.CompletableFuture;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.model.event.KnownEvent;
import org.gavel.desktop.screens.hosting.BackupDialogs;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.desktop.ui.TaskDialog;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.Waiting;
import org.gavel.node.client.event.ComputerRemoval;
import org.gavel.node.event.Removals;

/** The dialogs that continue a paused event without a majority: the question, the progress and the outcome. */
final class ContinuationDialogs {
    private static final String QUESTION = "continue-event";
    private static final String PROGRESS = "continue-progress";
    private static final String OUTCOME = "continue-outcome";
    private static final String SAVE_BACKUP = "Save a backup…";
    private static final double OUTCOME_WIDTH_EM = 35;

    private final Desk desk;
    private final KnownEvent event;

    ContinuationDialogs(Desk desk) {
        this.desk = desk;
        event = desk.event().orElseThrow().local();
    }

    /** Finds out what the event would keep. The result completes on the UI thread once the user has been asked. */
    CompletableFuture<Void> begin() {
        return Removals.planContinuation(desk.house(), event.saved().computer())
                .handleAsync(
                        (removal, failure) -> {
                            if (failure == null) {
                                confirm(removal);
                            } else {
                                desk.notify(Notice.warning("Nothing was changed", Failures.message(failure)));
                            }
                            return null;
                        },
                        desk.ui());
    }

    void confirm(ComputerRemoval removal) {
        Dialogs.confirm(
                desk,
                new Dialogs.Question(
                        QUESTION,
                        Removals.question(removal),
                        Removals.consequences(removal),
                        "Continue the event",
                        "Keep waiting"),
                () -> run(removal));
    }

    private void run(ComputerRemoval removal) {
        AuctionHouse house = desk.house();
        new TaskDialog<>(
                        desk,
                        PROGRESS,
                        "Continuing the event",
                        new VBox(),
                        new TaskDialog.Task<ComputerRemoval>(
                                "Try again",
                                "Leave the computers on. This can take a minute.",
                                () -> () ->
                                        Waiting.on(Removals.run(house, removal).thenApply(nothing -> removal)),
                                this::showOutcome,
                                this::notice))
                .start();
    }

    private void showOutcome(ComputerRemoval removal) {
        Overlay overlay = new Overlay(
                OUTCOME,
                heading(removal),
                Labels.wrapping(ReadingOrder.leftToRight(Removals.outcome(removal))),
                OUTCOME_WIDTH_EM);
        overlay.addButton("Close", () -> {}).setId(Ids.no(OUTCOME));
        Button backup = overlay.addButton(SAVE_BACKUP, this::saveBackup);
        backup.setId(Ids.yes(OUTCOME));
        overlay.setDefault(backup);
        overlay.setInitialFocus(backup);
        desk.overlays().show(overlay);
    }

    private Notice notice(ComputerRemoval removal) {
        return new Notice(
                heading(removal), Removals.outcome(removal), losesSale(removal), SAVE_BACKUP, this::saveBackup, null);
    }

    private static String heading(ComputerRemoval removal) {
        return losesSale(removal) ? "A sale cannot continue" : "The pause is over";
    }

    private static boolean losesSale(ComputerRemoval removal) {
        return !removal.continuation().orElseThrow().outcome().lost().isEmpty();
    }

    private void saveBackup() {
        new BackupDialogs(desk, desk.events().orElseThrow()).save(event);
    }
}
