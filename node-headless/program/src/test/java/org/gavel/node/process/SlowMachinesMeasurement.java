package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.process.ProcessCluster.await;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gavel.node.client.GavelClient;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.node.runtime.supervisor.NodeLaunch;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Holds six running nodes to a few percent of a core each, while one client bids and another asks for the status every
 * second. It needs Linux, root and the packaged jar. The build does not run this class.
 */
class SlowMachinesMeasurement {
    private static final int NODES = 6;
    private static final int WEB_NODES = 4;
    private static final double PERCENT = Double.parseDouble(System.getProperty("gavel.percent", "5"));
    private static final int SECONDS = Integer.getInteger("gavel.seconds", 300);
    private static final int EVENTS_SHOWN = Integer.getInteger("gavel.events", 60);
    private static final long AUCTION_MS = TimeUnit.HOURS.toMillis(6);

    @TempDir
    Path folder;

    @Test
    void shouldKeepTheLeadersAndAnswerEveryBid() throws Exception {
        JvmLauncher program = JvmLauncher.of(System.getProperty("gavel.nodeJar", "../target/gavel-node.jar"));
        try (ProcessCluster cluster = new ProcessCluster(program);
                CpuLimit limit = new CpuLimit()) {
            startNodes(cluster);
            GavelClient seller = cluster.client("sela");
            Eventually.USUALLY.holds(
                    "the web nodes are listed",
                    () -> await(seller.currentWebDirectory()).urls().size() == WEB_NODES);
            ItemInfo item = await(seller.list()).items().get(0);
            String auction =
                    await(seller.start(StartRequest.of(item.id(), AUCTION_MS))).auctionId();
            GavelClient bidder = cluster.client("mika");
            await(bidder.bid(auction, item.startPriceCents(), null));
            Set<String> leaders = leaders(await(seller.status()));
            for (LocalNode node : cluster.processes().living()) {
                limit.hold(node.handle(), PERCENT);
            }

            long startMs = System.currentTimeMillis();
            long startNs = System.nanoTime();
            List<CompletableFuture<Long>> bids = new ArrayList<>();
            List<CompletableFuture<Long>> statuses = new ArrayList<>();
            for (int second = 1; second <= SECONDS; second++) {
                waitUntil(startNs + TimeUnit.SECONDS.toNanos(second));
                bids.add(timed(bidder.bid(auction, item.startPriceCents() + second * item.incrementCents(), null)
                        .thenAccept(result -> assertThat(result.accepted()).isTrue())));
                statuses.add(timed(seller.status()));
            }
            printTimes("bids", bids);
            printTimes("status", statuses);
            List<TraceEvent> events = cluster.watched().eventsSince(startMs);
            printEvents(events, startMs);

            assertThat(events).filteredOn(TraceEvent::isOfLeadership).hasSize(0);
            assertThat(leaders(await(seller.status()))).isEqualTo(leaders);
        }
    }

    /** The first node has the highest ID, so it stays the manager. No node gets Java options. */
    private void startNodes(ProcessCluster cluster) throws InterruptedException {
        for (int i = 1; i <= NODES; i++) {
            List<String> options =
                    new ArrayList<>(List.of("--data", folder.resolve("disk" + i).toString()));
            if (i <= WEB_NODES) {
                options.addAll(List.of("--web", "0"));
            }
            Uid uid = new Uid((long) (NODES + 1 - i) << 56);
            cluster.processes()
                    .start(NodeLaunch.onLoopback(cluster.name(), cluster.port(), uid, "node" + i, List.of(), options))
                    .awaitReady(ProcessCluster.PATIENCE_MS);
        }
        cluster.awaitSettled(NODES);
    }

    private static Set<String> leaders(ClusterStatus status) {
        return Set.of(
                status.viewId(), status.inm(), status.auctions().get(0).nodes().active());
    }

    private static void waitUntil(long ns) {
        while (ns - System.nanoTime() > 0) {
            LockSupport.parkNanos(ns - System.nanoTime());
        }
    }

    private static CompletableFuture<Long> timed(CompletableFuture<?> answer) {
        long sentNs = System.nanoTime();
        return answer.thenApply(ignored -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sentNs));
    }

    private static void printTimes(String what, List<CompletableFuture<Long>> answers) throws Exception {
        List<Long> ms = new ArrayList<>();
        for (CompletableFuture<Long> answer : answers) {
            ms.add(await(answer));
        }
        Collections.sort(ms);
        System.out.printf(
                "%s: %d answered after %d ms (median), %d ms (p99), %d ms (maximum)%n",
                what,
                ms.size(),
                ms.get(ms.size() / 2),
                ms.get((int) Math.ceil(ms.size() * 0.99) - 1),
                ms.get(ms.size() - 1));
    }

    private static void printEvents(List<TraceEvent> events, long startMs) {
        events.stream()
                .filter(event -> event.isOfLeadership() || event.kind().equals("dead"))
                .limit(EVENTS_SHOWN)
                .forEach(event -> System.out.printf(
                        "%d ms: %s %s%n", event.atMs() - startMs, event.node().shortForm(), event.sentence()));
    }
}
