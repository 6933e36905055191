package org.gavel.desktop.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.election.ElectionHistory;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodePhase;
import org.gavel.protocol.monitor.NodeStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Measures what many apps cost a lab of twelve real nodes. Each app is a whole {@link LiveFeed} that has joined the
 * auction, without a window. It is not part of the build. It reads Linux's counter of all loopback traffic, so run it
 * on a quiet machine or in its own network namespace.
 */
class ClassroomMeasurement {
    private static final String CLUSTER = "classroom";
    private static final int NODES = 12;
    private static final long BID_MS = 200;
    private static final int FAILOVERS_PER_ROUND = 5;
    private static final long TIMEOUT_MS = 20_000;

    private final int port = NodeProcesses.freePort();
    private final LocalNodes nodes = localNodes();
    private final List<App> apps = new ArrayList<>();
    private final Map<Integer, List<Double>> bidsMs = new TreeMap<>();
    private final Map<Integer, List<Double>> failoversMs = new TreeMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private String auctionId;
    private int bids;

    /** A feed with the model of the elections that its window would list. */
    private final class App {
        private final LiveFeed feed;
        private final ElectionHistory history = new ElectionHistory();
        private List<Election> elections = List.of();
        private List<NodeStatus> heard = List.of();

        App(LiveFeed feed) {
            this.feed = feed;
            // The window reads the web directory once a second, whichever screen it shows.
            ScheduledFuture<?> polling =
                    timer.scheduleWithFixedDelay(feed.house()::webDirectory, 1, 1, TimeUnit.SECONDS);
            feed.closeWith(() -> polling.cancel(false));
        }

        void tick() {
            FeedFrame frame = feed.take();
            history.learnNames(frame.nodes(), frame.market());
            history.addPastEvents(frame.remembered(), frame.nowMs());
            frame.events().forEach(history::add);
            elections = history.until(frame.nowMs());
            heard = frame.nodes().stream()
                    .filter(node -> !node.isLost() && frame.nowMs() - node.heardMs() < 2 * ClusterModel.HEARTBEAT_MS)
                    .map(NodeReport::status)
                    .filter(status -> status.phase() == NodePhase.MEMBER)
                    .toList();
        }

        boolean seesAll() {
            return heard.size() == NODES;
        }

        boolean seesWholeGroup() {
            return heard.stream()
                            .filter(status -> status.role() == Duty.ACTIVE)
                            .flatMap(status -> status.details().auctionLog().holders().stream())
                            .filter(holder -> holder.acceptor() && holder.up() && holder.lag() == 0)
                            .count()
                    >= 2;
        }

        boolean showsSuccessorOf(Uid former, long sinceMs) {
            return elections.stream()
                    .anyMatch(election -> election.atMs() >= sinceMs
                            && former.equals(election.account().former()));
        }
    }

    @Test
    void measure() throws Exception {
        for (int i = NODES; i > 0; i--) {
            nodes.startNode(new Uid((long) i << 56), "node-" + i).join();
        }
        resize(1);
        auctionId = house(0).start(new StartRequest("lamp", 3_600_000, null, 100L, null, true, null))
                .join()
                .auctionId();
        for (int i = 0; i < 200; i++) {
            bid(0); // These bids warm the nodes up.
        }
        resize(100);
        double megabits = measureBids(120);
        boolean allSeeAll = apps.stream().allMatch(App::seesAll);
        // The single app comes last, so that the comparison is with the warmer nodes.
        for (int count : List.of(30, 1)) {
            resize(count);
            measureBids(40);
            for (int i = 0; i < FAILOVERS_PER_ROUND; i++) {
                failoversMs.computeIfAbsent(count, key -> new ArrayList<>()).add(failOver());
            }
        }
        bidsMs.forEach((count, times) -> print(count + " apps, bids", times));
        failoversMs.forEach((count, times) -> print(count + " apps, failovers", times));

        assertThat(allSeeAll).isTrue();
        assertThat(megabits).isLessThan(20);
        assertThat(median(failoversMs.get(30))).isLessThan(2 * median(failoversMs.get(1)));
        assertThat(median(bidsMs.get(30))).isLessThan(3 * median(bidsMs.get(1)));
    }

    private LocalNodes localNodes() {
        return LocalNodes.ofDemo(
                JvmLauncher.current(),
                new FeedSettings(CLUSTER, port, FeedSettings.LOOPBACK, List.of(), Uid.NOBODY, "", null));
    }

