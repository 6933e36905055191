package org.gavel.desktop.screens.auctions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import javafx.stage.FileChooser;
import org.gavel.desktop.screens.sale.BidLog;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.SaveDialog;

/** Exports all bids that the app knows to a CSV file, and reports how many are missing. */
final class BidsExport {
    private BidsExport() {}

    static void ask(Desk desk, BoardModel model) {
        SaveDialog.ask(
                desk,
                "Export the bids of all auctions",
                "bids-" + LocalDate.now() + ".csv",
                "The bids were not exported",
                file -> write(file, model),
                new FileChooser.ExtensionFilter("CSV (this computer's regional format)", "*.csv"),
                new FileChooser.ExtensionFilter("All files", "*"));
    }

    /** Writes the file and returns the notice for the user. */
    static Notice write(Path file, BoardModel model) throws IOException {
        List<BidsCsv.Auction> auctions = model.rows().stream()
                .map(row -> auction(row, model.sale(row.auctionId()).log()))
                .toList();
        Files.writeString(
                file, new BidsCsv(Locale.getDefault(Locale.Category.FORMAT), ZoneId.systemDefault()).of(auctions));
        int bids = auctions.stream()
                .mapToInt(auction -> auction.oldestFirst().size())
                .sum();
        long missing = auctions.stream().mapToLong(BidsCsv.Auction::missing).sum();
        String all = bids
                + (bids == 1 ? " bid from " : " bids from ")
                + auctions.size()
                + (auctions.size() == 1 ? " auction: " : " auctions: ")
                + file;
        return missing == 0
                ? Notice.of("Bids exported", all)
                : Notice.warning(
                        "Some bids were not exported",
                        all + ". " + missing + (missing == 1 ? " earlier bid is" : " earlier bids are")
                                + " missing because the app was not connected yet. The file lists the affected auctions.");
    }

    private static BidsCsv.Auction auction(AuctionRow row, BidLog book) {
        long missing = book.missing(row.bids());
        return new BidsCsv.Auction(
                row.title(),
                row.auctionId(),
                book.lines(),
                missing,
                book.closing() != null && book.closing().sold());
    }
}
