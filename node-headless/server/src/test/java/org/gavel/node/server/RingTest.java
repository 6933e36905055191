package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.items.ItemCommand;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.membership.ViewPayload;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The proposal's task table of the ring, row by row: how it comes about, whom it loses and takes back, who leads it. */
class RingTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));

    @Test
    void shouldFoundOneRingLedByTheHighestUid() {
        cluster.start(7).settle();

        assertThat(cluster.inm().uid()).isEqualTo(new Uid(0x7000L << 48));
        assertThat(cluster.inm().node.ring().state().view().members()).hasSize(7);
    }

    @Test
    void shouldFindEachOtherBySeedsWhereBroadcastIsBlocked() {
        cluster.net.blockBroadcast(true);
        cluster.start(5);
        cluster.nodes.forEach(n -> n.host.seeds(List.of(cluster.nodes.get(0).host.address(), cluster.nodes.get(1).host.address())));
        cluster.settle();

        assertThat(cluster.inm().node.ring().view().members()).hasSize(5);
    }

    @Tag("release")
    @Test
    void shouldFormARingOfAHundred() {
        cluster.start(100);
        cluster.await("one view of all", cluster::isSettled, 120_000);
        StartResult auction = cluster.startAuction(cluster.bidder("sela"), "lamp", 60_000);
        cluster.inm().host.crash();

        cluster.await("one view of the rest", cluster::isSettled, 120_000);
        assertThat(cluster.inm().node.ring().view().members()).hasSize(99);
        assertThat(auction.auctionId()).isEqualTo("lamp-1");
    }

    @Test
    void shouldLetASingleNodeFoundItsRing() {
        cluster.start(1).settle();

        assertThat(cluster.inm().uid()).isEqualTo(new Uid(0x1000L << 48));
    }

    @Test
    void shouldTakeInANodeThatStartsLater() {
        cluster.start(3).settle();
        cluster.startNode(0x0800L << 48);
        cluster.settle();

        assertThat(cluster.inm().node.ring().state().view().members()).hasSize(4);
        assertThat(cluster.inm().uid()).isEqualTo(new Uid(0x3000L << 48));
    }

    /** They begin with the present view: no view of the past is installed, and no election held in it. */
    @Test
    void shouldTakeInManyAtOnceByTheStateWhereTheLogIsLong() {
        cluster.start(5).settle();
        Running inm = cluster.inm();
        RingCommand refused = ItemCommand.Catalogue.of(ItemCatalogue.samples().items());
        for (int i = 0; i < 100; i++) {
            inm.host.execute(() -> inm.node.ring().group().propose(refused.toBytes(), 0));
            cluster.run(10); // An equal proposal is ignored until the last one is committed.
        }
        cluster.run(1_000);
        long index = inm.node.ring().group().committedIndex();
        long before = inm.host.datagramsSent();
        List<Running> newcomers = IntStream.range(1, 9).mapToObj(i -> cluster.startNode(0x0100L * i << 48)).toList();
        cluster.settle();

        assertThat(index).isGreaterThan(100);
        assertThat(newcomers).allSatisfy(n -> assertThat(n.node.ring().group().firstIndex()).isGreaterThan(index));
        assertThat(inm.host.datagramsSent() - before).as("datagrams of the INM while eight come").isLessThan(500);
    }

    @Test
    void shouldHandTheRingToAHigherUidThatJoins() {
        cluster.start(4).settle();
        cluster.startNode(0x9000L << 48);
        cluster.settle();

        cluster.await("the higher uid leads", () -> cluster.isSettled() && cluster.inm() != null && cluster.inm().uid().equals(new Uid(0x9000L << 48)), 30_000);
    }

    @Test
    void shouldElectAnotherInmWhenItIsIsolatedAndTakeItBack() {
        cluster.start(6).settle();
        Running isolated = cluster.inm();
        isolated.host.isolate(25_000);
        cluster.await("another INM", () -> cluster.alive().stream().anyMatch(n -> n != isolated && n.node.isManager()), 24_000);
        cluster.run(25_000);

        cluster.settle();
        assertThat(cluster.inm().node.ring().view().members()).hasSize(6);
    }

    @Test
    void shouldElectAnotherInmWhenItIsKilled() {
        cluster.start(7).settle();
        cluster.inm().host.crash();
        cluster.settle();

        assertThat(cluster.inm().uid()).isEqualTo(new Uid(0x6000L << 48));
    }

    @Test
    void shouldTellADeathOnceToEachAndNoMore() {
        cluster.onOneMachine().start(7).settle();
        long before = cluster.nodes.stream().mapToLong(n -> n.host.datagramsSent()).sum();
        cluster.idle().get(0).host.crash();
        cluster.settle();
        cluster.run(1_000);

        long sent = cluster.nodes.stream().mapToLong(n -> n.host.datagramsSent()).sum() - before;
        assertThat(sent).as("datagrams for one death among seven").isLessThan(1_000);
    }

    @Test
    void shouldDropAnIdleNodeThatIsKilled() {
        cluster.start(5).settle();
        cluster.idle().get(0).host.crash();
        cluster.settle();

        assertThat(cluster.inm().node.ring().state().view().members()).hasSize(4);
    }

    @Test
    void shouldSurviveKillingAllNodesOfOneMachineButOneOneAfterTheOther() {
        cluster.onOneMachine().start(6).settle();
        while (cluster.alive().size() > 1) {
            cluster.inm().host.crash();
            cluster.settle();
        }
        assertThat(cluster.inm().uid()).isEqualTo(new Uid(0x1000L << 48));
    }

    @Test
    void shouldWaitForTheOperatorsWordWhenHalfTheRingIsSilentElsewhere() {
        cluster.start(2).settle();
        cluster.inm().host.crash();
        Bidder operator = cluster.bidder("olga");
        cluster.await("the survivor is read-only", () -> cluster.nodes.get(0).node.api().health().notice() != null, 30_000);
        String notice = status(operator).notice();
        assertThat(notice).startsWith("read-only: 1 of 2 members reachable");
        cluster.await("forget", operator.client.forget("birch"), 20_000);

        cluster.settle();
        assertThat(cluster.inm().uid()).isEqualTo(new Uid(0x1000L << 48));
    }

    /** A client whose answer was lost asks again; by then the ring has gone on without that node. */
    @Test
    void shouldForgetAgainWhomItHasForgotten() {
        cluster.start(5).settle();
        Bidder operator = cluster.bidder("olga");
        NodeInfo seen = cluster.await("status", operator.client.status(), 5_000).resolve("birch");
        cluster.nodes.get(1).host.crash();
        cluster.await("forget", operator.client.forget(seen), 5_000);
        cluster.settle();
        assertThat(cluster.inm().node.ring().view().contains(cluster.nodes.get(1).uid())).isFalse();

        assertThat(cluster.await("the same answer", operator.client.forget(seen), 5_000)).isEqualTo(seen);
        Running successor = cluster.startNode(0x7000L << 48);
        cluster.await("an INM that never heard of it", () -> cluster.inm() == successor, 20_000);
        assertThat(cluster.await("the same answer", operator.client.forget(seen), 5_000)).isEqualTo(seen);
        cluster.restart(cluster.nodes.get(1));
        cluster.settle();
    }

    /** A request that is repeated until it is answered may meet the next start of the node, as may an operator who looked before. */
    @Test
    void shouldNotForgetALaterStartThanTheOperatorNamed() {
        cluster.start(5).settle();
        Bidder operator = cluster.bidder("olga");
        NodeInfo seen = cluster.await("status", operator.client.status(), 5_000).resolve("birch");
        Running birch = cluster.nodes.get(1);
        birch.host.crash();
        Running again = cluster.restart(birch);
        cluster.settle();
        CompletableFuture<NodeInfo> forget = operator.client.forget(seen);
        cluster.await("an answer", forget::isDone, 5_000);

        assertThat(forget).isCompletedExceptionally();
        assertThat(cluster.inm().node.ring().isDead(again.uid())).isFalse();
        cluster.run(5_000);
        assertThat(cluster.isSettled()).isTrue();
    }

    @Test
    void shouldTakeBackANodeThatStartsAgainWithItsUid() {
        cluster.start(5).settle();
        Running idle = cluster.idle().get(0);
        idle.host.crash();
        cluster.restart(idle);
        cluster.settle();

        assertThat(cluster.inm().node.ring().state().view().members()).hasSize(5);
    }

    /** As after a partition: whoever takes over may inherit, and commit, a view without itself, and end before its own. No member of that view counts its death. */
    @Test
    void shouldElectAnotherInmWhenOneEndsThatTheViewLeavesOut() {
        cluster.start(5).settle();
        Running inm = cluster.inm();
        RingView view = inm.node.ring().view();
        List<Member> others = view.members().stream().filter(m -> !m.uid().equals(inm.uid())).toList();
        RingView without = new RingView(view.id(), others, view.inm()).next(inm.node.ring().group().epoch(), inm.uid());
        inm.host.execute(() -> inm.node.ring().group().reconfigure(without.acceptors(), ViewPayload.write(without)));
        cluster.await("all have it", () -> cluster.nodes.stream().allMatch(n -> n.node.ring().view().size() == 4), 5_000);
        inm.host.crash();

        cluster.settle();
        assertThat(cluster.inm().node.ring().view().members()).hasSize(4);
    }

    @Test
    void shouldServeReadOnlyWithoutAMajorityAndHealTogetherAgain() {
        cluster.start(6).settle();
        List<SimulatedHost> minority = cluster.nodes.subList(0, 2).stream().map(n -> n.host).toList();
        List<SimulatedHost> majority = cluster.nodes.subList(2, 6).stream().map(n -> n.host).toList();
        cluster.net.partition(minority, majority);
        cluster.await("the majority goes on alone", () -> cluster.inm() != null && cluster.inm().node.ring().state().view().members().size() == 4, 60_000);
        cluster.await("the minority has no INM", () -> cluster.nodes.subList(0, 2).stream().noneMatch(n -> n.node.isManager()), 30_000);
        cluster.net.heal();

        cluster.settle();
        assertThat(cluster.inm().node.ring().state().view().members()).hasSize(6);
    }

    @Test
    void shouldDissolveTheSmallerOfTwoRingsThatMeet() {
        cluster.start(3);
        SimulatedHost apart = cluster.startNode(0x9000L << 48).host;
        cluster.net.partition(List.of(apart), cluster.nodes.subList(0, 3).stream().map(n -> n.host).toList());
        cluster.await("two rings", () -> cluster.alive().stream().allMatch(Running::isMember), 30_000);
        cluster.net.heal();

        cluster.settle();
    }

    private ClusterStatus status(Bidder bidder) {
        return cluster.await("status", bidder.client.status(), 20_000);
    }

    /** Three of the five members that it knows have ended; but the ring has eight, has sold, and needs it. */
    @Test
    void shouldNotGiveItsCopyUpWhileAnotherMemberKnowsALaterView() {
        cluster.start(5).settle();
        Running late = cluster.alive().get(0);
        List<Running> others = new ArrayList<>(cluster.alive().subList(1, 5));
        cluster.net.partition(List.of(late.host), others.stream().map(n -> n.host).toList());
        List<Running> newcomers = new ArrayList<>();
        for (long uid = 6; uid <= 8; uid++) {
            newcomers.add(cluster.startNode(uid << 52));
        }
        newcomers.forEach(n -> cutOff(late, n));
        cluster.await("a ring of eight", () -> cluster.inm() != null && cluster.inm().node.ring().view().size() == 8, 5_000);
        cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000);
        List<Running> ended = new ArrayList<>(List.of(cluster.inm()));
        others.stream().filter(n -> n != ended.get(0)).limit(2).forEach(ended::add);
        ended.forEach(n -> n.host.crash());
        cluster.net.heal();
        newcomers.forEach(n -> cutOff(late, n));
        ended.forEach(cluster::restart);
        cluster.run(10_000); // it hears of the three ends, and of a later view from the one who is left of the five
        cluster.net.heal();

        cluster.settle();
        assertThat(cluster.inm().node.ring().state().hasUsersData()).isTrue();
    }

    private void cutOff(Running one, Running other) {
        cluster.net.cut(one.host, other.host);
        cluster.net.cut(other.host, one.host);
    }
}
