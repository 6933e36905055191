package org.gavel.node.results;

import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HistoryGuests;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.HistoryWords;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.SaleResult;

/** The rows of the workbook's sheet of bids. A history that is incomplete or cannot be read gets a row that says so. */
public record BidsSheet(List<List<Object>> rows) {
    public static final BidsSheet NONE = new BidsSheet(List.of());

    /** No header says "title", because the sheet would then be taken for a list of lots when it is imported. */
    static final List<String> HEADERS = List.of(
            "sale",
            "lot",
            "order",
            "time",
            "action",
            "bidder",
            "amount",
            "currency",
            "how",
            "struck",
            "reason",
            "in sale",
            "time zone");

    private static final DateTimeFormatter ZONE = DateTimeFormatter.ofPattern("VV '(UTC'xxx')'", Locale.ROOT);
    /** The results must be saved even if the cluster has stopped answering. */
    private static final long READING_MS_MAX = 30_000;

    /**
     * Reads the histories one after the other, unless the file is no workbook.
     *
     * @param saleId one sale, or null for all that are billed
     */
    public static CompletableFuture<BidsSheet> read(AuctionHouse house, Ledger ledger, String saleId, Path file) {
        if (!ExportFile.endsWith(file, ".xlsx")) {
            return CompletableFuture.completedFuture(NONE);
        }
        List<List<Object>> rows = new ArrayList<>();
        CompletableFuture<HistoryPage> timeUp =
                new CompletableFuture<HistoryPage>().completeOnTimeout(null, READING_MS_MAX, TimeUnit.MILLISECONDS);
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (SaleResult sale : ledger.sales()) {
            if (saleId == null ? !ledger.isExcluded(sale.saleId()) : saleId.equals(sale.saleId())) {
                done = done.thenCompose(previous ->
                                timeUp.isDone() ? timeUp : house.histories().all(HistoryQuery.of(sale.saleId(), "")))
                        .exceptionally(failure -> null)
                        .thenAccept(page -> {
                            rows.addAll(rowsOf(sale, page, ledger));
                            rows.addAll(losingPaperBids(sale, ledger));
                        });
            }
        }
        return done.thenApply(all -> new BidsSheet(rows));
    }

    private static List<List<Object>> rowsOf(SaleResult sale, HistoryPage page, Ledger ledger) {
        if (page == null) {
            return List.of(gap(sale, "The bids could not be read."));
        }
        return Stream.concat(
                        HistoryWords.gaps(page).stream().map(gap -> gap(sale, gap)),
                        HistoryGuests.named(page, ledger).stream().map(line -> row(sale, line)))
                .toList();
    }

    /** Only the ledger has these, because they are entered after the close. A winning one is a correction. */
    private static List<List<Object>> losingPaperBids(SaleResult sale, Ledger ledger) {
        Ledger people = ledger.unmerged();
        List<List<Object>> rows = new ArrayList<>();
        for (LedgerEntry entry : ledger.entries()) {
            if (entry.change() instanceof Change.PaperBid bid
                    && bid.hammer().saleId().equals(sale.saleId())) {
                rows.add(Arrays.asList(
                        sale.saleId(),
                        bid.hammer().lot(),
                        null,
                        time(entry.atMs()),
                        "losing paper bid",
                        people.guest(bid.bidder())
                                .map(Guest::label)
                                .orElse("paddle " + bid.bidder().paddle()),
                        new Amount(bid.cents(), sale.currency()),
                        sale.currency(),
                        ("clerk " + entry.author()).strip(),
                        ledger.isReversed(entry.number()) ? "yes" : null,
                        entry.reason(),
                        sale.title(),
                        zone(entry.atMs())));
            }
        }
        return rows;
    }

    /** Returns a time for any sheet, in this computer's zone. A spreadsheet would round a fraction of a second up. */
    static LocalDateTime time(long atMs) {
        return LocalDateTime.ofInstant(Instant.ofEpochMilli(atMs), ZoneId.systemDefault())
                .withNano(0);
    }

    /** Names the zone of a {@link #time}, which a date cell cannot hold. The clocks may change during an event. */
    static String zone(long atMs) {
        return ZONE.format(Instant.ofEpochMilli(atMs).atZone(ZoneId.systemDefault()));
    }

    private static List<Object> gap(SaleResult sale, String sentence) {
        return Arrays.asList(
                sale.saleId(), null, null, null, "incomplete", null, null, null, null, null, sentence, sale.title());
    }

    private static List<Object> row(SaleResult sale, HistoryLine line) {
        return Arrays.asList(
                sale.saleId(),
                line.lot(),
                line.seq() == 0 ? null : line.seq(),
                line.atMs().isEmpty() ? null : time(line.atMs().getAsLong()),
                HistoryWords.what(line),
                line.bidder().id().isNobody() ? null : line.bidder().label(),
                line.amountCents() == 0 ? null : new Amount(line.amountCents(), sale.currency()),
                sale.currency(),
                HistoryWords.how(line),
                line.struck() ? "yes" : null,
                HistoryWords.why(line, cents -> Amount.format(cents, sale.currency())),
                sale.title(),
                line.atMs().isEmpty() ? null : zone(line.atMs().getAsLong()));
    }
}
