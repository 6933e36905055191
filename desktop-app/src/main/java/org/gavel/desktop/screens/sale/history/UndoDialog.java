package org.gavel.desktop.screens.sale.history;

import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.node.client.ClerkCommands;
import org.gavel.node.client.prompts.RemovalSentences;
import org.gavel.protocol.auction.SaleWord;

/** Shows what taking back a guest's last bid or maximum on a lot would do, and offers to do it. */
final class UndoDialog {
    private static final String ID = "history-undo-question";
    private static final double WIDTH_EM = 44;
    private static final double GAP_PX = 10;

    private UndoDialog() {}

    static void show(Desk desk, SaleModel sale, SaleWord undo, String guest) {
        Label effect = Labels.wrapping("Looking up the bids…");
        Label scope = Labels.wrapping(RemovalSentences.undoQuestion(undo)
                + " The guest's earlier bids and those of other guests stand, and maxima are worked out again.");
        Overlay overlay = new Overlay(
                ID, ReadingOrder.leftToRight("Last bid of " + guest), new VBox(GAP_PX, effect, scope), WIDTH_EM);
        Button cancel = overlay.addButton("Cancel", () -> {});
        cancel.setId(Ids.no(ID));
        overlay.setDefault(cancel);
        overlay.setInitialFocus(cancel);
        Button confirm = overlay.addButton(
                "Take it back",
                () -> desk.notifyFailure(
                        ClerkCommands.send(desk.house(), sale.info(), undo), "The undo was not confirmed"));
        confirm.setId(Ids.yes(ID));
        confirm.getStyleClass().add("danger");
        confirm.setDisable(true);
        desk.overlays().show(overlay);
        desk.house()
                .histories()
                .previewUndo(sale.id(), undo.lot(), undo.paddle())
                .whenCompleteAsync(
                        (preview, failure) -> {
                            effect.setText(ReadingOrder.leftToRight(
                                    failure == null
                                            ? RemovalSentences.undoSummary(preview, sale.money()::format)
                                            : "The bids could not be looked up: " + Failures.message(failure) + "."));
                            confirm.setDisable(
                                    failure != null || preview.changes().isEmpty());
                        },
                        desk.ui());
    }
}
