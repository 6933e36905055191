package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes with a twentieth of a core serve a bid a second, and the polls of four web nodes. */
@Tag("release")
class SlowMachinesTest {
    private static final int NODES = 6;
    private static final int WEB_NODES = 4;
    private static final int CLASS_NODES = 30;
    private static final int CLASS_AUCTIONS = 4;

    /**
     * Thirty cold JVMs have spent 300 to 560 microseconds on each datagram of a storm, with compiling and class
     * loading.
     */
    private static final long DATAGRAM_MICROS = 500;

    private static final long POLL_MS = 500;
    private static final long OBSERVED_MS = 300_000;
    private static final long PATIENCE_MS = 60_000;
    private static final long FAILOVER_MS_MAX = 15_000;
    private static final long ANSWER_MS_MAX = 5_000;

    private World world;
    private SplittableRandom random;
    private String auctionId;
    private long nextCents = 100_000;
    private long acceptedBids;
    private long longestWaitMs;
    private long failedRequests;

    /** A first stall cannot be told from a freeze, so one seed in a hundred may fail. */
    private static void assertRate(LongConsumer scenario) {
        assertRate(5, scenario);
    }

    private static void assertRate(int quickSeeds, LongConsumer scenario) {
        long first = Long.getLong("gavel.seed", 1);
        long seeds = Long.getLong("gavel.seeds", TestProfile.size(quickSeeds, 100));
        List<String> failures = new ArrayList<>();
        for (long seed = first; seed < first + seeds; seed++) {
            try {
                scenario.accept(seed);
            } catch (AssertionError e) {
                failures.add("\n-Dgavel.seed=" + seed + " -Dgavel.seeds=1: " + e.getMessage());
            }
        }
        System.out.println(failures.size() + " of " + seeds + " seeds failed");
        assertThat(failures).hasSizeLessThanOrEqualTo((int) seeds / 100);
    }

    @Test
    void shouldKeepTheLeadersIfAllNodesAreSlow() {
        assertRate(seed -> {
            startCluster(seed);
            List<String> verdicts = watchVerdicts();
            slowDown(world.nodes());

            world.runUntil(() -> !verdicts.isEmpty(), OBSERVED_MS);

            assertThat(verdicts.stream().limit(1)).isEmpty();
            assertThat(failedRequests).isZero();
            assertThat(acceptedBids).isGreaterThan((OBSERVED_MS - ANSWER_MS_MAX) / 1_000);
            assertThat(longestWaitMs).isLessThan(ANSWER_MS_MAX);
        });
    }

    /** The manager has the highest ID, so it gets its role back whenever it is deposed. */
    @Test
    void shouldStopReplacingASlowManager() {
        assertRate(seed -> {
            startCluster(seed);
            slowDown(List.of(world.manager()));
            world.run(PATIENCE_MS);
            List<String> verdicts = watchVerdicts();

            world.runUntil(() -> !verdicts.isEmpty(), OBSERVED_MS);

            assertThat(verdicts.stream().limit(1)).isEmpty();
            assertThat(failedRequests).isZero();
        });
    }

    @Test
    void shouldReplaceASlowAuctioneerIfItsFollowersAreFast() {
        assertRate(seed -> {
            startCluster(seed);
            SimulatedNode slow = world.active(auctionId);
            slowDown(List.of(slow));

            assertThat(world.runUntil(() -> isLedByOtherThan(slow), OBSERVED_MS))
                    .isTrue();
        });
    }

    @Test
    void shouldReplaceLeadersThatFailAmongSlowNodes() {
        assertRate(seed -> {
            startCluster(seed);
            slowDown(world.nodes());
            world.run(PATIENCE_MS);
            SimulatedNode auctioneer = world.active(auctionId);

            auctioneer.powerOff();
            assertThat(world.runUntil(() -> isLedByOtherThan(auctioneer), FAILOVER_MS_MAX))
                    .isTrue();
            world.run(FAILOVER_MS_MAX);
            world.manager().powerOff();
            assertThat(world.runUntil(() -> world.manager() != null, FAILOVER_MS_MAX))
                    .isTrue();
            world.run(FAILOVER_MS_MAX);

            assertThat(world.manager()).isNotNull();
            assertThat(world.active(auctionId)).isNotNull();
            // Each failover may need a second election.
            assertThat(world.active(auctionId).inside().auctionGroup().epoch()).isLessThanOrEqualTo(3);
            assertThat(world.manager().inside().ringGroup().epoch()).isLessThanOrEqualTo(3);
        });
    }

