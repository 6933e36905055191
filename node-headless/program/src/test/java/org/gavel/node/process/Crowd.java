package org.gavel.node.process;

import static org.gavel.node.process.ProcessCluster.await;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.process.SimulatedGuest.Bid;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.testing.Eventually;

/** Is the 300 guests of a silent sale of 800 lots. */
final class Crowd implements AutoCloseable {
    static final int GUESTS = 300;
    static final int LOTS = 800;
    static final int PREMIUM_PERMILLE = 100;
    /** A description is one to three short sentences. */
    static final List<SaleLot> CATALOGUE = MadeUpLots.lots(LOTS, 150);
    /** The first lots get a quarter of all bids. */
    private static final int POPULAR_LOTS = 8;

    private final List<SimulatedGuest> guests = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CompletableFuture<Void> failure = new CompletableFuture<>();

    /** Is a function that may fail. */
    interface Task<T, R> {
        R apply(T item) throws IOException;
    }

    /** Starts and begins the sale, and returns its ID. */
    static String startSale(AuctionHouse clerk) throws Exception {
        return startSale(clerk, CATALOGUE);
    }

    static String startSale(AuctionHouse clerk, List<SaleLot> lots) throws Exception {
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 3_600_000, 0, 0, PREMIUM_PERMILLE, "EUR", Steps.USUAL);
        String saleId =
                await(clerk.startSale(SaleRequest.of("gala", "Gala", terms))).auctionId();
        await(clerk.say(saleId, SaleWord.lots(lots)));
        await(clerk.say(saleId, SaleWord.begin()));
        return saleId;
    }

    /** Lets all guests check in at once, spread evenly over the servers, and waits until each has the lots. */
    void arrive(String saleId, List<String> servers) throws Exception {
        PhoneScreen.Parser parser = new PhoneScreen.Parser();
        for (int i = 0; i < GUESTS; i++) {
            String name = "Guest " + i;
            SimulatedGuest guest =
                    new SimulatedGuest(saleId, servers, servers.get(i % servers.size()), new PhoneScreen(parser));
            guests.add(guest);
            run(() -> {
                guest.checkIn(name);
                guest.listen();
                return null;
            });
        }
        untilAll("every phone has the lots", guest -> guest.screen().isLoaded());
    }

    List<SimulatedGuest> guests() {
        return guests;
    }

    /** Chooses a plain bid, a maximum or a purchase, by the prices that the guest's phone shows. */
    static Bid chooseBid(SimulatedGuest guest, RandomGenerator random) {
        JsonObject lot = IntStream.generate(() -> 1 + random.nextInt(random.nextInt(4) == 0 ? POPULAR_LOTS : LOTS))
                .mapToObj(number -> guest.screen().lot(Integer.toString(number)))
                .filter(shown -> shown.get("state").getAsString().equals("open"))
                .findFirst()
                .orElseThrow();
        String number = lot.get("lot").getAsString();
        long minimumCents = lot.get("minimumCents").getAsLong();
        if (lot.has("buyNowCents") && random.nextInt(3) == 0) {
            return new Bid(number, BidKind.BUY_NOW, lot.get("buyNowCents").getAsLong());
        }
        return random.nextInt(4) == 0
                ? new Bid(number, BidKind.MAXIMUM, minimumCents + random.nextInt(10) * 5_00L)
                : new Bid(number, BidKind.BID, minimumCents + random.nextInt(2) * 1_00L);
    }

    /** Runs a task on a thread of its own. If it fails, so does the next wait. */
    <T> CompletableFuture<T> run(Callable<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                result.complete(task.call());
            } catch (Exception | AssertionError e) {
                failure.completeExceptionally(e);
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    /** Handles all items at once, and returns the results. */
    <T, R> List<R> forEach(List<T> items, Task<T, R> task) throws Exception {
        List<R> results = new ArrayList<>();
        for (CompletableFuture<R> result :
                items.stream().map(item -> run(() -> task.apply(item))).toList()) {
            results.add(await(result));
        }
        return results;
    }

    void until(String what, Callable<Boolean> condition) throws Exception {
        Eventually.USUALLY.holds(what, () -> {
            failure.getNow(null);
            return condition.call();
        });
    }

    void untilAll(String what, Predicate<SimulatedGuest> condition) throws Exception {
        until(what, () -> guests.stream().allMatch(condition));
    }

    @Override
    public void close() throws IOException {
        for (SimulatedGuest guest : guests) {
            guest.close();
        }
        threads.shutdown();
    }
}
