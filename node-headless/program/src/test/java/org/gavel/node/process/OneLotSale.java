package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.process.ProcessCluster.PATIENCE_MS;
import static org.gavel.node.process.ProcessCluster.await;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import org.gavel.node.client.GavelClient;
import org.gavel.node.tools.demo.BidLedger;
import org.gavel.node.tools.demo.Bidder;
import org.gavel.node.tools.demo.Verdict;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.function.Executable;

/**
 * A live sale of one lot, with three bidders that outbid each other and two clients that watch. It has no deadline and
 * ends only with {@link #sell}, so a test that uses it passes on a machine of any speed.
 */
final class OneLotSale implements AutoCloseable {
    private static final String LOT = "1";
    private static final long START_CENTS = 10_00;

    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private final BidLedger ledger = new BidLedger();
    private final List<Bidder> bidders = new ArrayList<>();
    private final GavelClient clerk;
    private final String saleId;

    /** Starts the sale. Bids are flowing when this returns. */
    OneLotSale(ProcessCluster cluster) throws Exception {
        clerk = cluster.client("clara");
        SaleTerms terms = new SaleTerms(SaleWay.LIVE, 0, 0, 0, 0, "", Steps.USUAL);
        saleId = await(clerk.startSale(SaleRequest.of("evening", "Evening", terms)))
                .auctionId();
        command(SaleWord.lots(
                List.of(aLot(LOT, "Lamp").start(START_CENTS).increment(1_00).build())));
        command(SaleWord.begin());
        for (String name : List.of("watcher 1", "watcher 2")) {
            cluster.client(name).watch(saleId, new LotWatcher(ledger.watcher(name)));
        }
        assertThat(ledger.awaitWatching(PATIENCE_MS))
                .as("both watchers follow the sale")
                .isTrue();
        for (String name : List.of("mika", "tove", "juri")) {
            Uid uid = new Uid(0xb1d0 + bidders.size());
            GavelClient client = cluster.client(name, uid);
            Bidder bidder =
                    new Bidder(client, uid, saleId, START_CENTS, ledger, scheduler, cents -> bid(client, cents));
            bidders.add(bidder);
            await(bidder.start());
        }
    }

    /** Waits until this many further bids have been accepted. */
    void awaitMoreBids(int count) throws InterruptedException {
        assertThat(ledger.awaitAccepted(ledger.acceptedCount() + count, PATIENCE_MS))
                .as("%d more bids are accepted", count)
                .isTrue();
    }

    /** Adds a bidder who keeps this many bids in flight, until the result is stopped. */
    BidFlood flood(GavelClient client, int inFlight) throws Exception {
        await(client.join(saleId, event -> {}));
        BidFlood flood = new BidFlood(client.bidderId(), ledger, START_CENTS, cents -> bid(client, cents));
        IntStream.range(0, inFlight).forEach(each -> flood.bid());
        return flood;
    }

    private CompletableFuture<BidResult> bid(GavelClient client, long amountCents) {
        return client.say(saleId, SaleWord.bid(LOT, amountCents, 0));
    }

    /** Waits until at least this many bids are unanswered. */
    void awaitInFlight(int count) {
        Eventually.USUALLY.sees(count + " bids in flight", ledger::underWay, inFlight -> inFlight >= count);
    }

    /** Runs a step while no bid is in flight and the bidders make none. */
    void withoutBids(Executable step) throws Throwable {
        CompletableFuture<Void> paused = new CompletableFuture<>();
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        scheduler.execute(() -> {
            paused.complete(null);
            resumed.join();
        });
        try {
            await(paused);
            Eventually.USUALLY.sees("every bid is answered", ledger::underWay, inFlight -> inFlight == 0);
            step.execute();
        } finally {
            resumed.complete(null);
        }
    }

    /** Sells the lot while bids are still flowing, ends the sale, and compares all answers with the watchers' order. */
    Verdict sell() throws Exception {
        command(SaleWord.sold(LOT));
        bidders.forEach(Bidder::stop);
        assertThat(ledger.awaitEnd(PATIENCE_MS)).as("every bid is answered").isTrue();
        command(SaleWord.end());
        return ledger.verdict();
    }

    private void command(SaleWord command) throws Exception {
        assertThat(await(clerk.say(saleId, command)).accepted())
                .as(command.type())
                .isTrue();
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
    }

    /** Presents the sale to the ledger as an auction of one item, which closes when the lot is sold. */
    private record LotWatcher(BidLedger.Watcher watcher) implements AuctionListener {
        @Override
        public void onEvent(AuctionEvent event) {
            ReportedOutcome outcome = event.outcome();
            if (event.type().equals("sold")) {
                String close = Json.object("sold", true, "winner", outcome.leader(), "priceCents", outcome.priceCents())
                        .toString();
                watcher.saw(event.seq(), EventKind.CLOSED, ReportedOutcome.of(close));
            } else if (event.kind() != EventKind.CLOSED) {
                watcher.onEvent(event);
            }
        }

        @Override
        public void onEnd(ClientException failure) {
            watcher.onEnd(failure);
        }
    }
}