    /** Thirty nodes share one core evenly, and four auctions are open. */
    @Test
    void shouldElectTheHighestIdleIdAtOnceWhenAClassKillsItsManager() {
        assertRate(3, seed -> {
            startClass(seed);
            world.nodes().forEach(node -> node.host().chargeEachDatagram(CLASS_NODES * DATAGRAM_MICROS));
            world.run(FAILOVER_MS_MAX + random.nextLong(FAILOVER_MS_MAX));
            assertThat(world.isSettled()).as("settled before the kill").isTrue();
            SimulatedNode manager = world.manager();
            SimulatedNode heir = world.nodes().stream()
                    .filter(node -> node != manager && node.status().auctionId().isEmpty())
                    .max(Comparator.comparing(SimulatedNode::uid))
                    .orElseThrow();

            Set<Long> elections = new TreeSet<>();
            world.traces(event -> {
                if (event.is(TraceKind.STARTED) && event.group() == Links.RING_GROUP) {
                    elections.add(event.epoch());
                }
            });
            manager.kill();
            assertThat(world.runUntil(() -> world.manager() != null, PATIENCE_MS))
                    .isTrue();
            SimulatedNode first = world.manager();
            world.run(FAILOVER_MS_MAX);

            assertThat(first).isSameAs(heir);
            assertThat(world.isSettled()).as("settled afterwards").isTrue();
            assertThat(world.manager()).isSameAs(heir);
            assertThat(elections).as("the epochs of the elections").hasSize(1);
        });
    }

    @Test
    void shouldKeepALargeRingsNewManagerThatIsBusyWhileAClientWaits() {
        startClass(1);
        world.manager().kill();
        assertThat(world.runUntil(() -> world.manager() != null, FAILOVER_MS_MAX))
                .isTrue();
        List<String> elections = new ArrayList<>();
        world.traces(event -> {
            if (event.is(TraceKind.STARTED)) {
                elections.add(event.sentence());
            }
        });

        world.manager().pause(2_000);
        CompletableFuture<?> list = world.newClient("mika").client().list();

        assertThat(world.runUntil(list::isDone, ANSWER_MS_MAX)).isTrue();
        assertThat(list).isCompleted();
        assertThat(elections).isEmpty();
    }

    /** The IDs are shuffled, so that LCR has its average cost. */
    private void startClass(long seed) {
        world = new World(seed, WorldSettings.DEFAULTS.withLasting(true).withRecentEvents(0));
        random = new SplittableRandom(seed);
        List<Long> ids = LongStream.rangeClosed(1, CLASS_NODES).boxed().collect(Collectors.toList());
        Collections.shuffle(ids, new Random(random.nextLong()));
        ids.forEach(id -> world.startNode(new Uid(id << 56)));
        assertThat(world.runUntil(world::isSettled, PATIENCE_MS)).isTrue();
        SimulatedClient seller = world.newClient("sela");
        for (Item item : world.settings().items().subList(0, CLASS_AUCTIONS)) {
            CompletableFuture<StartResult> start = seller.start(item.id(), 10 * OBSERVED_MS);
            assertThat(world.runUntil(start::isDone, PATIENCE_MS)).isTrue();
            assertThat(world.active(start.join().auctionId())).isNotNull();
        }
        world.run(FAILOVER_MS_MAX);
    }

    private boolean isLedByOtherThan(SimulatedNode former) {
        return world.active(auctionId) != null && world.active(auctionId) != former;
    }

    private void startCluster(long seed) {
        world = new World(seed, WorldSettings.DEFAULTS.withLasting(true).withRecentEvents(0)).startNodes(NODES);
        random = new SplittableRandom(seed);
        assertThat(world.runUntil(world::isSettled, PATIENCE_MS)).isTrue();
        CompletableFuture<StartResult> start = world.newClient("sela").start("lamp", 10 * OBSERVED_MS);
        assertThat(world.runUntil(start::isDone, PATIENCE_MS)).isTrue();
        auctionId = start.join().auctionId();
        keepBidding(world.newClient("mika"));
        for (int i = 1; i <= WEB_NODES; i++) {
            AuctionClient web = world.newClient("web" + i).client();
            world.in(random.nextLong(POLL_MS), () -> {
                keepPolling(web, POLL_MS, web.web()::directory);
                keepPolling(web, POLL_MS, web::recentAuctions);
                keepPolling(web, 2 * POLL_MS, web::ledger);
            });
        }
        world.run(10_000);
        acceptedBids = 0;
        longestWaitMs = 0;
        failedRequests = 0;
    }

    private void slowDown(List<SimulatedNode> nodes) {
        nodes.forEach(node -> new SlowProcessor(world, node, 20, random.split()).start());
    }

    private List<String> watchVerdicts() {
        List<String> verdicts = new ArrayList<>();
        world.traces(event -> {
            if (event.kind().equals("dead") || event.isOfLeadership()) {
                verdicts.add(world.nowMs() + " ms: " + world.nameOf(event.node()) + " " + event.sentence() + "\n");
            }
        });
        return verdicts;
    }

    private void keepBidding(SimulatedClient bidder) {
        long sentMs = world.nowMs();
        nextCents += 10_000;
        bidder.bid(auctionId, nextCents).thenAccept(result -> {
            acceptedBids += result.accepted() ? 1 : 0;
            longestWaitMs = Math.max(longestWaitMs, world.nowMs() - sentMs);
        });
        world.in(1_000, () -> keepBidding(bidder));
    }

    private void keepPolling(AuctionClient client, long pauseMs, Supplier<CompletableFuture<?>> request) {
        request.get().whenComplete((answer, failure) -> {
            failedRequests += failure == null ? 0 : 1;
            client.host().schedule(pauseMs, () -> keepPolling(client, pauseMs, request));
        });
    }
}
