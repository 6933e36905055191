package org.gavel.desktop.screens.auctions;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javafx.stage.FileChooser;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.screens.sale.OlderBids;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.screens.sale.history.HistoryRows;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.FileChoice;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.SaveDialog;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.files.AtomicFile;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.HistoryWords;
import org.gavel.protocol.client.requests.RoomPaddles;
import org.gavel.protocol.text.Plurals;

/** Exports the histories of all auctions on the board to a CSV file, and reports what is missing. */
final class BidsExport {
    private static final String FAILED = "The bids were not exported";

    private BidsExport() {}

    static void ask(Desk desk, BoardModel model) {
        desk.withFile(
                FileChoice.toSave(
                        "Export the bids of all auctions",
                        "bids-" + desk.clock().today() + ".csv",
                        new FileChooser.ExtensionFilter("CSV (this computer's regional format)", "*.csv"),
                        FileChoice.ALL_FILES),
                file -> export(desk, model, file));
    }

    private static void export(Desk desk, BoardModel model, Path file) {
        Notice waiting = Notice.of("Exporting the bids…", "The app is reading them from the cluster.");
        desk.notify(waiting);
        boolean isStaff =
                desk.event().isPresent() || model.sales().values().stream().anyMatch(SaleModel::isClerk);
        desk.notifyFailure(
                read(desk.house(), model, isStaff)
                        .thenCompose(auctions -> SaveDialog.save(desk, file, FAILED, chosen -> write(chosen, auctions)))
                        .whenCompleteAsync((written, failure) -> desk.withdraw(waiting), desk.ui()),
                FAILED);
    }

    /** Reads one auction after another, so that the export does not hold up the bidding. */
    static CompletableFuture<List<BidsCsv.Auction>> read(AuctionHouse house, BoardModel model, boolean withGuestList) {
        List<BidsCsv.Auction> auctions = new ArrayList<>();
        CompletableFuture<Map<Integer, String>> guests = withGuestList
                ? house.ledger().thenApply(RoomPaddles::names).exceptionally(failure -> Map.of())
                : CompletableFuture.completedFuture(Map.of());
        CompletableFuture<?> previous = guests;
        for (AuctionRow row : model.rows()) {
            OlderBids older = model.sale(row.auctionId()).olderBids();
            previous = previous.thenCompose(done -> readOne(house, row, older, guests.join()))
                    .thenAccept(auctions::add);
        }
        return previous.thenApply(done -> auctions);
    }

    private static CompletableFuture<BidsCsv.Auction> readOne(
            AuctionHouse house, AuctionRow row, OlderBids older, Map<Integer, String> guests) {
        HistoryQuery query = HistoryQuery.of(row.auctionId(), "");
        return house.histories().all(query).handle((answer, failure) -> {
            HistoryPage page = failure == null ? older.addTo(answer) : older.alone(query);
            return new BidsCsv.Auction(
                    row.title(),
                    row.auctionId(),
                    page.lines().stream()
                            .map(line -> HistoryRows.named(line, guests))
                            .toList(),
                    failure == null
                            ? HistoryWords.gaps(page)
                            : List.of("The history could not be read: " + Failures.message(failure) + "."));
        });
    }

    /** Writes the file and returns the notice for the user. */
    static Notice write(Path file, List<BidsCsv.Auction> auctions) throws IOException {
        String csv = new BidsCsv(Locale.getDefault(Locale.Category.FORMAT), ZoneId.systemDefault()).of(auctions);
        AtomicFile.writeDocument(file, csv.getBytes(StandardCharsets.UTF_8));
        int bids = auctions.stream().mapToInt(auction -> auction.bids().size()).sum();
        long incomplete =
                auctions.stream().filter(auction -> !auction.gaps().isEmpty()).count();
        String all = Plurals.count(bids, "bid") + " from " + Plurals.count(auctions.size(), "auction") + ": " + file;
        return incomplete == 0
                ? Notice.of("Bids exported", all)
                : Notice.warning(
                        "Some bids were not exported",
                        all + ". The file says what is missing from " + Plurals.count(incomplete, "auction") + ".");
    }
}
