package org.gavel.desktop.screens.sale.results;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.stage.FileChooser;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.ledger.DoubtDialog;
import org.gavel.desktop.screens.ledger.FormDialog;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.FileChoice;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.prompts.PaperBids;
import org.gavel.node.client.prompts.PaperSheet;
import org.gavel.node.lists.LotsFile;
import org.gavel.node.lists.LotsFileException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.money.Money;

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
        form.button("file", "Add the bids of a file…", () -> chooseFile(desk, currency(source, sale.get()), typed));
        Label preview = form.note("preview");
        form.show(desk, "Record the bids", () -> {
            preview.setText("");
            SaleInfo info = sale.get();
            PaperSheet sheet = parse(typed.getText(), currency(source, info));
            PaperBids bids = new PaperBids(sheet, source.ledger(), info, MoneyFormat.notation());
            preview.setText(bids.lines().stream()
                    .filter(line -> line.effect() != PaperBids.Effect.MISTAKE)
                    .map(line -> ReadingOrder.leftToRight(LedgerModel.sentence(line.sentence())))
                    .collect(Collectors.joining("\n")));
            List<PaperBids.Line> mistakes = bids.with(PaperBids.Effect.MISTAKE);
            if (!mistakes.isEmpty() || bids.changes().isEmpty()) {
                throw new IllegalArgumentException(
                        mistakes.isEmpty() ? "" : mistakes.get(0).sentence());
            }
            return () -> DoubtDialog.confirm(desk, bids, () -> desk.feeds()
                    .withClerkName(() -> record(desk, source, sale, typed.getText(), bids)));
        });
    }

    private static String currency(LedgerModel source, SaleInfo sale) {
        return source.ledger().sale(sale.saleId()).currency();
    }

    private static PaperSheet parse(String text, String currency) {
        try {
            return LotsFile.parseBids(text, currency, MoneyFormat.notation());
        } catch (LotsFileException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static void chooseFile(Desk desk, String currency, TextArea typed) {
        desk.withFile(
                FileChoice.toOpen(
                        "Choose the paper bids, with columns for the lot, the paddle and the bid",
                        new FileChooser.ExtensionFilter("Paper bids", "*.xlsx", "*.ods", "*.csv", "*.tsv", "*.txt"),
                        FileChoice.ALL_FILES),
                file -> desk.notifyFailure(
                        CompletableFuture.supplyAsync(() -> linesOf(file, currency))
                                .thenAcceptAsync(
                                        lines -> typed.setText((typed.getText() + "\n" + lines).strip()), desk.ui()),
                        "The paper bids cannot be read"));
    }

    /** Returns the bids of a file as they would be typed, so that they are previewed and can be changed. */
    static String linesOf(Path file, String currency) {
        PaperSheet sheet;
        try {
            sheet = LotsFile.readBids(file, currency, MoneyFormat.notation());
        } catch (LotsFileException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        if (!sheet.mistakes().isEmpty()) {
            PaperSheet.Mistake first = sheet.mistakes().get(0);
            throw new IllegalArgumentException("line " + first.line() + ": " + first.text());
        }
        return sheet.bids().stream()
                .map(bid -> quoted(bid.lot()) + " " + bid.paddle() + " " + Money.format(bid.cents()))
                .collect(Collectors.joining("\n"));
    }

    private static String quoted(String lot) {
        return lot.matches("[^\\h,;|]*") ? lot : '"' + lot + '"';
    }

    /** Compares the bids with the latest results. After a failure or a new doubt, the dialog returns with its text. */
    private static void record(
            Desk desk, LedgerModel source, Supplier<SaleInfo> sale, String text, PaperBids confirmed) {
        SaleInfo info = sale.get();
        PaperSheet sheet = parse(text, currency(source, info));
        AuctionHouse house = desk.house();
        house.ledger()
                .thenCompose(ledger -> {
                    PaperBids bids = new PaperBids(sheet, ledger, info, MoneyFormat.notation());
                    if (bids.hasDoubtsBeyond(confirmed)) {
                        throw new RefusedException("another desk has just changed a bill; check the bids again");
                    }
                    return house.recordAll(bids.changes(), PaperBids.REASON)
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
