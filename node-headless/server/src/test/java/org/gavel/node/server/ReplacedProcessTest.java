package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.protocol.heartbeat.FailureDetector;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a node whose place in the ring a later incarnation has taken, while the older one may only be frozen. */
class ReplacedProcessTest {
    private static final String LAMP = "lamp-1";

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1)).onOneMachine();
    private final Bidder mika = cluster.bidder("mika");
    /** In this cluster each node runs on its own machine. */
    private final SimulatedCluster machines = new SimulatedCluster(TestSeed.or(1)).lasting();

    /** On a single machine, every node can see that the older incarnation's process is still running. */
    @Test
    void shouldNotCancelWhileAFrozenReplicasNodeRunsTwice() {
        cluster.sellLamp(7, 600_000, mika);
        assertThat(cluster.bid(mika, LAMP, 50_000).accepted()).isTrue();
        List<Running> followers = cluster.followers(LAMP);
        followers.get(0).host.pause(15_000);
        cluster.run(500);
        cluster.startNode(followers.get(0).uid().value());
        cluster.run(500);
        followers.get(1).host.crash();
        cluster.run(30_000);

        assertThat(cluster.auction(LAMP).stage()).isEqualTo(AuctionStage.RUNNING);
    }

    /**
     * The older incarnation is frozen on another machine, where nobody can see its process. When it resumes, it is
     * refused before its auctioneer hears from it.
     */
    @ParameterizedTest(name = "of {0} nodes")
    @ValueSource(ints = {7, 5})
    void shouldNotCancelWhileAFrozenReplicasNodeRunsOnAnotherMachine(int nodes) {
        Bidder noor = machines.bidder("noor");
        machines.sellLamp(nodes, 600_000, noor);
        assertThat(machines.bid(noor, LAMP, 50_000).accepted()).isTrue();
        Running frozen = machines.followers(LAMP).get(0);
        Running other = machines.followers(LAMP).get(1);
        machines.net.cut(machines.active(LAMP).host, frozen.host);
        frozen.host.pause(15_000);
        other.host.powerOff();
        machines.run(500);
        machines.startNode(frozen.uid().value());
        machines.restart(other);
        if (machines.net.runUntil(() -> !frozen.refusals.isEmpty(), 20_000)) {
            frozen.host.crash(); // The real program exits when it is refused.
        }
        assertThat(machines.auction(LAMP).stage()).isEqualTo(AuctionStage.RUNNING);
        machines.net.heal();

        machines.await(
                "the frozen node's replica is replaced",
                () -> machines.copies(LAMP).size() == 3 && machines.group(frozen, LAMP) == null,
                20_000);
        assertThat(machines.minimumCents(LAMP)).isGreaterThan(50_000);
        machines.await("it exits once it is no longer needed", () -> !frozen.refusals.isEmpty(), 20_000);
    }

    /**
     * While the node was frozen the auction failed over or finished, so the nodes that it knows no longer send it
     * anything.
     */
    @ParameterizedTest(name = "auction of {0} ms, its active ends: {1}")
    @CsvSource({"20000, false", "600000, true", "600000, false", "20000, true"})
    void shouldExitOnResumingWhenReplacedAndItsReplicaIsNotNeeded(long durationMs, boolean auctioneerCrashes) {
        machines.start(7).settle();
        machines.startAuction(machines.bidder("sela"), "lamp", durationMs);
        machines.await(
                "a complete replica at each acceptor",
                () -> machines.copies(LAMP).size() == 3,
                10_000);
        Running frozen = machines.followers(LAMP).get(0);
        Running auctioneer = machines.active(LAMP);
        frozen.host.pause(120_000);
        machines.run(500);
        machines.startNode(frozen.uid().value());
        machines.run(10_000);
        if (auctioneerCrashes) {
            auctioneer.host.powerOff();
        }
        machines.run(120_000);

        machines.await("it ends", () -> !frozen.refusals.isEmpty(), 60_000);
    }

    /**
     * The auctioneer was started a second time while it was briefly frozen. Its followers continued with the old
     * process and the ring with the new one, so nobody reported the sale.
     */
    @ParameterizedTest(name = "for {0} ms, its copy counts: {1}")
    @CsvSource({"250, false", "350, false", "1000, false", "300, true", "1000, true"})
    void shouldSettleTheSaleOfAnAuctioneerThatWasReplacedInTheRing(int pauseMs, boolean acceptor) {
        machines.start(acceptor ? 5 : 7).settle();
        machines.startAuction(machines.bidder("sela"), "lamp", 30_000);
        Bidder noor = machines.bidder("noor");
        machines.join(noor, LAMP);
        machines.await(
                "a complete replica at each acceptor",
                () -> machines.copies(LAMP).size() == 3,
                10_000);
        if (acceptor) {
            machines.active(LAMP).host.crash();
            machines.settle();
            machines.await(
                    "its successor is one of three acceptors",
                    () -> machines.copies(LAMP).size() == 3
                            && machines.copies(LAMP).contains(machines.active(LAMP)),
                    10_000);
        }
        Running auctioneer = machines.active(LAMP);
        auctioneer.host.pause(pauseMs);
        Running later = machines.startNode(auctioneer.uid().value());
        machines.await("the new incarnation is a member", later::isMember, 3_000);
        assertThat(machines.bid(noor, LAMP, 50_000).accepted()).isTrue();

        machines.await("it is settled", () -> machines.auction(LAMP).stage() == AuctionStage.FINISHED, 50_000);
        machines.await("it exits once its replica is no longer needed", () -> !auctioneer.refusals.isEmpty(), 60_000);
    }

    /** The replaced process is the only one left that knows the result, and it knows no manager. */
    @Test
    void shouldSettleASaleThatOnlyAReplacedProcessKnows() {
        machines.start(10).settle();
        machines.startAuction(machines.bidder("sela"), "lamp", 20_000);
        Bidder noor = machines.bidder("noor");
        machines.join(noor, LAMP);
        machines.await(
                "a complete replica at each acceptor",
                () -> machines.copies(LAMP).size() == 3,
                10_000);
        Running auctioneer = machines.active(LAMP);
        List<Running> followers = machines.followers(LAMP).subList(0, 2);
        List<SimulatedHost> side = Stream.concat(
                        Stream.of(auctioneer.host, noor.host),
                        followers.stream().map(n -> n.host))
                .toList();
        machines.net.partition(
                side,
                machines.alive().stream()
                        .map(n -> n.host)
                        .filter(h -> !side.contains(h))
                        .toList());
        Running later = machines.startNode(auctioneer.uid().value());
        side.forEach(host -> machines.net.cut(host, later.host));
        side.forEach(host -> machines.net.cut(later.host, host));
        assertThat(machines.bid(noor, LAMP, 50_000).accepted()).isTrue();
        machines.await(
                "they know the result",
                () -> followers.stream().allMatch(n -> machines.group(n, LAMP).isOver()),
                40_000);
        machines.await("the new incarnation is a member", later::isMember, 20_000);
        followers.forEach(n -> n.host.crash());
        machines.net.heal();

        machines.await(
                "it is settled",
                () -> machines.inm() != null && machines.auction(LAMP).stage() == AuctionStage.FINISHED,
                60_000);
    }

    /**
     * Nobody saw the nodes crash, and without a manager their new incarnations cannot join. That they hold the same
     * data folders must be sufficient proof that the old ones are dead.
     */
    @ParameterizedTest(name = "{0} of {1}")
    @CsvSource({"2, 4", "3, 6"})
    void shouldResumeWhenHalfOfTheRingLostPowerAndRestarted(int lost, int nodes) {
        machines.start(nodes).settle();
        machines.startAuction(machines.bidder("sela"), "lamp", 5_000);
        machines.run(60_000);
        List<Running> half = machines.alive().stream()
                .filter(n -> n != machines.inm())
                .limit(lost)
                .toList();
        half.forEach(n -> n.host.powerOff());
        machines.run(10_000);
        half.forEach(machines::restart);

        machines.settle();
    }

    /**
     * A later incarnation does not prove that the older one is dead, so a node that depends on the older one must
     * monitor it.
     */
    @Test
    void shouldMonitorTheOlderOfTwoIncarnations() {
        cluster.start(2).settle();
        NodeRef older = cluster.nodes.get(1).node.self();
        NodeRef later =
                new NodeRef(older.uid(), older.incarnation() + 1, older.address(), older.name(), older.process());
        FailureDetector detector = cluster.nodes.get(0).node.context().detector();
        detector.monitor(List.of(later), List.of());
        detector.monitor(List.of(older, later), List.of());

        assertThat(detector.table().monitored()).containsExactly(older);
    }

    /** Only the manager checks a restart, so a follower must learn of it from the ring's view. */
    @Test
    void shouldConfirmTheDeathOfAnAuctioneerWhoseNextIncarnationHasJoined() {
        machines.sellLamp(9, 600_000, machines.bidder("noor"));
        Running auctioneer = machines.active(LAMP);
        List<Running> followers = machines.followers(LAMP);
        followers.subList(1, 3).forEach(follower -> follower.host.powerOff());
        auctioneer.host.powerOff();
        machines.await("the next incarnation is a member", machines.restart(auctioneer)::isMember, 20_000);

        machines.run(5_000);

        assertThat(machines.group(followers.get(0), LAMP).roster().confirmedDead())
                .containsExactly(auctioneer.node.self().peer());
    }
}
