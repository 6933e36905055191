package org.gavel.node.process;

import static org.gavel.node.process.ProcessCluster.await;
import static org.gavel.node.web.Phone.API;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;
import org.gavel.node.client.GavelClient;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.NodeLaunch;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the bytes and delays of a rush, in which 1,000 phones on three web nodes place 50 bids a second on 20 of 300
 * lots. A guest opens a lot to bid on it. Each guest also moves every 10 s on average: to the list in half of the
 * cases, and otherwise equally often to a busy lot or to any lot. The bytes include HTTP, but neither TCP nor pictures.
 * The property {@code gavel.nodeJar} names the jar. The build does not run this class.
 */
class RushMeasurement {
    private static final int PHONES = 1_000;
    private static final int WEB_NODES = 3;
    private static final int LOTS = 300;
    private static final int BUSY_LOTS = 20;
    private static final int BIDS_PER_SECOND = 50;
    private static final int MOVES_PER_BID = 2;
    private static final int ARRIVING_TOGETHER = 100;
    private static final int WARM_UP_SECONDS = 6;
    private static final int SECONDS = Integer.getInteger("gavel.seconds", 12);

    @TempDir
    Path folder;

    private final SplittableRandom random = new SplittableRandom(1);
    private final Crowd crowd = new Crowd();
    private final List<RushPhone> phones = new ArrayList<>();
    private final List<CompletableFuture<?>> requests = new ArrayList<>();
    private final List<String> busyLots = new ArrayList<>();
    private final Map<String, Long> minimumsCents = new ConcurrentHashMap<>();
    private final Queue<Bid> accepted = new ConcurrentLinkedQueue<>();

    /** Holds an accepted bid, and the time at which it was sent. */
    private record Bid(RushPhone phone, String lot, long cents, long sentNs) {}

    @Test
    void rush() throws Exception {
        JvmLauncher program = JvmLauncher.of(System.getProperty("gavel.nodeJar", "../target/gavel-node.jar"));
        try (ProcessCluster cluster = new ProcessCluster(program);
                crowd) {
            startNodes(cluster);
            GavelClient clerk = cluster.client("clara");
            List<SaleLot> lots = MadeUpLots.lots(LOTS, 150);
            String saleId = Crowd.startSale(clerk, lots);
            crowd.until(
                    "all web nodes are listed",
                    () -> await(clerk.currentWebDirectory()).urls().size() == WEB_NODES);
            arrive(saleId, await(clerk.currentWebDirectory()).urls());
            run(WARM_UP_SECONDS);
            measure();
        } finally {
            for (RushPhone phone : phones) {
                phone.close();
            }
        }
    }

    /** A fourth node becomes the manager, so that the web nodes are the auctioneer and its followers. */
    private void startNodes(ProcessCluster cluster) throws InterruptedException {
        for (int i = 1; i <= WEB_NODES + 1; i++) {
            List<String> options =
                    new ArrayList<>(List.of("--data", folder.resolve("disk" + i).toString()));
            options.addAll(i <= WEB_NODES ? List.of("--web", "0") : List.of());
            cluster.processes()
                    .start(NodeLaunch.onLoopback(
                            cluster.name(), cluster.port(), new Uid(i), "node" + i, JvmFlags.EVENT_NODE, options));
        }
        cluster.awaitSettled(WEB_NODES + 1);
    }

    private void arrive(String saleId, List<String> servers) throws Exception {
        boolean lean = get(servers.get(0), "/openapi.json").toString().contains("/open-lot");
        chooseBusyLots(get(servers.get(0), "/sales/" + saleId));
        PhoneScreen.Parser parser = new PhoneScreen.Parser();
        for (int i = 1; i <= PHONES; i++) {
            RushPhone phone = new RushPhone(servers.get(i % WEB_NODES), saleId, lean);
            String name = "Guest " + i;
            phones.add(phone);
            crowd.run(() -> {
                phone.checkIn(name);
                phone.listen(parser);
                return null;
            });
            if (i % ARRIVING_TOGETHER == 0) {
                crowd.until("every phone has the lots", () -> phones.stream().allMatch(RushPhone::isLoaded));
            }
        }
        phones.forEach(this::move);
        awaitRequests();
    }

    /** Leaves out the lots that a high bid would buy at once. */
    private void chooseBusyLots(JsonObject sale) {
        sale.getAsJsonArray("lots").forEach(element -> {
            JsonObject lot = element.getAsJsonObject();
            if (!lot.has("buyNowCents") && !lot.has("fixedPrice") && busyLots.size() < BUSY_LOTS) {
                busyLots.add(lot.get("lot").getAsString());
                minimumsCents.put(
                        lot.get("lot").getAsString(), lot.get("priceCents").getAsLong());
            }
        });
    }

