package org.gavel.desktop.screens.sale.results;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.ledger.FormDialog;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.prompts.PaperBids;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Change;

/** Takes the bids from paper sheets that were collected after the close, and shows what each does while it is typed. */
final class PaperBidsDialog {
    static final String ID = "paper-bids";

    private static final double WIDTH_EM = 46;
    private static final int ROWS = 6;

    private PaperBidsDialog() {}

    static void show(Desk desk, LedgerModel source, Supplier<SaleInfo> sale, String text) {
        FormDialog form = new FormDialog(
                ID,
                "Enter paper bids",
                "Type the highest bid of each sheet. It counts as if it had been placed just before the close.",
                WIDTH_EM);
        TextArea typed = form.area("lines", "One line for each: lot, paddle and amount, such as 12 17 130", text, ROWS);
        Label preview = form.note("preview");
        form.show(desk, "Record the bids", () -> {
            PaperBids bids = PaperBids.read(typed.getText(), source.ledger(), sale.get(), MoneyFormat.notation());
            preview.setText(bids.lines().stream()
                    .filter(line -> line.effect() != PaperBids.Effect.MISTAKE)
                    .map(line -> ReadingOrder.leftToRight(
                            LedgerModel.sentence(line.sentence()) + " " + String.join(" ", line.doubts())))
                    .collect(Collectors.joining("\n")));
            List<PaperBids.Line> mistakes = bids.with(PaperBids.Effect.MISTAKE);
            if (!mistakes.isEmpty()
                    || bids.changes().isEmpty()
                            && bids.losingBids(source.ledger()).isEmpty()) {
                throw new IllegalArgumentException(
                        mistakes.isEmpty() ? "" : mistakes.get(0).sentence());
            }
            Runnable record = () -> desk.feeds().withClerkName(() -> record(desk, source, sale, typed.getText()));
            return bids.doubts().isEmpty() ? record : () -> Dialogs.confirm(desk, question(bids.doubts()), record);
        });
    }

    private static Dialogs.Question question(List<String> doubts) {
        return new Dialogs.Question(
                ID + "-doubts", "Record them anyway?", String.join("\n", doubts), "Record them", "Back to the bids");
    }

    /** Compares the bids with the latest results. After a failure, the dialog returns with the same text. */
    private static void record(Desk desk, LedgerModel source, Supplier<SaleInfo> sale, String text) {
        SaleInfo info = sale.get();
        AuctionHouse house = desk.house();
        house.ledger()
                .thenCompose(ledger -> {
                    PaperBids bids = PaperBids.read(text, ledger, info, MoneyFormat.notation());
                    List<Change> changes = new ArrayList<>(bids.changes());
                    changes.addAll(bids.losingBids(ledger));
                    return house.recordAll(changes, PaperBids.REASON)
                            .thenApply(after -> bids.with(PaperBids.Effect.WINS).size());
                })
                .whenCompleteAsync(
                        (count, failure) -> {
                            source.reload();
                            if (failure == null) {
                                desk.notify(Notice.of(
                                        "Recorded",
                                        count == 1
                                                ? "One paper bid has won its lot."
                                                : count + " paper bids have won their lots."));
                            } else {
                                desk.notify(Notice.warning(
                                        "Not all paper bids were confirmed",
                                        desk.explain(failure, LedgerModel.sentence(failure))));
                                show(desk, source, sale, text);
                            }
                        },
                        desk.ui());
    }
}