    private AuctionHouse house(int app) {
        return apps.get(app).feed.house();
    }

    private void resize(int count) throws IOException {
        while (apps.size() > count) {
            apps.remove(count).feed.close();
        }
        for (int i = apps.size(); i < count; i++) {
            apps.add(new App(LiveFeed.open(
                    new FeedSettings(
                            CLUSTER, port, FeedSettings.LOOPBACK, List.of(), new Uid(i + 1), "student-" + i, null),
                    localNodes(),
                    AppHistory.NONE)));
            if (auctionId != null) {
                house(i).join(auctionId, event -> {}).join();
            }
        }
        awaitAll("every node", App::seesAll);
        pause(7_000); // The histories arrive, and the nodes give up the apps that have closed.
        apps.forEach(App::tick);
    }

    /** Lets the apps bid in turn, and returns the traffic in Mbit/s. */
    private double measureBids(int count) throws IOException {
        long bytesBefore = loopbackBytes();
        long startNs = System.nanoTime();
        for (int i = 1; i <= count; i++) {
            bidsMs.computeIfAbsent(apps.size(), key -> new ArrayList<>()).add(bid(i % apps.size()));
            pause(i * BID_MS - (long) msSince(startNs));
        }
        double megabits = (loopbackBytes() - bytesBefore) * 8 / msSince(startNs) / 1_000;
        double rate = count * 1_000 / msSince(startNs);
        apps.forEach(App::tick);
        System.out.printf(
                "%d apps: %.2f Mbit/s at %.1f bids a second; %d see every node%n",
                apps.size(), megabits, rate, apps.stream().filter(App::seesAll).count());
        return megabits;
    }

    private double bid(int app) {
        long startNs = System.nanoTime();
        BidResult result = house(app).bid(auctionId, 10_00L * ++bids, null).join();
        double waitMs = msSince(startNs);
        assertThat(result.accepted()).as(result.reason()).isTrue();
        return waitMs;
    }

    /** Kills the auctioneer's process, and returns the time until the next bid is accepted. */
    private double failOver() {
        awaitAll("a group that can lose its auctioneer", App::seesWholeGroup);
        Uid victim = apps.get(0).heard.stream()
                .filter(status -> status.role() == Duty.ACTIVE)
                .map(status -> Uid.parseHex(status.uid()))
                .findFirst()
                .orElseThrow();
        ProcessHandle process =
                ProcessHandle.of(nodes.pid(victim).orElseThrow()).orElseThrow();
        long killedMs = System.currentTimeMillis();
        long startNs = System.nanoTime();
        process.destroyForcibly();
        bid(0);
        double waitMs = msSince(startNs);
        System.out.printf("%d apps: failover in %.0f ms%n", apps.size(), waitMs);
        awaitAll("the election after " + victim, app -> app.showsSuccessorOf(victim, killedMs));
        nodes.restart(victim).join();
        awaitAll("the restarted node", App::seesAll);
        pause(1_000);
        return waitMs;
    }

    private void awaitAll(String what, Predicate<App> condition) {
        long startNs = System.nanoTime();
        do {
            assertThat(msSince(startNs))
                    .as("the wait until all apps show " + what)
                    .isLessThan(TIMEOUT_MS);
            pause(100);
            apps.forEach(App::tick);
        } while (!apps.stream().allMatch(condition));
    }

    private static void pause(long ms) {
        new CompletableFuture<Void>()
                .completeOnTimeout(null, ms, TimeUnit.MILLISECONDS)
                .join();
    }

    private static double msSince(long startNs) {
        return (System.nanoTime() - startNs) / 1e6;
    }

    private static long loopbackBytes() throws IOException {
        return Files.readAllLines(Path.of("/proc/net/dev")).stream()
                .map(line -> line.strip().split("[: ]+"))
                .filter(fields -> fields[0].equals("lo"))
                .mapToLong(fields -> Long.parseLong(fields[1]))
                .sum();
    }

    private static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    private static void print(String label, List<Double> ms) {
        System.out.printf(
                "%s: median %.1f ms (%.1f to %.1f)%n", label, median(ms), Collections.min(ms), Collections.max(ms));
    }

    @AfterEach
    void stop() {
        apps.forEach(app -> app.feed.close());
        nodes.close();
        timer.shutdown();
    }
}