    private static JsonObject get(String server, String path) throws IOException {
        try (PhoneConnection connection = new PhoneConnection(server, (int) ProcessCluster.PATIENCE_MS)) {
            return connection.request(API + path, Map.of(), null).json();
        }
    }

    /** Keeps the pace, however slowly the requests are answered. */
    private void run(int seconds) {
        long startNs = System.nanoTime();
        for (int i = 1; i <= seconds * BIDS_PER_SECOND; i++) {
            long dueNs = startNs + TimeUnit.SECONDS.toNanos(i) / BIDS_PER_SECOND;
            while (dueNs - System.nanoTime() > 0) {
                LockSupport.parkNanos(dueNs - System.nanoTime());
            }
            RushPhone bidder = any(phones);
            String lot = any(busyLots);
            requests.add(crowd.run(() -> bid(bidder, lot)));
            for (int moves = 0; moves < MOVES_PER_BID; moves++) {
                move(any(phones));
            }
            for (RushPhone phone : phones) {
                String changed = phone.takeDueHistory();
                if (changed != null) {
                    requests.add(crowd.run(() -> phone.loadHistory(changed)));
                }
            }
        }
    }

    private <T> T any(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }

    private void move(RushPhone phone) {
        String lot = random.nextBoolean() ? any(busyLots) : Integer.toString(1 + random.nextInt(LOTS));
        boolean toList = random.nextBoolean();
        requests.add(crowd.run(() -> {
            phone.open(toList ? null : lot);
            return null;
        }));
    }

    /** A guest who has just been beaten to a price bids again, so that the rate of accepted bids holds. */
    private Bid bid(RushPhone phone, String lot) throws IOException {
        phone.open(lot);
        while (true) {
            Bid bid = new Bid(phone, lot, minimumsCents.get(lot), System.nanoTime());
            JsonObject answer = phone.bid(lot, bid.cents());
            long nextCents = minimumsCents.merge(lot, answer.get("minimumCents").getAsLong(), Math::max);
            if (answer.get("result").getAsString().equals("accepted")) {
                accepted.add(bid);
                return bid;
            }
            if (nextCents == bid.cents()) {
                throw new IOException("The minimum bid was rejected: " + answer);
            }
        }
    }

    private void awaitRequests() throws Exception {
        for (CompletableFuture<?> request : requests) {
            await(request);
        }
    }

    private void measure() throws Exception {
        long startNs = System.nanoTime();
        long streamBytes = sum(RushPhone::streamBytes);
        long requestBytes = sum(RushPhone::requestBytes);
        run(SECONDS);
        double microseconds = (System.nanoTime() - startNs) / 1e3;
        double streamMbits = (sum(RushPhone::streamBytes) - streamBytes) * Byte.SIZE / microseconds;
        double requestMbits = (sum(RushPhone::requestBytes) - requestBytes) * Byte.SIZE / microseconds;
        awaitRequests();

        List<Long> outbidNs = new ArrayList<>();
        List<Long> everyPhoneNs = new ArrayList<>();
        Map<String, RushPhone> highBidders = new HashMap<>();
        for (Bid bid :
                accepted.stream().sorted(Comparator.comparingLong(Bid::cents)).toList()) {
            RushPhone outbid = highBidders.put(bid.lot(), bid.phone());
            if (bid.sentNs() - startNs >= 0) {
                everyPhoneNs.add(delayNs(bid, phones));
                if (outbid != null && outbid != bid.phone()) {
                    outbidNs.add(delayNs(bid, List.of(outbid)));
                }
            }
        }
        System.out.printf(
                Locale.ROOT,
                "rush: streams %.1f Mbit/s, requests %.1f Mbit/s, %d bids, p99 outbid %d ms, p99 every phone %d ms%n",
                streamMbits,
                requestMbits,
                everyPhoneNs.size(),
                p99Ms(outbidNs),
                p99Ms(everyPhoneNs));
    }

    /** Returns the time from sending a bid until the last of these phones showed it. */
    private long delayNs(Bid bid, List<RushPhone> readers) throws Exception {
        crowd.until("the phones have the bid", () -> readers.stream()
                .allMatch(phone -> phone.arrivalNs(bid.lot(), bid.cents()) != null));
        return readers.stream()
                .mapToLong(phone -> phone.arrivalNs(bid.lot(), bid.cents()) - bid.sentNs())
                .max()
                .orElseThrow();
    }

    private long sum(ToLongFunction<RushPhone> count) {
        return phones.stream().mapToLong(count).sum();
    }

    private static long p99Ms(List<Long> ns) {
        return TimeUnit.NANOSECONDS.toMillis(ns.stream().sorted().toList().get((int) Math.ceil(ns.size() * 0.99) - 1));
    }
}
