package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.FailureCause;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures how long clients wait when a machine goes silent, and checks who may replace a leader. */
@Tag("ci")
class SilentFailoverTest {
    private static final String LAMP = "lamp-1";
    private static final int SEEDS = 3;

    private final List<TraceEvent> events = new ArrayList<>();
    private SimulatedCluster cluster;
    private Bidder bidder;
    private long amount;

    /** The ways to fail without closing a port. */
    enum Silence {
        UNPLUGGED,
        FROZEN;

        void strike(Running node) {
            if (this == UNPLUGGED) {
                node.host.powerOff();
            } else {
                node.host.pause(60_000);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldAnswerWithinASecondWhileBidsFlow(Silence silence) {
        assertWaits(1_000, () -> {
            Running auctioneer = cluster.active(LAMP);
            cluster.net.in(20, () -> silence.strike(auctioneer));
            return longestWaitOfBids(100);
        });
    }

    @Test
    void shouldAnswerSoonWhenTheTokenMustSkipAFollowerOnTheSameMachine() {
        assertWaits(1_200, () -> {
            cluster.followers(LAMP).get((int) (cluster.net.seed() % 3)).host.powerOff();
            cluster.active(LAMP).host.powerOff();
            return longestWaitOfBids(1);
        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldAnswerTheFirstBidInAnIdleAuctionWithinASecond(Silence silence) {
        assertWaits(1_000, () -> {
            cluster.run(15_000);
            silence.strike(cluster.active(LAMP));
            cluster.run(300);
            return longestWaitOfBids(1);
        });
    }

    @Test
    void shouldAnswerANewClientWithinASecond() {
        assertWaits(1_000, () -> {
            cluster.active(LAMP).host.powerOff();
            bidder = cluster.bidder("newcomer");
            return longestWaitOfBids(1);
        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldReplaceASilentManagerWithinASecondOfARequest(Silence silence) {
        assertWaits(1_000, () -> {
            silence.strike(cluster.inm());
            return waitFor(bidder.client::list);
        });
    }

    @Test
    void shouldReplaceAnAuctioneerThatSendsButReceivesNothing() {
        assertWaits(2_000, () -> {
            Running deaf = cluster.active(LAMP);
            cluster.net.hosts().forEach(host -> cluster.net.cut(host, deaf.host));
            return longestWaitOfBids(1);
        });
    }

    @Test
    void shouldGiveUpASilentFollowerWithinASecondOfAnAppend() {
        startAuction(1);
        Running auctioneer = cluster.active(LAMP);
        Running follower = cluster.followers(LAMP).get(0);

        follower.host.powerOff();
        longestWaitOfBids(1);

        cluster.await("the follower is given up", () -> !verdicts().isEmpty(), 1_000);
        assertThat(verdicts().get(0).subject()).isEqualTo(follower.uid());
        assertThat(verdicts().get(0).sentence()).contains(FailureCause.UNACKNOWLEDGED.sentence());
        assertThat(cluster.active(LAMP)).isSameAs(auctioneer);
    }

    @Test
    void shouldSayWhatRaisedTheSuspicionAndHowManyAgreed() {
        startAuction(1);
        cluster.run(1_000);

        cluster.active(LAMP).host.powerOff();
        longestWaitOfBids(1);

        assertThat(verdicts().get(0).sentence())
                .contains(FailureCause.CLIENT_WAITING.sentence())
                .containsPattern("no answer within \\d+ ms; \\d of \\d nodes cannot reach it");
    }

    @Test
    void shouldNotLetAFollowerThatIsBrieflyCutOffStartAnElection() {
        startAuction(1);
        Running auctioneer = cluster.active(LAMP);
        Running follower = cluster.followers(LAMP).get(0);

        follower.host.isolate(4_000);
        follower.host.execute(() ->
                follower.node.context().detector().hint(auctioneer.node.self().peer(), FailureCause.UNACKNOWLEDGED));
        cluster.run(10_000);

        assertThat(events)
                .anyMatch(event ->
                        event.kind().equals("suspected") && event.node().equals(follower.uid()));
        assertThat(verdicts()).noneMatch(verdict -> verdict.node().equals(follower.uid()));
        assertThat(cluster.active(LAMP)).isSameAs(auctioneer);
    }

    @Test
    void shouldKeepAnAuctioneerThatOnlyOneFollowerAndTheClientCannotReach() {
        startAuction(1);
        Running auctioneer = cluster.active(LAMP);

        cluster.net.partition(
                List.of(auctioneer.host),
                List.of(bidder.host, cluster.followers(LAMP).get(0).host));
        bidder.host.execute(() -> bidder.client.bid(LAMP, amount + 1_000, null));
        cluster.run(10_000);

        assertThat(verdicts()).isEmpty();
        assertThat(cluster.active(LAMP)).isSameAs(auctioneer);
    }

    @ParameterizedTest
    @ValueSource(longs = {700, 1_000, 2_500, 9_000})
    void shouldFailOverOnlyOnceWhenAFrozenLeaderResumes(long frozenMs) {
        startAuction(1);

        cluster.active(LAMP).host.pause(frozenMs);
        longestWaitOfBids(1);
        cluster.run(frozenMs + 5_000);
        cluster.inm().host.pause(frozenMs);
        waitFor(bidder.client::list);
        cluster.run(frozenMs + 4_000); // Later, a manager with a lower ID would step down.

        assertThat(takeOvers()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(longs = {1_000, 4_000, 7_000, 12_000})
    void shouldKeepTheLeadersWhenAFollowerReturnsFromIsolation(long isolatedMs) {
        for (boolean bidding : List.of(true, false)) {
            startAuction(1);
            cluster.followers(LAMP).get(0).host.isolate(isolatedMs);
            longestWaitOfBids(bidding ? 1 : 0);
            cluster.run(isolatedMs + 5_000);

            assertThat(takeOvers()).as("bidding: " + bidding).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {7_000, 12_000, 30_000})
    void shouldKeepTheLeadersWhenAFollowerThatNoSpareReplacedReturns(long isolatedMs) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            startAuction(seed, 5);
            List<Running> followers = cluster.followers(LAMP);
            followers.get((int) (seed % followers.size())).host.isolate(isolatedMs);
            cluster.run(isolatedMs + 8_000);

            assertThat(takeOvers()).as("seed " + seed).isEmpty();
            assertThat(cluster.isWhole(LAMP)).as("seed " + seed).isTrue();
            assertThat(longestWaitOfBids(1)).isLessThan(100);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {7_000, 12_000, 30_000})
    void shouldKeepTheManagerWhenAnIdleNodeReturnsFromIsolation(long isolatedMs) {
        for (int nodes = 2; nodes <= 5; nodes++) {
            cluster = new SimulatedCluster(nodes).lasting();
            cluster.start(nodes).settle();
            cluster.run(15_000 + 370 * nodes);
            cluster.net.traces(events::add);
            cluster.idle().get(0).host.isolate(isolatedMs);
            cluster.run(isolatedMs + 8_000);

            assertThat(takeOvers()).as(nodes + " nodes").isEmpty();
            assertThat(cluster.isSettled()).as(nodes + " nodes").isTrue();
        }
    }

    private List<String> takeOvers() {
        return events.stream()
                .filter(event ->
                        event.isFrom(TraceProtocol.REPLICATION) && event.kind().equals("serving"))
                .map(event -> event.node().shortForm() + " " + event.sentence())
                .toList();
    }

    private List<TraceEvent> verdicts() {
        return events.stream()
                .filter(event ->
                        event.isFrom(TraceProtocol.HEARTBEAT) && event.kind().equals("dead"))
                .toList();
    }

    private void assertWaits(long limitMs, LongSupplier scenario) {
        List<Long> waitsMs = new ArrayList<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            startAuction(seed);
            waitsMs.add(scenario.getAsLong());
        }
        assertThat(waitsMs).as("the waits in ms, by seed").allMatch(waitMs -> waitMs < limitMs);
    }

    private void startAuction(long seed) {
        startAuction(seed, 7);
    }

    private void startAuction(long seed, int nodes) {
        cluster = new SimulatedCluster(seed).lasting();
        bidder = cluster.bidder("bidder");
        cluster.sellLamp(nodes, 600_000, bidder);
        cluster.run(8_000 + 370 * seed);
        amount = cluster.minimumCents(LAMP);
        longestWaitOfBids(3);
        cluster.net.traces(events::add);
    }

    private long longestWaitOfBids(int count) {
        long longestMs = 0;
        for (int i = 0; i < count; i++) {
            amount += 1_000;
            longestMs = Math.max(longestMs, waitFor(() -> bidder.client.bid(LAMP, amount, null)));
        }
        return longestMs;
    }

    private long waitFor(Supplier<CompletableFuture<?>> call) {
        double beganMs = cluster.net.nowMs();
        List<CompletableFuture<?>> answer = new ArrayList<>();
        bidder.host.execute(() -> answer.add(call.get()));
        cluster.await("the answer", () -> !answer.isEmpty() && answer.get(0).isDone(), 20_000);
        assertThat(answer.get(0)).isCompleted();
        return Math.round(cluster.net.nowMs() - beganMs);
    }
}
