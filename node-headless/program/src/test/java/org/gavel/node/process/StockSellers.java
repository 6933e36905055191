package org.gavel.node.process;

import static org.gavel.node.process.ProcessCluster.PATIENCE_MS;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.StartRequest;
import org.gavel.testing.Eventually;

/** Auctions the same items on several clusters at once, and notes each sale as its bidders saw it. */
final class StockSellers implements AutoCloseable {
    private static final long DURATION_MS = 1_000;

    /** The highest bid that an auction accepted. */
    record Sale(String item, String winner, long priceCents, ProcessCluster cluster) {
        /** Returns the sale as a row of {@code gavel_results}. */
        String row() {
            return item + "|" + winner + "|" + priceCents;
        }
    }

    private final List<Sale> sales = new CopyOnWriteArrayList<>();
    private final List<String> unansweredStarts = new CopyOnWriteArrayList<>();
    private final List<ProcessCluster> clusters = new ArrayList<>();
    private final List<Future<?>> workers = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile String lastRefusal = "";

    /** Makes a cluster try to sell every item, in this many auctions at a time. */
    void sell(ProcessCluster cluster, List<String> items, int atOnce) throws IOException {
        clusters.add(cluster);
        Queue<String> left = new ConcurrentLinkedQueue<>(items);
        for (int i = 0; i < atOnce; i++) {
            Desk desk = new Desk(cluster, workers.size());
            workers.add(threads.submit(() -> {
                for (String item = left.poll(); item != null; item = left.poll()) {
                    desk.auction(item);
                    if (!isSold(item)) {
                        left.add(item);
                    }
                }
                return null;
            }));
        }
    }

    List<Sale> sales() {
        return List.copyOf(sales);
    }

    /** Returns the item and the client's message for each start that was neither confirmed nor refused. */
    List<String> unansweredStarts() {
        return List.copyOf(unansweredStarts);
    }

    private boolean isSold(String item) {
        return sales.stream().anyMatch(sale -> sale.item().equals(item));
    }

    /** Waits until there have been this many sales, and fails if they stall. */
    void awaitSales(int count) throws Exception {
        while (sales.size() < count) {
            int before = sales.size();
            Eventually.USUALLY.holds(this::describeStall, () -> {
                for (Future<?> worker : workers) {
                    if (worker.isDone()) {
                        worker.get();
                    }
                }
                return sales.size() > before;
            });
        }
    }

    private String describeStall() {
        return "a sale follows sale " + sales.size() + "; the last refusal was: " + lastRefusal
                + "; unanswered starts: " + unansweredStarts + "; the nodes: "
                + clusters.stream().map(ProcessCluster::describe).toList();
    }

    /** Waits until every cluster has tried every item. */
    void awaitEnd() throws Exception {
        for (Future<?> worker : workers) {
            worker.get(PATIENCE_MS, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    /** A seller and two bidders, who hold one auction at a time. */
    private final class Desk {
        private final ProcessCluster cluster;
        private final GavelClient seller;
        private final List<String> names;
        private final List<GavelClient> bidders = new ArrayList<>();

        Desk(ProcessCluster cluster, int number) throws IOException {
            this.cluster = cluster;
            seller = cluster.client("seller " + number);
            names = List.of("mika " + number, "tove o'neil " + number);
            for (String name : names) {
                bidders.add(cluster.client(name));
            }
        }

        void auction(String item) throws Exception {
            String auction;
            try {
                auction = Waiting.on(seller.start(StartRequest.of(item, DURATION_MS)))
                        .auctionId();
            } catch (NoAnswerException e) {
                // An auction that starts nevertheless gets no bid, so its item becomes available again.
                unansweredStarts.add(item + ": " + e.getMessage());
                return;
            } catch (RefusedException e) {
                lastRefusal = e.getMessage();
                Eventually.USUALLY.rest();
                return;
            }
            Ending ending = new Ending();
            seller.watch(auction, ending);
            Sale best = null;
            long cents = ThreadLocalRandom.current().nextLong(10_00, 900_00);
            int first = ThreadLocalRandom.current().nextInt(bidders.size());
            for (int turn = 0; turn < bidders.size(); turn++) {
                int who = (first + turn) % bidders.size();
                cents += 100_00;
                if (bid(bidders.get(who), auction, cents)) {
                    best = new Sale(item, names.get(who), cents, cluster);
                }
            }
            ProcessCluster.await(ending.ended);
            if (best != null) {
                sales.add(best);
            }
        }

        /** On a busy machine the auction may close before the bid arrives. */
        private boolean bid(GavelClient bidder, String auction, long cents) throws InterruptedException {
            try {
                return Waiting.on(bidder.bid(auction, cents, null)).accepted();
            } catch (RefusedException e) {
                lastRefusal = e.getMessage();
                return false;
            }
        }
    }

    /** Notes the end of an auction's events. */
    private static final class Ending implements AuctionListener {
        private final CompletableFuture<Void> ended = new CompletableFuture<>();

        @Override
        public void onEvent(AuctionEvent event) {}

        @Override
        public void onEnd(ClientException failure) {
            ended.complete(null);
        }
    }
}
