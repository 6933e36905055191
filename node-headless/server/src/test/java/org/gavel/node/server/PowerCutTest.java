package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.context.NodeSettings;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.membership.Membership;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.testing.TestProfile;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that nodes with durable logs resume where they stopped, however many lose power (protocol.md sections 1, 7 and
 * 9).
 */
@Tag("ci")
class PowerCutTest {
    private static final String LAMP = "lamp-1";
    private static final long HOUR_MS = 3_600_000;

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1)).lasting();
    private final Bidder mika = cluster.bidder("mika");

    private void begin(int nodes) {
        cluster.start(nodes).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 120_000);
        cluster.join(mika, LAMP);
        cluster.await("three complete replicas", () -> cluster.isWhole(LAMP), 10_000);
        assertThat(cluster.bid(mika, LAMP, 50_000).accepted()).isTrue();
    }

    private Running restartWithoutLog(Running node, long group) {
        node.host.powerOff();
        node.host.loseLog(group);
        return cluster.restartWithDisk(node);
    }

    private long price() {
        return cluster.group(cluster.active(LAMP), LAMP)
                .machine()
                .state()
                .standing()
                .priceCents();
    }

    private void awaitAuctioneer() {
        cluster.await("the auction resumes by itself", () -> cluster.active(LAMP) != null, 30_000);
    }

    @Test
    void shouldKeepEveryAcceptedBidAfterAllMachinesLosePower() {
        begin(6);
        cluster.losePower(cluster.nodes, HOUR_MS);

        awaitAuctioneer();
        assertThat(price()).isEqualTo(50_000);
        assertThat(cluster.bid(mika, LAMP, 60_000).accepted()).isTrue();
        cluster.settle();
        cluster.await(
                "a manager that knows the auction",
                () -> cluster.inm().node.auctionManager().reports().newest(LAMP) != null,
                10_000);
    }

    /** Nobody has bid for a minute, so no log entry records the auction's current time. */
    @Test
    void shouldResumeWithTheRemainingTime() {
        begin(6);
        cluster.run(60_000);
        long leftMs = leftMs();
        cluster.losePower(cluster.nodes, HOUR_MS);

        awaitAuctioneer();
        assertThat(leftMs()).isBetween(leftMs, leftMs + 2 * NodeSettings.HEARTBEAT_MS + 500);
    }

    /** The successor was partitioned from the auctioneer, so it knows only the time of the last entry. */
    @Test
    void shouldRecoverTheAuctionTimeFromOtherReplicas() {
        begin(6);
        Running auctioneer = cluster.active(LAMP);
        Running next = cluster.followers(LAMP).stream()
                .max(Comparator.comparing(n -> n.node.self().uid()))
                .orElseThrow();
        cluster.net.cut(auctioneer.host, next.host);
        cluster.run(60_000);
        assertThat(cluster.active(LAMP)).isSameAs(auctioneer);
        long leftMs = leftMs();
        List<Running> all = List.copyOf(cluster.nodes);
        all.forEach(n -> n.host.powerOff());
        all.stream().filter(n -> n != auctioneer).forEach(cluster::restartWithDisk);

        awaitAuctioneer();
        assertThat(cluster.active(LAMP).node.self().uid())
                .isEqualTo(next.node.self().uid());
        assertThat(leftMs()).isBetween(leftMs, leftMs + 2 * NodeSettings.HEARTBEAT_MS + 500);
    }

    /** The auctioneer was isolated and had not noticed when its machine failed. Nobody could bid during that time. */
    @Test
    void shouldGiveBackTheTimeInWhichTheAuctioneerWasIsolated() {
        begin(6);
        Running auctioneer = cluster.active(LAMP);
        long leftMs = leftMs();
        // The followers cannot reach each other either, or they would agree on a successor at once.
        cluster.followers(LAMP).forEach(n -> cluster.nodes.forEach(to -> cluster.net.cut(n.host, to.host)));
        cluster.run(5_500);
        auctioneer.host.powerOff();
        cluster.net.heal();

        awaitAuctioneer();
        assertThat(leftMs()).isGreaterThanOrEqualTo(leftMs);
    }

    /**
     * The node's promises are lost with its log, so it must not count as the old replica that its other files still
     * name.
     */
    @Test
    void shouldJoinAsANewReplicaAfterLosingTheAuctionsLog() {
        begin(6);
        Running follower = cluster.followers(LAMP).get(0);
        AuctionGroup before = cluster.group(follower, LAMP);
        Running again = restartWithoutLog(follower, before.number());
        cluster.run(10);
        assertThat(again.node.auctions().current()).isNull();

        cluster.await("a replacement replica", () -> cluster.isWhole(LAMP), 30_000);
        assertThat(cluster.copies(LAMP)).noneMatch(n -> cluster.group(n, LAMP).logId() == before.logId());
        cluster.settle();
    }

    /** Another machine has taken the ID and the place of one that was off, whose replica is no longer needed. */
    @ParameterizedTest(name = "all lose power: {0}")
    @ValueSource(booleans = {false, true})
    void shouldExitWhenAnotherMachineHasTakenItsId(boolean all) {
        begin(6);
        Running auctioneer = cluster.active(LAMP);
        auctioneer.host.powerOff();
        cluster.run(20_000);
        cluster.startNode(auctioneer.node.self().uid().value());
        cluster.settle();
        if (all) {
            cluster.losePower(cluster.alive(), 1_000);
        }
        Running again = cluster.restartWithDisk(auctioneer);

        cluster.await("it ends", () -> !again.refusals.isEmpty(), 40_000);
    }

    /** The power fails just after the nodes have received their assignment. */
    @Test
    void shouldBeginAnAuctionWhoseNodesLostPowerAtOnce() {
        cluster.start(9).settle();
        cluster.bidder("sela").client.start(StartRequest.of("lamp", 120_000));
        RingState ring = cluster.inm().node.ring().state();
        cluster.await(
                "its nodes are chosen", () -> ring.directory().auction(LAMP).isPresent(), 5_000);
        cluster.nodes.stream()
                .filter(n -> ring.directory()
                        .auction(LAMP)
                        .orElseThrow()
                        .group()
                        .contains(n.node.self().uid()))
                .forEach(n -> n.host.storeDelay(300));
        cluster.await(
                "it may begin",
                () -> ring.directory().auction(LAMP).orElseThrow().stage() == AuctionStage.ELECTING,
                5_000);
        cluster.losePower(cluster.nodes, HOUR_MS);

        awaitAuctioneer();
    }

    /**
     * The view that admits four nodes is in flight to them. Members that have it count their replicas, which are half
     * of all.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepTheReplicasOfNodesThatWereJoining(boolean hasAuction) {
        if (hasAuction) {
            begin(5);
        } else {
            cluster.start(5).settle();
        }
        List<Running> joining = cluster.start(5).nodes.subList(5, 10);
        cluster.await(
                "a view with them",
                () -> joining.stream()
                        .allMatch(n -> n.node.participant().ring() != null
                                && n.node.participant().ring().group().configurations().stream()
                                        .anyMatch(c -> c.acceptors().size() == 10)),
                10_000);
        assertThat(joining)
                .as("no node knows that it is committed")
                .noneMatch(n -> n.node.membership().phase() == Membership.Phase.MEMBER);
        List<Long> replicas =
                cluster.nodes.stream().map(n -> n.node.ring().logId()).toList();
        cluster.losePower(cluster.nodes, HOUR_MS);

        cluster.settle();
        assertThat(cluster.nodes).extracting(n -> n.node.ring().logId()).isEqualTo(replicas);
    }

    /**
     * An outdated manager may repeat the initial assignment. An empty replica would then vote as the one that held the
     * bids.
     */
    @Test
    void shouldNeverCreateAReplicaTwice() {
        begin(6);
        Running follower = cluster.followers(LAMP).get(0);
        AuctionGroup before = cluster.group(follower, LAMP);
        Running again = restartWithoutLog(follower, before.number());
        assertThat(recreatesReplica(again, before.logId())).isFalse();
        again.host.powerOff();

        assertThat(recreatesReplica(cluster.restartWithDisk(again), before.logId()))
                .as("by its next process")
                .isFalse();
    }

    /**
     * Repeats the initial assignment as soon as the node accepts a manager, and returns true if the node creates a
     * replica.
     */
    private boolean recreatesReplica(Running node, long logId) {
        while (node.node.ring() == null || node.node.ring().leader() == null) {
            cluster.run(1);
        }
        Running manager = cluster.inm();
        DirectoryEntry lamp =
                manager.node.ring().state().directory().auction(LAMP).orElseThrow();
        AuctionMessage.Assign first = new AuctionMessage.Assign(
                manager.node.ring().view().id(),
                1,
                LAMP,
                lamp.group().members(),
                lamp.group().acceptors(),
                lamp.assignment().item().toJson().toString(),
                120_000,
                lamp.assignment().seller(),
                lamp.assignment().sellerName());
        node.host.execute(() -> node.node
                .auctions()
                .onAssign(node.node.ring().leader(), lamp.assignment().group(), first));
        cluster.run(1);
        return node.node.auctions().current() != null
                && node.node.auctions().current().logId() == logId;
    }

    /**
     * The node was about to be readmitted when all others lost power. They still count it as a member, with its lost
     * replica.
     */
    @Test
    void shouldLeadARingThatStillCountsItsLostReplica() {
        cluster.start(6).settle();
        Running again = restartWithoutLog(cluster.inm(), Links.RING_GROUP);
        while (again.node.participant().ring() == null
                || again.node.participant().ring().group().lastIndex() == 0) {
            cluster.run(1);
        }
        cluster.losePower(cluster.alive().stream().filter(n -> n != again).toList(), 1_000);

        cluster.await("it leads them as a member", cluster::isSettled, 4_000);
    }

    /**
     * Views list the address of a node's first process. A node that joins after the power cut has never seen the new
     * address.
     */
    @Test
    void shouldBeFoundAtItsNewAddressByNodesThatJoinLater() {
        begin(6);
        cluster.losePower(cluster.nodes, 1_000);
        cluster.settle();
        cluster.run(10_000);
        Running highest = cluster.startNode(0x7000_0000_0000_0000L);

        cluster.await("the joining node is the manager", () -> cluster.inm() == highest && cluster.isSettled(), 30_000);
    }

    @Test
    void shouldStartANewIncarnationWithoutItsStoredState() {
        begin(6);
        Running follower = cluster.followers(LAMP).get(0);
        follower.host.powerOff();
        follower.host.loseFacts();
        Running again = cluster.restartWithDisk(follower);

        assertThat(again.node.self().incarnation())
                .isGreaterThan(follower.node.self().incarnation());
        cluster.await("three complete replicas", () -> cluster.isWhole(LAMP), 30_000);
        cluster.settle();
    }

    /**
     * Two nodes can neither run an auction nor admit a third without each other, so the survivor abandons the unused
     * ring.
     */
    @Test
    void shouldSellWithNewMachinesThoughOneOfTheFirstTwoNeverComesBack() {
        cluster.start(2).settle();
        cluster.nodes.get(0).host.powerOff();
        cluster.run(10_000);
        cluster.start(5);

        cluster.settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 120_000);
    }

    /**
     * The client's link treats the restarted node as the same peer, although the new process never saw the link open.
     */
    @Test
    void shouldAcceptCommandsAfterARestart() {
        cluster.start(4).settle();
        Bidder olga = cluster.bidder("olga");
        Running node = cluster.idle().get(0);
        cluster.await("a pause", olga.client.fault(node.node.self().name(), "pause", 100), 5_000);
        node.host.crash();
        cluster.restartWithDisk(node);
        cluster.settle();

        cluster.await("another one", olga.client.fault(node.node.self().name(), "pause", 100), 5_000);
    }

    private long leftMs() {
        AuctionGroup auction = cluster.group(cluster.active(LAMP), LAMP);
        return auction.machine().state().standing().endsAtMs() - auction.clock().nowMs();
    }

    @Test
    void shouldResumeOnceAMajorityOfReplicasReturnsInAnyOrder() {
        begin(6);
        Running auctioneer = cluster.active(LAMP);
        List<Running> followers = cluster.followers(LAMP);
        followers.forEach(n -> {
            n.host.powerOff();
            cluster.run(150); // This is too short for a replacement.
        });
        auctioneer.host.powerOff();
        cluster.run(TestProfile.size(5, 60) * 60_000L);
        cluster.restartWithDisk(followers.get(2));
        cluster.run(20_000);
        assertThat(cluster.active(LAMP))
                .as("one replica of three is not enough")
                .isNull();
        cluster.restartWithDisk(followers.get(0));

        awaitAuctioneer();
        assertThat(price()).isEqualTo(50_000);
    }

    @Test
    void shouldNotDisturbAnAuctionWhenAFollowerRestarts() {
        begin(6);
        Running auctioneer = cluster.active(LAMP);
        Running follower = cluster.followers(LAMP).get(0);
        follower.host.crash();
        cluster.run(300);
        cluster.restartWithDisk(follower);
        cluster.run(20_000);

        assertThat(cluster.active(LAMP)).isSameAs(auctioneer);
        assertThat(cluster.isWhole(LAMP)).as("%s", cluster).isTrue();
        cluster.settle();
    }

    /** No node has noticed the restarts, so only the auctioneer itself knows that it no longer leads. */
    @Test
    void shouldElectAnAuctioneerAfterRestartsThatNobodyNoticed() {
        begin(6);
        Running auctioneer = cluster.active(LAMP);
        for (Running node : List.of(
                cluster.followers(LAMP).get(0),
                cluster.followers(LAMP).get(1),
                cluster.followers(LAMP).get(2),
                auctioneer)) {
            node.host.powerOff();
            cluster.run(1_000);
            cluster.restartWithDisk(node);
            cluster.run(10_000);
        }

        awaitAuctioneer();
        assertThat(cluster.bid(mika, LAMP, 60_000).accepted()).isTrue();
    }

    /** The remaining nodes evict each machine until one is left. All must find each other again after the restart. */
    @ParameterizedTest(name = "{0} ms after each other")
    @ValueSource(longs = {200, 3_000, 12_000})
    void shouldResumeAfterMachinesWereSwitchedOffOneByOne(long gapMs) {
        begin(7);
        List<Running> all = List.copyOf(cluster.nodes);
        all.forEach(n -> {
            n.host.powerOff();
            cluster.run(gapMs);
        });
        cluster.run(HOUR_MS);
        all.forEach(n -> {
            cluster.restartWithDisk(n);
            cluster.run(gapMs);
        });

        awaitAuctioneer();
        assertThat(price()).isEqualTo(50_000);
        assertThat(cluster.bid(mika, LAMP, 60_000).accepted()).isTrue();
        cluster.settle();
    }

    /** A majority of the ring's machines is still switched off. */
    @Test
    void shouldResumeWithOnlyTheAuctionsMachines() {
        begin(9);
        List<Running> copies = cluster.copies(LAMP);
        List.copyOf(cluster.nodes).forEach(n -> n.host.powerOff());
        cluster.run(HOUR_MS);
        copies.forEach(cluster::restartWithDisk);

        awaitAuctioneer();
        assertThat(cluster.bid(mika, LAMP, 60_000).accepted()).isTrue();
    }

    @Test
    void shouldReportTheResultFromOneMachineAfterARestart() {
        begin(6);
        cluster.run(130_000);
        List<Running> all = List.copyOf(cluster.nodes);
        all.forEach(n -> n.host.powerOff());
        cluster.run(12 * HOUR_MS);
        cluster.restartWithDisk(all.get(2));

        ClusterStatus status =
                cluster.await("its status", cluster.bidder("clerk").client.status(), 20_000);
        assertThat(status.auctions()).singleElement().satisfies(lamp -> {
            assertThat(lamp.status().word()).isEqualTo("finished");
            assertThat(lamp.bidding().leader()).isEqualTo("mika");
            assertThat(lamp.bidding().priceCents()).isEqualTo(50_000);
        });
    }
}
