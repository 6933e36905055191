package org.gavel.node.cli.sale;

import com.google.gson.JsonObject;
import java.math.BigDecimal;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gavel.node.cli.command.PersonalCommand;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.cli.output.TerminalColumns;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.ExitCode;
import org.gavel.node.text.ClosingSentences;
import org.gavel.node.text.Durations;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.PresentResults;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "sale",
        description =
                "Shows all lots of a sale with their state, price, high bidder, buy-now price and your own maximum.",
        footer = {
            "",
            "Examples:",
            "  gavel-node sale evening-1",
            "  # One line for the sale, then one per lot:",
            "  gavel-node sale evening-1 --json"
        })
public final class SaleCommand extends PersonalCommand {
    /** A client looks for a quorum for 600 ms before it asks a node without one. */
    private static final long STATUS_WAIT_MS = 1_500;

    private static final String VOIDED = "voided";
    private static final List<String> UNANSWERED = List.of("No manager answers, so the latest changes may be missing.");

    @Parameters(paramLabel = "AUCTION", description = "the sale's ID, as shown by 'list'")
    String sale;

    @Override
    public int run(AuctionHouse house) {
        SaleInfo atHammer = await(house.sale(sale));
        PresentResults results = readCorrections(house, atHammer);
        SaleInfo info = atHammer.withResults(results);
        if (json()) {
            JsonObject head = GSON.toJsonTree(info).getAsJsonObject();
            head.remove("lots");
            info.closing(System.currentTimeMillis())
                    .ifPresent(closing -> head.addProperty("closesAtMs", closing.firstAtMs()));
            out(GSON.toJson(head));
            atHammer.lots().forEach(lot -> out(GSON.toJson(toJson(lot, results, info.you()))));
            return ExitCode.DONE;
        }
        out(Tables.plain(head(info)));
        List<List<String>> rows = new ArrayList<>(List.of(List.of(
                "LOT",
                "TITLE",
                "STATE",
                "PRICE",
                "LEADER",
                "BIDS",
                "NEXT BID",
                "ENDS IN",
                "BUY NOW",
                "YOUR MAX",
                "SOLD",
                "LEFT",
                "YOU BOUGHT")));
        atHammer.lots()
                .forEach(lot -> rows.add(row(info, results.applyTo(lot, info.you()), state(lot, results, info.you()))));
        TerminalColumns.aligned(rows, 8).forEach(this::out);
        return ExitCode.DONE;
    }

    private static JsonObject toJson(LotInfo atHammer, PresentResults results, String reader) {
        JsonObject json = GSON.toJsonTree(results.applyTo(atHammer, reader)).getAsJsonObject();
        Json.add(json, "corrected", results.isCorrected(atHammer) ? true : null);
        results.correctionOf(atHammer)
                .filter(ResultRow::differsFromHammer)
                .ifPresent(row -> Json.add(
                        json,
                        VOIDED,
                        row.isSold() ? null : true,
                        "hammerPriceCents",
                        row.hammer().priceCents(),
                        "hammerWinnerName",
                        row.hammerBuyer().label()));
        return json;
    }

    /**
     * Notes what the answer may lack. A running sale is read from its auctioneer, so it is shown even if no node
     * answers for the ring.
     */
    private PresentResults readCorrections(AuctionHouse house, SaleInfo info) {
        CompletableFuture<Optional<List<String>>> reported =
                gaps(house, info).thenApply(Optional::of).exceptionally(failure -> Optional.empty());
        boolean isFinished = info.phase() == SalePhase.FINISHED;
        CompletableFuture<Boolean> isPrompt = reported.thenApply(any -> true);
        if (!isFinished && !await(isPrompt.completeOnTimeout(false, STATUS_WAIT_MS, TimeUnit.MILLISECONDS))) {
            completeness.note(info.mayBeCorrected() ? UNANSWERED : List.of());
            return PresentResults.UNCHANGED;
        }
        Optional<List<String>> gaps = await(reported);
        Ledger ledger = gaps.isPresent() && info.mayBeCorrected()
                ? await(house.ledger().exceptionally(failure -> null))
                : Ledger.EMPTY;
        completeness.note(gaps.filter(any -> ledger != null).orElse(UNANSWERED));
        return ledger == null ? PresentResults.UNCHANGED : PresentResults.of(ledger, info.saleId());
    }

