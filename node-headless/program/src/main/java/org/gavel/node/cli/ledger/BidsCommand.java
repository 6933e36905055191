package org.gavel.node.cli.ledger;

import com.google.gson.JsonObject;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.gavel.node.cli.command.PersonalCommand;
import org.gavel.node.cli.ledger.LedgerTables.Column;
import org.gavel.node.cli.output.Timestamps;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HistoryGuests;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.HistoryWords;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Gap;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints the history of an auction or of one lot. */
@Command(
        name = "bids",
        description = {
            "Shows every bid with its time and how it came, also after the auction has ended.",
            "The times are from the auctioneer's clock, in your time zone.",
            "Refused bids are shown only to their bidder and to the staff."
        },
        footer = {"", "Examples:", "  gavel-node bids lamp-3", "  gavel-node bids evening-1/12 --json"})
public final class BidsCommand extends PersonalCommand {
    /** A running auction can answer although the ring does not. */
    private static final Ledger UNREAD = Ledger.EMPTY.withGaps(
            List.of(Gap.ofAll("The ledger cannot be read, so the bidders' names may be out of date.")));

    @Parameters(paramLabel = "AUCTION", description = "the auction's ID; for one lot, add it, as in evening-1/12")
    String auction;

    @Override
    public int run(AuctionHouse house) {
        String[] parts = auction.split("/", 2);
        Ledger ledger = await(house.ledger().exceptionally(failure -> UNREAD));
        completeness.note(ledger.gapsOf(parts[0]));
        String lot = parts.length == 1 ? "" : lotNumber(await(house.sale(parts[0])), parts[1]);
        HistoryPage page = await(house.histories().all(HistoryQuery.of(parts[0], lot)));
        completeness.note(HistoryWords.gaps(page));
        List<HistoryLine> lines = HistoryGuests.named(page, ledger);
        if (json()) {
            lines.forEach(line -> out(GSON.toJson(toJson(parts[0], line))));
        } else if (lines.isEmpty()) {
            out(PlainText.line(auction + (completeness.isIncomplete() ? " has no bids on record" : " has no bids")));
        } else {
            table(lines).forEach(this::out);
        }
        return ExitCode.DONE;
    }

    private static String lotNumber(SaleInfo sale, String typed) {
        LotInfo lot = sale.typedLot(typed);
        if (lot == null) {
            throw new CliException(
                    ExitCode.REFUSED,
                    "there is no lot '" + PlainText.line(typed) + "' in " + sale.saleId() + "; 'sale " + sale.saleId()
                            + "' lists the lots");
        }
        return lot.lot();
    }

    private static List<String> table(List<HistoryLine> lines) {
        return LedgerTables.table(
                lines,
                List.of(
                        new Column<>("SEQ", line -> line.seq() == 0 ? "" : Long.toString(line.seq())),
                        new Column<>("TIME", BidsCommand::time),
                        new Column<>("LOT", HistoryLine::lot),
                        new Column<>("WHAT", line -> HistoryWords.what(line) + (line.struck() ? " (struck)" : "")),
                        new Column<>(
                                "BIDDER",
                                line -> line.bidder().id().isNobody()
                                        ? ""
                                        : line.bidder().label()),
                        new Column<>("AMOUNT", line -> line.amountCents() == 0 ? "" : Money.format(line.amountCents())),
                        new Column<>("HOW", HistoryWords::how),
                        new Column<>("REASON", line -> HistoryWords.why(line, Money::format))));
    }

    private static String time(HistoryLine line) {
        return line.atMs().isEmpty()
                ? "unknown"
                : Timestamps.text(line.atMs().getAsLong(), ZoneId.systemDefault(), LocalDate.now());
    }

    private static JsonObject toJson(String auctionId, HistoryLine line) {
        JsonObject json = Json.object("auctionId", auctionId, "lot", line.lot().isEmpty() ? null : line.lot());
        Json.add(json, "seq", line.seq(), "kind", line.kind().word());
        line.atMs().ifPresent(atMs -> json.addProperty("atMs", atMs));
        Person bidder = line.bidder();
        if (!bidder.id().isNobody()) {
            Json.add(json, "bidder", bidder.id().toString(), "name", bidder.name(), "paddle", bidder.paddle());
        }
        Json.add(json, "amountCents", line.amountCents() == 0 ? null : line.amountCents(), "count", line.count());
        Json.add(json, "struck", line.struck(), "source", line.source().word());
        Json.add(
                json,
                "author",
                line.author().id().isNobody() ? null : line.author().name());
        String reason = HistoryWords.why(line, Money::format);
        String code = line.reason().code();
        return Json.add(json, "reason", reason.isEmpty() ? null : reason, "reasonCode", code.isEmpty() ? null : code);
    }
}
