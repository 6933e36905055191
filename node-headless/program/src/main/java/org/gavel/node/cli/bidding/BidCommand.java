package org.gavel.node.cli.bidding;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.gavel.node.cli.command.AnswerWaiter;
import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.cli.command.Question;
import org.gavel.node.cli.options.AmountConverter;
import org.gavel.node.cli.output.InterruptNotice;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.prompts.BidConfirmation;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.Purchases;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.Quote;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.money.Money;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Places a bid, sets a maximum or buys at the buy-now price. */
@Command(
        name = "bid",
        description = {
            "Places a bid, and joins the auction first if necessary. Exits with 4 if the bid is rejected.",
            "An accepted bid may be outbid at once by an earlier maximum; the output says so."
        },
        footer = {
            "",
            "Examples:",
            "  gavel-node bid lamp-3 125",
            "  gavel-node bid lamp-3 125,50 --as mika --json",
            "  # Lot 12 of a sale:",
            "  gavel-node bid evening-1/12 125",
            "  gavel-node bid evening-1/12 --max 200",
            "  gavel-node bid evening-1/12 --buy-now",
            "  gavel-node bid evening-1/2 --buy-now --count 3"
        })
public final class BidCommand extends BidderCommand {
    /** A bid in time is worth more than a question before it. */
    private static final long QUOTE_MS_MAX = 3_000;

