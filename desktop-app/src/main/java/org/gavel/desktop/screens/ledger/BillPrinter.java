package org.gavel.desktop.screens.ledger;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;
import org.gavel.node.results.BillsPage;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Ledger;

/** Hands bills to the browser's print dialog, which has the page's layout and the system's printers. */
public final class BillPrinter {
    private final Desk desk;

    public BillPrinter(Desk desk) {
        this.desk = desk;
    }

    /** Prints from a temporary file that only this user can read, and that is deleted when the app ends. */
    public void print(Ledger ledger, List<Bill> bills) {
        if (bills.isEmpty()) {
            desk.notify(Notice.warning("Nothing to print", "There is no such bill at the moment."));
            return;
        }
        Runnable save = () -> new LedgerFiles(desk).bills(ledger, bills, bills.size() == 1 ? "bill" : "bills");
        desk.notifyFailure(
                desk.house()
                        .webDirectory()
                        .thenApplyAsync(directory -> write(BillsPage.html(
                                ledger, directory.event(), bills, desk.clock().today())))
                        .thenAcceptAsync(
                                page -> {
                                    desk.openInBrowser(page);
                                    desk.notify(Notice.of("Printing", "The bills are handed to your browser.")
                                            .withAction("Save instead…", save));
                                },
                                desk.ui()),
                "Not printed");
    }

    private static Path write(String html) {
        try {
            Path page = Files.createTempFile("gavel-bills-", ".html");
            page.toFile().deleteOnExit();
            return Files.writeString(page, BillsPage.printing(html));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "no temporary file could be written (" + e.getMessage() + "); save the bills as a file instead", e);
        }
    }
}
