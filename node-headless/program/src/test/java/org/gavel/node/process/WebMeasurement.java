package org.gavel.node.process;

import static org.gavel.node.process.ProcessCluster.await;
import static org.gavel.node.web.Phone.API;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.gavel.node.client.GavelClient;
import org.gavel.node.process.SimulatedGuest.Answer;
import org.gavel.node.process.SimulatedGuest.Bid;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.node.runtime.supervisor.NodeLaunch;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.WebAddress;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the first load, the time until a bid is on 300 phones, and the nodes' memory. It needs Linux and the
 * packaged jar. The build does not run this class.
 */
class WebMeasurement {
    /** All of them serve the page. Phones use the auctioneer and its followers, which have the most other work. */
    private static final int NODES = 4;
    /** These are the flags that {@code --nodes} gives a web node. A node that is started alone gets none. */
    private static final List<String> FLAGS = Boolean.getBoolean("gavel.noFlags") ? List.of() : JvmFlags.NODE;

    private static final int STEADY_PER_SECOND = 20;
    private static final int STEADY_SECONDS = Integer.getInteger("gavel.seconds", 50);
    private static final int WARM_UP_SECONDS = 15;
    private static final int BURSTS = 5;
    private static final Pattern ASSET = Pattern.compile("\"(/assets/\\w+/|\\./)([\\w-]+\\.\\w+)[\"#]");

    @TempDir
    Path folder;

    private final SplittableRandom random = new SplittableRandom(1);

    /** Holds a bid's answer, and the time at which its request was due. */
    private record Timed(long dueNs, Answer answer) {}

    @Test
    void onThreeNodes() throws Exception {
        measure(3);
    }

    @Test
    void onOneNode() throws Exception {
        measure(1);
    }

    private void measure(int usedNodes) throws Exception {
        JvmLauncher program = JvmLauncher.of(System.getProperty("gavel.nodeJar", "../target/gavel-node.jar"));
        try (ProcessCluster cluster = new ProcessCluster(program);
                Crowd crowd = new Crowd()) {
            print("%d phones on %d of %d nodes, with the flags %s", Crowd.GUESTS, usedNodes, NODES, FLAGS);
            startNodes(cluster);
            GavelClient clerk = cluster.client("clara");
            String saleId = Crowd.startSale(clerk);
            List<String> servers = servers(cluster, clerk).subList(0, usedNodes);
            crowd.arrive(saleId, servers);
            printFirstLoad(servers.get(0), crowd.guests().get(0));
            printTimes("the first bids, 20 a second", bid(crowd, STEADY_PER_SECOND, WARM_UP_SECONDS));
            printTimes("20 bids a second", bid(crowd, STEADY_PER_SECOND, STEADY_SECONDS));
            List<Long> bursts = new ArrayList<>();
            for (int i = 0; i < BURSTS; i++) {
                bursts.addAll(bid(crowd, Crowd.GUESTS, 1));
            }
            printTimes("all guests bid within a second", bursts);
            printMemory(cluster);
        }
    }

    private void startNodes(ProcessCluster cluster) throws InterruptedException {
        for (int i = 1; i <= NODES; i++) {
            List<String> options =
                    List.of("--web", "0", "--data", folder.resolve("disk" + i).toString());
            cluster.processes()
                    .start(NodeLaunch.onLoopback(
                            cluster.name(), cluster.port(), new Uid(i), "node" + i, FLAGS, options));
        }
        cluster.awaitSettled(NODES);
    }

    /** Returns the addresses of the auctioneer and its followers, in this order. */
    private static List<String> servers(ProcessCluster cluster, GavelClient clerk) throws Exception {
        Eventually.USUALLY.holds(
                "all nodes are listed",
                () -> await(clerk.currentWebDirectory()).urls().size() == NODES);
        Uid manager = Uid.parseHex(cluster.awaitRole(Duty.INM).uid());
        Uid auctioneer = Uid.parseHex(cluster.awaitRole(Duty.ACTIVE).uid());
        return await(clerk.currentWebDirectory()).addresses().stream()
                .filter(address -> !address.node().equals(manager))
                .sorted(Comparator.comparing(address -> !address.node().equals(auctioneer)))
                .map(WebAddress::url)
                .toList();
    }

