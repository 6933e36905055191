package org.gavel.desktop.screens.ledger;

import java.io.File;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import javafx.stage.FileChooser;
import javafx.stage.FileChooser.ExtensionFilter;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.FileSaver;
import org.gavel.desktop.ui.Notice;
import org.gavel.node.catalogue.results.BillsPage;
import org.gavel.node.catalogue.results.ExportFile;
import org.gavel.node.catalogue.results.LotCards;
import org.gavel.node.catalogue.results.PaddleCards;
import org.gavel.node.catalogue.results.ResultsFile;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Ledger;

/** Saves bills and cards as pages to print, and the results as a spreadsheet. */
public final class LedgerFiles {
    private static final String REPLACE_QUESTION = "replace-file";
    private static final String NOT_SAVED = "Not saved";

    private final Desk desk;

    public LedgerFiles(Desk desk) {
        this.desk = desk;
    }

    public void allBills(Ledger ledger) {
        bills(ledger, ledger.bills(), "bills");
    }

    /** @param name the suggested file name, without its extension */
    public void bills(Ledger ledger, List<Bill> bills, String name) {
        if (bills.isEmpty()) {
            desk.notify(Notice.warning("No bills", "Nothing has been sold or charged yet."));
        } else {
            page("Save the bills", name, BillsPage.html(ledger, bills, title(ledger), LocalDate.now()));
        }
    }

    public void paddleCards(Ledger ledger) {
        if (ledger.guests().stream().allMatch(guest -> guest.paddles().isEmpty())) {
            desk.notify(Notice.warning("No paddles", "Import a guest list first, or name a paddle."));
        } else {
            page("Save the paddle cards", "paddle-cards", PaddleCards.html(title(ledger), PaddleCards.of(ledger)));
        }
    }

    /** Saves a card for each lot of the sales that are billed. */
    public void lotCards(Ledger ledger) {
        List<CompletableFuture<SaleInfo>> sales = ledger.sales().stream()
                .filter(sale -> !sale.single() && !ledger.isExcluded(sale.saleId()))
                .map(sale -> desk.house().sale(sale.saleId()))
                .toList();
        if (sales.isEmpty()) {
            desk.notify(Notice.warning("No lots", "Open a sale on the Auctions screen first."));
            return;
        }
        desk.notifyFailure(
                CompletableFuture.allOf(sales.toArray(CompletableFuture<?>[]::new))
                        .thenApply(all -> LotCards.html(
                                title(ledger),
                                sales.stream().map(CompletableFuture::join).toList()))
                        .thenAcceptAsync(html -> page("Save the lot cards", "lot-cards", html), desk.ui()),
                NOT_SAVED);
    }

    public void results(Ledger ledger) {
        choose(
                "Save the results",
                "results.xlsx",
                file -> {
                    ResultsFile.write(file, ledger, Locale.getDefault(Locale.Category.FORMAT));
                    return Notice.of("Saved", file.toString());
                },
                new ExtensionFilter("Excel, LibreOffice, Google Sheets", "*.xlsx"),
                new ExtensionFilter("CSV (this computer's regional format)", "*.csv"));
    }

    /** Returns the event's title, or the heading that the bills have without one. */
    private static String title(Ledger ledger) {
        return ledger.title().isEmpty() ? BillsPage.fallbackTitle(ledger) : ledger.title();
    }

    private void page(String title, String name, String html) {
        choose(
                title,
                name + ".html",
                file -> {
                    ExportFile.writePage(file, html);
                    return Notice.of("Saved", "Open " + file + " in a browser to print it.");
                },
                new ExtensionFilter("Web page", "*.html"));
    }

    private void choose(String title, String name, FileSaver.Writing writing, ExtensionFilter... filters) {
        FileChooser chooser = new FileChooser();
        chooser.setTitle(title);
        chooser.setInitialFileName(name);
        chooser.getExtensionFilters().setAll(filters);
        File file = chooser.showSaveDialog(desk.window());
        if (file != null) {
            save(file.toPath(), writing);
        }
    }

    /** Writes the file, after a question if that would replace one that Gavel did not write. */
    public void save(Path file, FileSaver.Writing writing) {
        Runnable write = () -> desk.notify(FileSaver.write(file, NOT_SAVED, writing));
        if (ExportFile.isForeign(file)) {
            Dialogs.confirm(
                    desk,
                    new Dialogs.Question(
                            REPLACE_QUESTION,
                            "Replace " + file.getFileName() + "?",
                            "Gavel did not write this file. It may be your lot list, and its content would be lost.",
                            "Replace it",
                            "Keep it"),
                    write);
        } else {
            write.run();
        }
    }
}