    @Parameters(
            index = "0",
            paramLabel = "AUCTION",
            description = "the auction's ID; in a sale of many lots, add the lot, as in evening-1/12")
    String auction;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "AMOUNT",
            converter = AmountConverter.class,
            preprocessor = AmountConverter.class,
            description = "what you offer, such as 125 or 125.50")
    Long amountCents;

    @Option(
            names = {"--max", "--maximum"},
            description =
                    "make AMOUNT your secret maximum: Gavel bids for you, only as much as is needed to stay ahead")
    boolean maximum;

    @Option(
            names = {"--buy-now", "--buy"},
            description = "buy at once at the buy-now price or the fixed price; with AMOUNT, only if that is the price")
    boolean buyNow;

    @Option(
            names = "--count",
            paramLabel = "N",
            description = "with --buy-now, how many of a lot with a fixed price; all or none are bought (default: 1)")
    int count = 1;

    @Option(names = "--note", paramLabel = "TEXT", description = "a short note to store with the bid")
    String note;

    @Option(
            names = "--yes",
            description = "do not ask before buying now, raising your own bid, or an amount that looks like a typo; "
                    + "scripts are never asked")
    boolean yes;

    @Override
    public int run(AuctionHouse house) {
        BidKind kind = kind();
        int slash = auction.indexOf('/');
        String lot = slash < 0 ? "" : auction.substring(slash + 1);
        String id = slash < 0 ? auction : auction.substring(0, slash);
        if (count != 1 && (!buyNow || lot.isEmpty() || count < 1 || count > Purchases.PER_ORDER_MAX)) {
            throw CliException.usage("--count takes 1 to " + Purchases.PER_ORDER_MAX
                    + ", and needs --buy-now and a lot with a fixed price");
        }
        // Without an offer, a price of 0 is sent, so that the auction gives the reason.
        long cents = amountCents != null
                ? amountCents
                : Objects.requireNonNullElse(await(quote(house, id, lot)).buyNowCents(), 0L);
        if (!yes && cents > 0 && Question.isWelcome(context)) {
            await(confirmation(house, id, lot, cents)
                            .completeOnTimeout(
                                    BidConfirmation.before(kind, cents, Quote.UNKNOWN, Money::format)
                                            .map(asked -> lot.isEmpty() ? asked : asked.withUnknownPremium()),
                                    QUOTE_MS_MAX,
                                    TimeUnit.MILLISECONDS))
                    .ifPresent(caution -> Question.ask(context, caution.risk(), caution.question()));
        }
        BidResult result = InterruptNotice.during(
                () -> AnswerWaiter.await(
                        send(
                                house,
                                id,
                                SaleWord.bid(kind, lot, cents, 0).times(count).in(typedCurrency())),
                        id,
                        house,
                        context.lines()),
                context.lines(),
                () -> "it is not yet known whether your bid was accepted; 'join " + id + "' shows the outcome");
        if (ReasonCode.WRONG_CURRENCY.code().equals(result.reasonCode())) {
            throw CliException.usage(result.reason());
        }
        BidReport report = new BidReport(auction, kind, cents, result);
        out(report.toJson(), report.sentence());
        if (result.accepted() && result.winning() && maximum && !lot.isEmpty()) {
            warnIfBelowReserve(house, id, lot);
        }
        if (result.accepted()) {
            return ExitCode.DONE;
        }
        context.lines().err(result.reason() == null ? "the bid was rejected" : result.reason());
        await(LateReport.send(house, id, options.as(), SaleWord.bid(kind, lot, cents, 0), result));
        return ExitCode.REFUSED;
    }

    @Override
    protected List<String> currenciesOfAmounts(AuctionHouse house) {
        int slash = auction.indexOf('/');
        if (slash >= 0) {
            return List.of(await(house.sale(auction.substring(0, slash))).currency());
        }
        return List.of(await(house.status()).auctions().stream()
                .filter(one -> one.auctionId().equals(auction))
                .map(AuctionInfo::currency)
                .filter(currency -> currency != null && !currency.isEmpty())
                .findFirst()
                .orElseGet(() -> clusterCurrency(house)));
    }

    /** The bid has been answered, so a sale that cannot be read in time is no reason to fail. */
    private void warnIfBelowReserve(AuctionHouse house, String id, String lot) {
        boolean below = await(house.sale(id)
                .thenApply(sale -> Boolean.FALSE.equals(sale.typedLot(lot).reserveMet()))
                .completeOnTimeout(false, QUOTE_MS_MAX, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> false));
        if (below) {
            context.lines()
                    .err(
                            "your maximum is below the reserve, but the organiser may still sell to you at your full maximum");
        }
    }

    private BidKind kind() {
        if (maximum && buyNow) {
            throw CliException.usage("give either --max or --buy-now");
        }
        if (amountCents == null && !buyNow) {
            throw CliException.usage("AMOUNT is missing; write it like 'bid " + Tables.plain(auction)
                    + (maximum ? " --max" : "") + " 125'");
        }
        return buyNow ? BidKind.BUY_NOW : maximum ? BidKind.MAXIMUM : BidKind.BID;
    }

    private CompletableFuture<Optional<BidConfirmation>> confirmation(
            AuctionHouse house, String id, String number, long cents) {
        Function<Quote, Optional<BidConfirmation>> usual =
                quote -> BidConfirmation.before(kind(), cents, quote, Money::format);
        if (number.isEmpty()) {
            return house.quote(id).thenApply(usual);
        }
        return house.sale(id).thenApply(sale -> {
            long premiumCents = Amount.premiumCents(cents, sale.premiumPermille(), sale.currency());
            LotInfo lot = sale.typedLot(number);
            return lot == null || !lot.hasFixedPrice()
                    ? usual.apply(sale.quote(lot))
                            .map(asked -> asked.withPremium(kind(), cents, premiumCents, Money::format))
                    : Optional.of(BidConfirmation.beforePurchase(count, cents, Money::format))
                            .filter(any -> buyNow);
        });
    }

    private static CompletableFuture<Quote> quote(AuctionHouse house, String id, String lot) {
        return lot.isEmpty() ? house.quote(id) : house.sale(id).thenApply(sale -> sale.quote(sale.typedLot(lot)));
    }

    private CompletableFuture<BidResult> send(AuctionHouse house, String id, SaleWord bid) {
        return bid.lot().isEmpty()
                        && bid.bidKind() == BidKind.BID
                        && bid.namedCurrency().isEmpty()
                ? house.bid(id, bid.amountCents(), note)
                : bidOnLot(house, id, bid.withNote(note));
    }

    /** Looks up the lot's spelling only after a refusal, so that an ordinary bid need not wait for the list of lots. */
    private static CompletableFuture<BidResult> bidOnLot(AuctionHouse house, String id, SaleWord bid) {
        return house.say(id, bid).thenCompose(result -> {
            CompletableFuture<BidResult> answered = CompletableFuture.completedFuture(result);
            if (!ReasonCode.UNKNOWN_LOT.code().equals(result.reasonCode())) {
                return answered;
            }
            return house.sale(id)
                    .thenApply(sale -> sale.lotNumber(bid.lot()))
                    .exceptionally(failure -> bid.lot())
                    .thenCompose(number -> number.equals(bid.lot()) ? answered : house.say(id, bid.withLot(number)));
        });
    }
}
