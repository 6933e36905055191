package org.gavel.desktop.screens.sale;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import org.gavel.desktop.screens.ledger.FormDialog;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.node.client.prompts.PaperBids;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Change;

/** Takes the bids from paper sheets that were collected after the close, and shows what each does while it is typed. */
final class PaperBidsDialog {
    static final String ID = "paper-bids";

    private static final double WIDTH_EM = 46;
    private static final int ROWS = 6;

    private PaperBidsDialog() {}

    static void show(Desk desk, LedgerModel source, Supplier<SaleInfo> sale) {
        FormDialog form = new FormDialog(
                ID,
                "Enter paper bids",
                "Type the highest bid of each sheet. It wins its lot if it is above the price at the close.",
                WIDTH_EM);
        TextArea typed = form.area("lines", "One line for each: lot, paddle and amount, such as 12 17 130", "", ROWS);
        Label preview = form.note("preview");
        form.show(desk, "Record the winning bids", () -> {
            PaperBids bids = PaperBids.read(typed.getText(), source.ledger(), sale.get());
            preview.setText(bids.lines().stream()
                    .filter(line -> line.effect() != PaperBids.Effect.MISTAKE)
                    .map(line -> ReadingOrder.leftToRight(
                            LedgerModel.sentence(line.sentence()) + " " + String.join(" ", line.doubts())))
                    .collect(Collectors.joining("\n")));
            List<PaperBids.Line> mistakes = bids.with(PaperBids.Effect.MISTAKE);
            if (!mistakes.isEmpty() || bids.changes().isEmpty()) {
                throw new IllegalArgumentException(
                        mistakes.isEmpty() ? "" : mistakes.get(0).sentence());
            }
            return () -> desk.feeds().withClerkName(() -> record(desk, source, bids.changes()));
        });
    }

    private static void record(Desk desk, LedgerModel source, List<Change> changes) {
        desk.notifyFailure(
                desk.house()
                        .recordAll(changes, PaperBids.REASON)
                        .thenRunAsync(
                                () -> {
                                    source.reload();
                                    desk.notify(Notice.of(
                                            "Recorded",
                                            changes.size() == 1
                                                    ? "One paper bid has won its lot."
                                                    : changes.size() + " paper bids have won their lots."));
                                },
                                desk.ui()),
                "Not all paper bids were confirmed, so enter them again");
    }
}