    /** Counts what the server sends, with headers, until a new guest sees the lots. */
    private static void printFirstLoad(String server, SimulatedGuest guest) throws IOException {
        try (PhoneConnection browser = new PhoneConnection(server, (int) ProcessCluster.PATIENCE_MS)) {
            List<String> paths = new ArrayList<>(List.of("/"));
            for (int i = 0; i < paths.size(); i++) {
                String base = paths.get(i).replaceAll("[^/]*$", "");
                ASSET.matcher(browser.request(paths.get(i), Map.of(), null)
                                .text()
                                .replaceAll("(?s)/\\*.*?\\*/", ""))
                        .results()
                        .map(name -> (name.group(1).equals("./") ? base : name.group(1)) + name.group(2))
                        .filter(path -> !paths.contains(path))
                        .forEach(paths::add);
            }
            String assets = paths.get(paths.size() - 1).replaceAll("[^/]*$", "");
            paths.add(assets + "en.json");
            browser.request(assets + "en.json", Map.of(), null).text();
            long pageBytes = browser.receivedBytes();
            browser.request(API + "/event", Map.of(), null).text();
            long callBytes = browser.receivedBytes() - pageBytes + guest.checkInBytes();
            long streamBytes = guest.firstEventsBytes();
            print(
                    "first load: %,d bytes, of which %,d are %d files, %,d API calls and %,d the stream",
                    pageBytes + callBytes + streamBytes, pageBytes, paths.size(), callBytes, streamBytes);
        }
    }

    /**
     * Lets the guests bid at random moments, however slowly they are answered. Returns, for each accepted bid, the
     * milliseconds from the moment when it was due until the last phone had it.
     */
    private List<Long> bid(Crowd crowd, int perSecond, int seconds) throws Exception {
        long startNs = System.nanoTime();
        long[] momentsNs = random.longs((long) perSecond * seconds, 0, TimeUnit.SECONDS.toNanos(seconds))
                .sorted()
                .toArray();
        List<CompletableFuture<Timed>> bids = new ArrayList<>();
        for (long momentNs : momentsNs) {
            long dueNs = startNs + momentNs;
            while (dueNs - System.nanoTime() > 0) {
                LockSupport.parkNanos(dueNs - System.nanoTime());
            }
            SimulatedGuest guest = crowd.guests().get(bids.size() % Crowd.GUESTS);
            Bid bid = Crowd.chooseBid(guest, random);
            bids.add(crowd.run(() -> new Timed(dueNs, guest.send(bid))));
        }
        List<Long> ms = new ArrayList<>();
        for (CompletableFuture<Timed> bid : bids) {
            Timed timed = await(bid);
            if (timed.answer().isAccepted()) {
                ms.add(TimeUnit.NANOSECONDS.toMillis(
                        lastArrivalNs(crowd, timed.answer().seq()) - timed.dueNs()));
            }
        }
        return ms;
    }

    private static long lastArrivalNs(Crowd crowd, long seq) throws Exception {
        crowd.untilAll("every phone has the bid", guest -> guest.screen().seq() >= seq);
        return crowd.guests().stream()
                .mapToLong(guest -> guest.screen().arrivalNs(seq))
                .max()
                .orElseThrow();
    }

    private static void printTimes(String what, List<Long> ms) throws IOException {
        Collections.sort(ms);
        print(
                "%s: %d accepted bids are on all phones after %d ms (median), %d ms (p99), %d ms (maximum); load %s",
                what,
                ms.size(),
                ms.get(ms.size() / 2),
                ms.get((int) Math.ceil(ms.size() * 0.99) - 1),
                ms.get(ms.size() - 1),
                Files.readAllLines(Path.of("/proc/loadavg")).get(0).split(" ")[0]);
    }

    private static void printMemory(ProcessCluster cluster) throws IOException {
        for (var status : cluster.watched().statuses()) {
            LocalNode node = cluster.process(status);
            long peakKb = peakKb(node.handle());
            long cpuMs = node.handle().info().totalCpuDuration().orElseThrow().toMillis();
            print(
                    "%s (%s): at most %d MB resident, %,d ms of CPU",
                    node.name(), status.role(), peakKb * 1_024 / 1_000_000, cpuMs);
        }
    }

    private static long peakKb(ProcessHandle process) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    private static void print(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }
}