    private static CompletableFuture<List<String>> gaps(AuctionHouse house, SaleInfo sale) {
        return house.status().thenApply(status -> Stream.concat(
                        status.auctions().stream()
                                .filter(one -> one.auctionId().equals(sale.saleId()) && one.standsStill())
                                .map(paused -> "The sale has no quorum, so its latest bids may be missing."),
                        Stream.ofNullable(status.doubt()))
                .toList());
    }

    private static String head(SaleInfo sale) {
        String premium = sale.premiumPermille() == 0
                ? ""
                : "; buyers pay "
                        + BigDecimal.valueOf(sale.premiumPermille(), 1)
                                .stripTrailingZeros()
                                .toPlainString() + " % on top";
        return sale.title() + " (" + sale.saleId() + "), " + sale.way().word() + ", "
                + sale.phase().word() + ", " + sold(sale)
                + ClosingSentences.of(sale, ZonedDateTime.now())
                        .map(closing -> "; " + closing)
                        .orElse("")
                + (sale.currency().isEmpty() ? "" : "; prices in " + sale.currency()) + premium;
    }

    static String sold(SaleInfo sale) {
        return sale.lots().stream().filter(LotInfo::isSold).count() + " of "
                + Plurals.count(sale.lots().size(), "lot") + " sold";
    }

    private static String state(LotInfo atHammer, PresentResults results, String reader) {
        if (results.correctionOf(atHammer).filter(row -> !row.isSold()).isPresent()) {
            return VOIDED;
        }
        return state(results.applyTo(atHammer, reader)) + (results.isCorrected(atHammer) ? ", corrected" : "");
    }

    private static String state(LotInfo lot) {
        if (lot.hasFixedPrice() && lot.fixedPrice().isOversold()) {
            return lot.fixedPrice().describe();
        }
        if (lot.isOpen() && lot.hasFixedPrice() && lot.fixedPrice().isSoldOut()) {
            return "sold out";
        }
        return lot.isOpen() && Boolean.FALSE.equals(lot.reserveMet())
                ? "open, reserve not met"
                : lot.phase().word();
    }

    private static List<String> row(SaleInfo sale, LotInfo lot, String state) {
        if (lot.hasFixedPrice()) {
            return fixedPriceRow(sale, lot, state);
        }
        return List.of(
                lot.lot(),
                lot.title(),
                state,
                lot.phase() == LotPhase.WITHDRAWN || state.equals(VOIDED) ? "" : Money.format(lot.priceCents()),
                lot.who(),
                (lot.isCountPartial() ? "at least " : "") + lot.bids(),
                lot.isOpen() ? Money.format(lot.minimumCents()) : "",
                endsIn(sale, lot),
                TerminalColumns.amount(lot.amounts().buyNowCents()),
                TerminalColumns.amount(lot.amounts().maximumCents()),
                "",
                "",
                "");
    }

    private static List<String> fixedPriceRow(SaleInfo sale, LotInfo lot, String state) {
        FixedPriceInfo offer = lot.fixedPrice();
        int yours = offer.purchasesOf(sale.you()).size();
        return List.of(
                lot.lot(),
                lot.title(),
                state,
                Money.format(offer.priceCents()) + " each",
                "",
                "",
                "",
                endsIn(sale, lot),
                "",
                "",
                Integer.toString(offer.sold()),
                offer.left() == null ? "unlimited" : offer.left().toString(),
                yours == 0 ? "" : Integer.toString(yours));
    }

    private static String endsIn(SaleInfo sale, LotInfo lot) {
        return lot.timing().endsAtMs() == 0 ? "" : Durations.clock(sale.leftMs(lot));
    }
}
