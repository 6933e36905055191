package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.membership.ViewPayload;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** While nobody leads: who stands, whom an election passes over, and who still takes itself, or is taken, for the leader. */
class LeaderlessTest {
    private static final String LAMP = "lamp-1";

    private SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(3)).onOneMachine();

    /** Only idle ones stand, and the last of them founded another ring while it was cut off: it answers every probe, and no token. */
    @Test
    void shouldElectABusyMemberWhenTheIdleOnesHaveLeftTheRing() {
        wholeAuction(6);
        Running inm = cluster.inm();
        Running idle = cluster.idle().get(0);
        cluster.net.partition(List.of(idle.host), others(idle));
        idle.host.execute(() -> idle.node.membership().reset("a test says so"));
        cluster.run(1_500);
        assertThat(idle.node.ring()).as("it has the ring's data, and so bootstraps no other").isNull();
        assertThat(inm.node.ring().isDead(idle.uid())).as("nobody has missed it yet").isFalse();
        inm.host.crash();
        cluster.net.heal();

        cluster.settle();
        assertThat(cluster.inm().node.ring().state().directory().auction(LAMP)).isPresent();
    }

    /** Two of three are left, but the view of two that one of them holds may be committed, and the other of those two has given its copy up. */
    @Test
    void shouldGiveUpARingWithoutSalesWhoseNextViewCanHaveNoMajority() {
        cluster.start(3).settle();
        Running inm = cluster.inm();
        Running out = cluster.idle().get(0);
        Running holder = cluster.idle().get(1);
        RingView three = inm.node.ring().view();
        RingView two = new RingView(three.id(), three.members().stream().filter(m -> !m.uid().equals(out.uid())).toList(), inm.uid()).next(three.id().epoch(), inm.uid());
        cluster.net.cut(inm.host, out.host);
        cluster.net.cut(holder.host, inm.host);
        inm.host.execute(() -> inm.node.ring().group().reconfigure(two.acceptors(), ViewPayload.write(two)));
        cluster.await("it holds that view", () -> holder.node.ring().group().latestConfiguration().acceptors().size() == 2, 1_000);
        inm.host.execute(() -> inm.node.membership().reset("a test says so"));
        cluster.run(1);
        cluster.net.heal();

        cluster.settle();
        assertThat(cluster.inm().node.ring().view().size()).isEqualTo(3);
    }

    /** It would believe in itself for ever, and nobody would call for candidates. */
    @Test
    void shouldKnowOfNoActiveWhenTheActiveAsksForAFreshEpochInVain() {
        wholeAuction(6);
        Running active = cluster.active(LAMP);
        ReplicatedGroup group = cluster.group(active, LAMP).group();
        cluster.net.partition(List.of(active.host), others(active));
        active.host.execute(() -> group.takeOver(group.highestEpoch() + 1));
        cluster.await("it got no promises", () -> cluster.group(active, LAMP).isPaused(), 5_000);

        assertThat(cluster.group(active, LAMP).auctioneer()).isNull();
        cluster.net.heal();
        cluster.await("an active and three whole copies", () -> cluster.isWhole(LAMP), 30_000);
    }

    /** No node is idle, so the INM serves the auction, too; the ring's log goes on naming it until another active reports. */
    @Test
    void shouldNotSendClientsToItselfWhenItIsDeposedAsActive() {
        Bidder mika = null;
        // Who of four busy nodes becomes the INM depends on who hears first that the last one has ended.
        for (long seed = 1; mika == null || cluster.inm() != cluster.active(LAMP); seed++) {
            cluster = new SimulatedCluster(seed).onOneMachine();
            wholeAuction(5);
            mika = cluster.bidder("mika");
            cluster.join(mika, LAMP);
            cluster.inm().host.crash();
            cluster.settle();
        }
        Running deposed = cluster.inm();
        NodeRef follower = cluster.followers(LAMP).get(0).node.self();
        List<Uid> asked = new ArrayList<>();
        cluster.net.traces(e -> addAsked(asked, e));
        deposed.host.execute(() -> cluster.group(deposed, LAMP).group().onMessage(follower.peer(), follower, new Message.Fenced(1, 50)));
        cluster.run(1_500);

        assertThat(cluster.active(LAMP)).as("nobody leads yet").isNull();
        assertThat(asked).as("whom the client asked for the stream").isEmpty();
        assertThat(cluster.bid(mika, LAMP, 9_000_000).accepted()).isTrue();
    }

    /** Idle members say nothing to each other: whoever held one for dead would pass it over in every election to come. */
    @Test
    void shouldAskWhetherAMemberLivesThatItHoldsForDeadAndTheViewCounts() {
        cluster.start(5).settle();
        Running mistaken = cluster.idle().get(0);
        Running given = cluster.idle().get(1);
        given.host.isolate(1_000);
        mistaken.host.execute(() -> mistaken.node.context().detector().onNotice(new Message.Verdict(given.node.self(), FailureCause.PORT_UNREACHABLE, true, List.of())));
        cluster.await("it holds it for dead", () -> mistaken.node.ring().isDead(given.uid()), 1_000);

        cluster.await("it knows better", () -> !mistaken.node.ring().isDead(given.uid()), 5_000);
    }

    /** Two former INMs are back with a view that is over. The one that it has put out wins each of their elections; the rest follow the other, and hear that it lives. */
    @Test
    void shouldElectWhenTheInmIsBackFromAPowerCutWithAnOlderView() {
        cluster = new SimulatedCluster(TestSeed.or(3)).lasting().withoutCrashHints();
        cluster.start(7).settle();
        cluster.run(15_000);
        Running first = cluster.inm();
        first.host.powerOff();
        Running second = cluster.nodes.get(5);
        cluster.await("the second leads", () -> second.node.ring().group().status().role() == GroupStatus.Role.LEADER, 20_000);
        second.host.storeDelay(60_000);
        cluster.await("a view without the first", () -> cluster.alive().stream().allMatch(n -> n.node.ring().view().size() == 6), 1_000);
        second.host.powerOff();

        cluster.restartWithDisk(first);
        cluster.restartWithDisk(second);

        cluster.settle();
    }

    private static void addAsked(List<Uid> asked, TraceEvent event) {
        if (event.isFrom(AuctionTraceSource.CLIENT) && event.kind().equals("attaching")) {
            asked.add(event.subject());
        }
    }

    private void wholeAuction(int nodes) {
        cluster.start(nodes).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000);
        cluster.await("three whole copies", () -> cluster.isWhole(LAMP), 10_000);
    }

    private List<SimulatedHost> others(Running node) {
        return cluster.nodes.stream().filter(n -> n != node).map(n -> n.host).toList();
    }
}
