package org.gavel.node.cli.sale;

import com.google.gson.JsonObject;
import java.math.BigDecimal;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gavel.node.cli.command.PersonalCommand;
import org.gavel.node.cli.output.ExitCode;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.cli.output.TerminalColumns;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.text.ClosingSentences;
import org.gavel.node.text.Durations;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.Plurals;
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

    @Parameters(paramLabel = "AUCTION", description = "the sale's ID, as shown by 'list'")
    String sale;

    @Override
    public int run(AuctionHouse house) {
        SaleInfo info = await(house.sale(sale));
        completeness.note(await(gaps(house, info)));
        if (json()) {
            JsonObject head = GSON.toJsonTree(info).getAsJsonObject();
            head.remove("lots");
            info.closing(System.currentTimeMillis())
                    .ifPresent(closing -> head.addProperty("closesAtMs", closing.firstAtMs()));
            out(GSON.toJson(head));
            info.lots().forEach(lot -> out(GSON.toJson(lot)));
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
        info.lots().forEach(lot -> rows.add(row(info, lot)));
        TerminalColumns.aligned(rows, 8).forEach(this::out);
        return ExitCode.DONE;
    }

    /** A running sale is read from its auctioneer, so it is shown even if no node answers for the ring. */
    private static CompletableFuture<List<String>> gaps(AuctionHouse house, SaleInfo sale) {
        CompletableFuture<List<String>> gaps = house.status().thenApply(status -> Stream.concat(
                        status.auctions().stream()
                                .filter(one -> one.auctionId().equals(sale.saleId()) && one.standsStill())
                                .map(paused -> "The sale has no quorum, so its latest bids may be missing."),
                        Stream.ofNullable(status.doubt()))
                .toList());
        List<String> unanswered = List.of("No manager answers, so the latest changes may be missing.");
        gaps = gaps.exceptionally(failure -> unanswered);
        return sale.phase() == SalePhase.FINISHED
                ? gaps
                : gaps.completeOnTimeout(List.of(), STATUS_WAIT_MS, TimeUnit.MILLISECONDS);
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

    private static List<String> row(SaleInfo sale, LotInfo lot) {
        boolean below = lot.isOpen() && Boolean.FALSE.equals(lot.reserveMet());
        if (lot.hasFixedPrice()) {
            return fixedPriceRow(sale, lot);
        }
        return List.of(
                lot.lot(),
                lot.title(),
                below ? "open, reserve not met" : lot.phase().word(),
                lot.phase() == LotPhase.WITHDRAWN ? "" : Money.format(lot.priceCents()),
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

    private static List<String> fixedPriceRow(SaleInfo sale, LotInfo lot) {
        FixedPriceInfo offer = lot.fixedPrice();
        int yours = offer.purchasesOf(sale.you()).size();
        return List.of(
                lot.lot(),
                lot.title(),
                offer.isOversold()
                        ? offer.describe()
                        : lot.isOpen() && offer.isSoldOut()
                                ? "sold out"
                                : lot.phase().word(),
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
