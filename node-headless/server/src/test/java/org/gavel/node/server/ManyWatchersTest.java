package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.monitor.Watchers;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a cluster that a whole class watches. */
class ManyWatchersTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));

    @Test
    void shouldAnswerARenewalOnlyToItsSender() {
        cluster.start(1).settle();
        cluster.run(10_000);
        SimulatedApp first = new SimulatedApp(cluster, "first");
        cluster.run(6_000);
        int alone = statusesInHalfAMinute(first);
        for (int i = 0; i < 3; i++) {
            new SimulatedApp(cluster, "other-" + i);
            cluster.run(700);
        }

        assertThat(statusesInHalfAMinute(first)).isEqualTo(alone);
    }

    private int statusesInHalfAMinute(SimulatedApp app) {
        app.statusCount = 0;
        cluster.run(30_000);
        return app.statusCount;
    }

    @Test
    void shouldTellAWatcherBeyondTheLimitAndAdmitItLater() {
        cluster.start(1).settle();
        List<SimulatedApp> apps = SimulatedApp.watching(cluster, Watchers.WATCHERS_MAX);
        apps.forEach(app -> app.host.hearBroadcasts(false));
        cluster.run(2_000);
        assertThat(apps.stream().filter(app -> app.statusCount > 0).count()).isGreaterThanOrEqualTo(200);

        SimulatedApp late = new SimulatedApp(cluster, "late");
        cluster.run(12_000);
        assertThat(late.refusal).contains("256 apps already watch");
        assertThat(late.statuses).isEmpty();
        assertThat(late.losses).isZero();

        apps.get(0).host.execute(apps.get(0).watcher::close);
        cluster.await("the free place", () -> late.statusCount > 0 && late.refusal.isEmpty(), 6_000);
    }

    @Test
    void shouldShowACrowdAnInjectedKillAndTheWholeElection() {
        cluster.start(5).settle();
        List<SimulatedApp> apps = SimulatedApp.open(cluster, 30);
        cluster.run(8_000);
        SimulatedCluster.Running victim = cluster.inm();
        List<TraceEvent> election = recordElections();

        victim.host.execute(
                () -> victim.node.inject(new InjectedFault(InjectedFault.Kind.KILL, 0, List.of(), 0, 0, "")));
        cluster.await("a new manager", () -> election.stream().anyMatch(event -> event.is(TraceKind.SERVING)), 5_000);
        List<TraceEvent> untilServing = List.copyOf(election);
        cluster.run(ElectionAccounts.SETTLE_MS);
        apps.forEach(app ->
                assertThat(app.events).map(event -> event.at(event.atMs(), 0)).containsAll(untilServing));
        cluster.run(3_000);

        for (SimulatedApp app : apps) {
            assertThat(app.statuses.get(victim.uid()).details().faults()).hasSize(1);
            assertThat(app.events)
                    .map(event -> event.at(event.atMs(), 0))
                    .containsAll(election)
                    .anyMatch(event -> event.is(TraceKind.FAULT_INJECTED));
            assertThat(app.polled.inm()).isEqualTo(cluster.inm().uid().toString());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {4_000, 7_500, 9_000, 15_000})
    @Tag("ci")
    void shouldCatchUpInACrowdAfterBeingCutOff(long cutMs) {
        cluster.start(4).settle();
        SimulatedApp app = SimulatedApp.watching(cluster, 30).get(0);
        cluster.run(6_000);
        app.host.isolate(cutMs);
        cluster.start(1).run(cutMs);
        long backMs = app.host.wallClockMs();

        cluster.await(
                "a new status of every node",
                () -> app.statuses.values().stream()
                                .filter(status -> status.sentAtMs() > backMs)
                                .count()
                        == 5,
                8_000);
    }

    @Tag("release")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldServeTheClassWithoutANeedlessFailover(boolean allAtOnce) {
        List<Item> items = IntStream.range(0, 7)
                .mapToObj(i -> Item.of("item" + i, "Item " + i, "", 100, 100, null))
                .toList();
        List<TraceEvent> deaths = new ArrayList<>();
        cluster.net.onTrace(event -> event.is(TraceKind.DEAD), deaths::add);
        cluster.items(items).start(30);
        if (!allAtOnce) {
            cluster.settle();
        }
        List<SimulatedApp> apps = SimulatedApp.open(cluster, 30);
        cluster.settle();
        cluster.run(5_000);
        List<TraceEvent> elections = recordElections();
        List<CompletableFuture<StartResult>> starts = items.stream()
                .map(item -> cluster.start("seller-" + item.id(), item.id()))
                .toList();
        List<String> auctions = starts.stream()
                .map(start -> cluster.await("a start", start, 30_000).auctionId())
                .toList();

        for (int i = 0; i < 100; i++) {
            int student = i % apps.size();
            assertThat(cluster.bid(apps.get(student).bidder, auctions.get(student % 7), 100L * (i + 1))
                            .accepted())
                    .isTrue();
            cluster.run(200);
        }

        assertThat(deaths).isEmpty();
        assertThat(elections)
                .filteredOn(event -> event.is(TraceKind.SERVING))
                .as("each auction's first leader")
                .hasSize(7);
        for (SimulatedApp app : apps) {
            assertThat(app.statuses).hasSize(30);
            assertThat(app.recalled).hasSize(30);
            assertThat(app.losses).isZero();
            assertThat(app.polled.auctions()).hasSize(7);
        }
    }

    @Tag("ci")
    @Test
    void shouldFailOverAgainAndAgainInFrontOfACrowd() {
        cluster.onOneMachine().lasting().sellLamp(7, 600_000, cluster.bidder("anna"));
        List<SimulatedApp> apps = SimulatedApp.open(cluster, 10);
        apps.forEach(app -> cluster.join(app.bidder, "lamp-1"));
        for (SimulatedApp app : apps) {
            cluster.await("a whole group", () -> cluster.isWhole("lamp-1"), 20_000);
            long cents = cluster.minimumCents("lamp-1");
            SimulatedCluster.Running victim = cluster.active("lamp-1");
            victim.host.crash();

            assertThat(cluster.await("a bid", app.bidder.client.bid("lamp-1", cents, ""), 1_000)
                            .accepted())
                    .isTrue();
            cluster.restartWithDisk(victim);
            cluster.run(2_000);
        }
    }

    private List<TraceEvent> recordElections() {
        List<TraceEvent> events = new ArrayList<>();
        cluster.net.traces(event -> {
            if (event.isOfLeadership()) {
                events.add(event);
            }
        });
        return events;
    }
}
