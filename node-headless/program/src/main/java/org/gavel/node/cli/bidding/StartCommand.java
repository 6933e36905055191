package org.gavel.node.cli.bidding;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.cli.command.MachineWarning;
import org.gavel.node.cli.options.AmountConverter;
import org.gavel.node.cli.options.DurationConverter;
import org.gavel.node.cli.output.InterruptNotice;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.ExitCode;
import org.gavel.node.text.Durations;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "start", description = "Starts an auction of one item. You are the seller and cannot bid on it, unless you use --house.",
        footer = {"", "Examples:", "  gavel-node start lamp --duration 60s", "  gavel-node start lamp --duration 5m --start-price 20 --reserve 80.00 --as mika", "  gavel-node start lamp --house"})
public final class StartCommand extends BidderCommand {
    @Parameters(paramLabel = "ITEM", description = "the item's ID, as shown by 'list'")
    String item;

    @Option(names = "--duration", paramLabel = "TIME", converter = DurationConverter.OfAuction.class, preprocessor = DurationConverter.OfAuction.class, defaultValue = "60s",
            description = "how long it runs, such as 90s, 10m or 'until 20:30' (default: ${DEFAULT-VALUE})")
    long durationMs;

    @Option(names = "--start-price", paramLabel = "AMOUNT", converter = AmountConverter.class, preprocessor = AmountConverter.class, description = "the start price (default: the item's own)")
    Long startPriceCents;

    @Option(names = "--reserve", paramLabel = "AMOUNT", converter = AmountConverter.class, preprocessor = AmountConverter.class, description = "the lowest price at which the item is sold (default: the item's own)")
    Long reserveCents;

    @Option(names = "--house", description = "make the auction house the seller, so that you can bid yourself")
    boolean houseSells;

    /** Whoever sees nothing for longer takes it for broken. */
    private static final long PATIENCE_MS = 3_000;

    @Override
    public int run(AuctionHouse house) {
        CompletableFuture<StartResult> answer = house.start(new StartRequest(item, durationMs, options.as(), startPriceCents, reserveCents, houseSells, typedCurrency()));
        CompletableFuture<Void> told = CompletableFuture.runAsync(this::sayThatItWaits, CompletableFuture.delayedExecutor(PATIENCE_MS, TimeUnit.MILLISECONDS));
        StartResult started;
        try {
            started = InterruptNotice.during(() -> await(answer), context.lines(), () -> "it is not yet known whether an auction of " + item + " was started; check with 'list'");
        } finally {
            told.cancel(false);
        }
        if (context.shell() != null) {
            context.shell().learnAuction(started.auctionId());
        }
        out(started, "auction " + started.auctionId() + " runs for " + Durations.clock(durationMs) + "; its auctioneer is at " + started.active());
        if (!json()) {
            MachineWarning.print(house, context.lines());
        }
        return ExitCode.DONE;
    }

    @Override
    protected List<String> currenciesOfAmounts(AuctionHouse house) {
        return List.of(currencyOfItem(house, item));
    }

    private void sayThatItWaits() {
        if (context.interactive()) {
            context.lines().err("no answer yet; waiting up to " + options.timeoutMs / 1_000 + " s, because nodes may still be starting");
        }
    }
}
