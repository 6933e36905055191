package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.membership.Membership;
import org.gavel.protocol.membership.RingBorder;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Several foundations of one cluster, and rings too small to sell (protocol.md section 4). */
class FoundationsTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));

    @Test
    void shouldStartNoAuctionBeforeTheRingHadItsFounders() {
        cluster.start(2).settle();
        Bidder sela = cluster.bidder("sela");
        CompletableFuture<StartResult> early = sela.client.start(StartRequest.of("lamp", 60_000));
        cluster.await("an answer", early::isDone, 20_000);
        assertThat(early).isCompletedExceptionally();
        assertThat(early.handle((r, e) -> e.getMessage()).join()).contains("auctions start once the ring has had 3 members; it has 2");
        assertThat(cluster.inm().node.ring().state().founded()).isFalse();
        cluster.start(3).settle();

        cluster.await("it has had them", () -> cluster.inm().node.ring().state().founded(), 5_000);
        assertThat(cluster.startAuction(sela, "lamp", 60_000).auctionId()).isEqualTo("lamp-1");
    }

    @Test
    void shouldKeepTwoFoundationsApartThatHaveBothSoldAndSaySo() {
        Bidder sela = cluster.bidder("sela");
        Bidder olga = cluster.bidder("olga");
        cluster.start(10);
        List<SimulatedHost> one = hosts(0, 5, sela);
        List<SimulatedHost> other = hosts(5, 10, olga);
        cluster.net.partition(one, other);
        cluster.await("two rings", this::areTwoRings, 30_000);
        cluster.startAuction(sela, "lamp", 600_000);
        cluster.startAuction(olga, "lamp", 600_000);
        long foundation = cluster.nodes.get(0).node.ring().foundation();
        long otherFoundation = cluster.nodes.get(9).node.ring().foundation();
        cluster.net.heal();
        cluster.run(30_000);

        assertThat(cluster.nodes.subList(0, 5)).allMatch(n -> n.isMember() && n.node.ring().foundation() == foundation);
        assertThat(cluster.nodes.subList(5, 10)).allMatch(n -> n.isMember() && n.node.ring().foundation() == otherFoundation);
        cluster.nodes.stream().filter(n -> n.node.isManager())
            .forEach(n -> assertThat(n.node.api().health().notice()).contains("another ring of this cluster").contains("has also run auctions"));
        cluster.net.partition(one, other);
        cluster.run(10_000);
        cluster.nodes.stream().filter(n -> n.node.isManager()).forEach(n -> assertThat(n.node.api().health().notice()).as("the other is gone").isNull());
    }

    @Test
    void shouldDissolveALargerRingIntoASmallerOneThatHasSold() {
        Bidder sela = cluster.bidder("sela");
        cluster.start(10);
        cluster.net.partition(hosts(0, 4, sela), hosts(4, 10));
        cluster.await("two rings", this::areTwoRings, 30_000);
        StartResult auction = cluster.startAuction(sela, "lamp", 600_000);
        long foundation = cluster.nodes.get(0).node.ring().foundation();
        cluster.net.heal();

        cluster.settle();
        assertThat(cluster.nodes).allMatch(n -> n.node.ring().foundation() == foundation);
        assertThat(cluster.inm().node.ring().state().directory().auction(auction.auctionId())).isPresent();
    }

    @Test
    void shouldNotFoundWhileMembersOfARingAnswer() {
        cluster.start(2).settle();
        cluster.inm().host.crash();
        cluster.await("nobody leads the survivor", () -> cluster.nodes.get(0).node.ring().leader() == null, 30_000);
        Running newcomer = cluster.startNode(0x9000L << 48);
        cluster.run(30_000);

        assertThat(newcomer.node.membership().phase()).isEqualTo(Membership.Phase.SEARCHING);
        Bidder olga = cluster.bidder("olga");
        cluster.await("forget", olga.client.forget("birch"), 20_000);
        cluster.settle();
        assertThat(cluster.alive()).allMatch(n -> n.node.ring().foundation() == cluster.nodes.get(0).node.ring().foundation());
    }

    /** As when they are cut off after they caught up and before they hear that they are in: each gives up the ring by itself, and it counts on all of them. */
    @Test
    void shouldGiveUpARingWithoutSalesWhoseMajorityOfCopiesIsGoneThoughAllNodesLive() {
        cluster.start(5).settle();
        long foundation = cluster.inm().node.ring().foundation();
        cluster.idle().subList(0, 3).forEach(n -> n.host.execute(() -> n.node.membership().reset("a test says so")));
        cluster.run(100);

        cluster.settle();
        assertThat(cluster.inm().node.ring().view().size()).isEqualTo(5);
        assertThat(cluster.inm().node.ring().foundation()).as("two copies of five decide nothing").isNotEqualTo(foundation);
    }

    /** The INM's word was under way while a cut lasted; its answer to a heartbeat, that it has no copy any more, came before it. The third has ended unheard. */
    @Test
    void shouldHearOfTheDissolutionFromAnInmThatHasNoCopyAnyMore() {
        cluster.start(3).settle();
        Running inm = cluster.inm();
        Running late = cluster.idle().get(0);
        cluster.idle().get(1).host.crash();
        RingBorder border = late.node.participant().border();
        late.host.execute(() -> {
            border.onOver(inm.node.self(), late.node.ring().foundation(), new Message.Over(ViewId.NONE, "this node has no copy of that ring"));
            border.onOver(inm.node.self(), Links.RING_GROUP, new Message.Over(ViewId.NONE, "dissolves into another"));
        });
        cluster.run(1);

        assertThat(late.isMember()).as("it looks for the other ring").isFalse();
    }

    /** Two of three went over to a larger ring without it: nobody is left who could put it out, nor lead it. */
    @Test
    void shouldGiveUpARingThatItsOtherMembersHaveLeftForAnother() {
        cluster.start(8);
        cluster.net.partition(hosts(0, 3), hosts(3, 8));
        cluster.await("two rings", this::areTwoRings, 30_000);
        Running left = cluster.nodes.get(0);
        cluster.net.partition(hosts(0, 1), hosts(1, 3));
        cluster.run(20_000); // the other two go on as two
        hosts(1, 3).forEach(a -> hosts(3, 8).forEach(b -> {
            cluster.net.mend(a, b);
            cluster.net.mend(b, a);
        }));
        cluster.await("they are with the larger one", () -> cluster.nodes.get(7).node.ring().view().size() == 7, 40_000);
        assertThat(left.isMember()).isTrue();
        cluster.net.heal();

        cluster.settle();
    }

    /** As above, and one of the two was started again while it could not be reached: it knows nothing of the ring that counts its older start. */
    @Test
    void shouldGiveUpARingOfWhichOneMemberLeftForAnotherAndOneWasStartedAgain() {
        cluster.start(8);
        cluster.net.partition(hosts(0, 3), hosts(3, 8));
        cluster.await("two rings", this::areTwoRings, 30_000);
        Running left = cluster.nodes.get(0);
        cluster.net.partition(hosts(0, 1), hosts(1, 3));
        cluster.run(20_000);
        hosts(1, 3).forEach(a -> hosts(3, 8).forEach(b -> {
            cluster.net.mend(a, b);
            cluster.net.mend(b, a);
        }));
        cluster.await("they are with the larger one", () -> cluster.nodes.get(7).node.ring().view().size() == 7, 40_000);
        Running ended = cluster.nodes.get(1);
        ended.host.powerOff();
        Running again = cluster.restart(ended);
        cluster.await("it is back", () -> again.isMember() && again.node.ring().view().size() == 7, 40_000);
        assertThat(left.isMember()).isTrue();
        cluster.net.heal();

        cluster.settle();
    }

    /** As above, and the others have ended since: they can say nothing any more about the copies that they gave up. */
    @Test
    void shouldJoinTheOtherRingWhenAllOthersOfItsOwnHaveEnded() {
        cluster.onOneMachine().start(8);
        cluster.net.partition(hosts(0, 3), hosts(3, 8));
        cluster.await("two rings", this::areTwoRings, 30_000);
        cluster.nodes.subList(1, 3).forEach(n -> n.host.crash());
        cluster.run(10_000);
        assertThat(cluster.nodes.get(0).isMember()).isTrue();
        cluster.net.heal();

        cluster.settle();
    }

    /** Nothing proves that the other one of two never comes back: it was waited for without end, beside the ring that works. */
    @Test
    void shouldJoinTheOtherRingWhenTheOtherOneOfTwoIsSilent() {
        List<Running> two = twoBesideFour(false);
        meetWithout(two.get(0), SimulatedHost::powerOff);

        cluster.settle();
        assertThat(cluster.inm().node.ring().view().size()).isEqualTo(5);
    }

    /** As above: the INM is left. */
    @Test
    void shouldJoinTheOtherRingWhenTheOnlyFollowerIsSilent() {
        List<Running> two = twoBesideFour(false);
        meetWithout(two.get(1), SimulatedHost::powerOff);

        cluster.settle();
        assertThat(cluster.inm().node.ring().view().size()).isEqualTo(5);
    }

    /** As above; it only slept, and finds that its ring was given up. */
    @Test
    void shouldJoinTheOtherRingAfterTheOneThatWaitsForItNoMore() {
        List<Running> two = twoBesideFour(false);
        meetWithout(two.get(0), host -> host.pause(60_000));
        cluster.await("the one left has joined", () -> cluster.nodes.get(0).node.ring().view().size() == 5, 40_000);
        assertThat(two.get(0).node.ring().foundation()).isNotEqualTo(two.get(1).node.ring().foundation());
        cluster.run(60_000);

        cluster.settle();
        assertThat(cluster.inm().node.ring().view().size()).isEqualTo(6);
    }

    /** As above, but it has sold: only the operator's word goes on. */
    @Test
    void shouldNotGiveUpARingOfTwoThatHasSold() {
        List<Running> two = twoBesideFour(true);
        long foundation = two.get(1).node.ring().foundation();
        meetWithout(two.get(0), SimulatedHost::powerOff);
        cluster.run(60_000);

        assertThat(two.get(1).isMember()).isTrue();
        assertThat(two.get(1).node.ring().foundation()).isEqualTo(foundation);
    }

    /** It was cut off as two more came, before it heard that they are in: the other three of four have sold since, and one of them has ended. They need its copy. */
    @Test
    void shouldNotGiveUpARingThatMayHaveGrownAndSold() {
        cluster.start(2).settle();
        Running late = cluster.idle().get(0);
        Running inm = cluster.inm();
        cluster.start(2);
        cluster.await("they are four with it", () -> inm.node.ring().view().size() == 4, 10_000);
        cluster.net.partition(List.of(late.host), cluster.alive().stream().filter(n -> n != late).map(n -> n.host).toList());
        cluster.run(100);
        assertThat(late.node.ring().view().size()).as("what it knows of").isEqualTo(2);
        cluster.bidder("sela").client.start(StartRequest.of("lamp", 600_000));
        cluster.await("they have sold", () -> cluster.nodes.subList(2, 4).stream().allMatch(n -> n.node.ring().state().hasUsersData()), 5_000);
        cluster.nodes.get(3).host.powerOff();
        cluster.await("it finds nobody", () -> late.node.ring().isDead(inm.uid()), 20_000);
        NodeRef stranger = new NodeRef(new Uid(0x0500L << 48), 1, cluster.net.newHost("stranger").address(), "stranger", ProcessIdentity.UNKNOWN);
        late.host.execute(() -> late.node.participant().border().onAnnounce(stranger.peer(), new Message.Announce(new ViewId(4711, 1, 1), stranger, 4, false)));
        cluster.run(10_000);
        cluster.net.heal();

        cluster.settle();
        assertThat(cluster.inm().node.ring().state().hasUsersData()).isTrue();
    }

    /**
     * The INM still leads two of five, and takes those for its own whom it hears again. Of the others one is with a ring of their own, one was started again, and one
     * has ended: its copy may still come back.
     */
    @Test
    void shouldGiveUpARingOnceItsInmKnowsThatTooFewCopiesAreLeft() {
        cluster.start(5).settle();
        Running inm = cluster.inm();
        Running idle = cluster.idle().get(0);
        List<Running> others = cluster.nodes.stream().filter(n -> n != inm && n != idle).toList();
        cluster.net.partition(List.of(inm.host, idle.host), others.stream().map(n -> n.host).toList());
        others.forEach(n -> n.host.execute(() -> n.node.membership().reset("a test says so")));
        cluster.await("they found another ring", () -> others.stream().allMatch(n -> n.isMember() && n.node.ring().view().size() == 3), 30_000);
        others.get(0).host.powerOff();
        Running again = cluster.restart(others.get(0));
        cluster.await("it is back", again::isMember, 40_000);
        others.get(1).host.crash();
        cluster.run(10_000);
        long works = again.node.ring().foundation();
        cluster.net.heal();
        cluster.run(20_000);
        assertThat(others.get(2).node.ring().foundation()).as("a ring that works dissolves into none that waits for a copy").isEqualTo(works);
        cluster.restart(others.get(1));

        cluster.settle();
        assertThat(cluster.inm().node.ring().view().size()).isEqualTo(5);
    }

    /** Nobody leads it, nobody can, and those that were started again wait for its INM. */
    @Test
    void shouldGiveUpARingWithoutSalesWhoseMajorityWasStartedAgain() {
        cluster.start(3).settle();
        for (Running ended : List.copyOf(cluster.nodes.subList(1, 3))) {
            ended.host.powerOff();
            cluster.startNode(ended.uid().value());
        }

        cluster.settle();
        assertThat(cluster.inm().node.ring().view().size()).isEqualTo(3);
    }

    /** It had founded one by itself, which dissolved; then it became INM of the other one, before the newcomer that it had promised to take in was in any. */
    @Test
    void shouldJoinTheRingThatItsInmLeadsNowAndNotTheOneThatItLedBefore() {
        cluster.start(3).settle();
        NodeRef inm = cluster.inm().node.self();
        Running late = cluster.startNode(0x0500L << 48);
        late.host.execute(() -> late.node.membership().discovery().onHelloReply(new Message.HelloReply(inm, new ViewId(4711, 1, 1), inm)));

        cluster.settle();
        assertThat(cluster.inm().node.ring().view().size()).isEqualTo(4);
    }

    @Test
    void shouldNotDissolveIntoARingWithoutAMajority() {
        cluster.start(6).settle();
        Running inm = cluster.inm();
        cluster.net.partition(List.of(inm.host), hosts(0, 5));
        Running late = cluster.startNode(0x0500L << 48);
        cluster.net.partition(List.of(late.host), hosts(0, 6));
        cluster.await("it founds a ring of its own", () -> late.node.isManager() && inm.node.ring().isPaused(), 30_000);
        long foundation = late.node.ring().foundation();
        cluster.net.mend(inm.host, late.host);
        cluster.net.mend(late.host, inm.host);
        cluster.run(10_000);

        assertThat(late.node.isManager()).isTrue();
        assertThat(late.node.ring().foundation()).isEqualTo(foundation);
        cluster.net.heal();
        cluster.settle();
    }

    /** Two members that took each other for the INM sent it to and fro 18,000 times a second. */
    @Test
    void shouldPassOnWhatItHeardOfAnotherRingItselfAndNothingElse() {
        cluster.start(3).settle();
        List<Message> heard = new ArrayList<>();
        SimulatedHost host = cluster.net.newHost("stranger");
        NodeRef stranger = new NodeRef(new Uid(0x0500L << 48), host.wallClockMs(), host.address(), "stranger", ProcessIdentity.UNKNOWN);
        host.start(new LinkLayer(host, stranger, SimulatedCluster.NAME, (from, address, group, message) -> heard.add(message)));
        Message.Announce announce = new Message.Announce(new ViewId(4711, 1, 1), stranger, 1, false);
        Running member = cluster.idle().get(0);
        cluster.await("the INM's own announcement, the next is due in 2 s", () -> !heard.isEmpty(), 5_000);
        heard.clear();

        member.host.execute(() -> member.node.participant().border().onAnnounce(cluster.idle().get(1).node.self().peer(), announce));
        cluster.run(100);
        assertThat(heard).as("passed on by another member").isEmpty();
        member.host.execute(() -> member.node.participant().border().onAnnounce(stranger.peer(), announce));
        cluster.run(100);
        assertThat(heard).as("the INM answers").hasSize(1);
    }

    /** The INM and the follower that are left of a ring of four nodes, cut off from another one of four. */
    private List<Running> twoBesideFour(boolean sells) {
        Bidder sela = cluster.bidder("sela");
        cluster.start(8);
        cluster.net.partition(hosts(0, 4), hosts(4, 8, sela));
        cluster.await("two rings", this::areTwoRings, 30_000);
        Running inm = cluster.nodes.subList(4, 8).stream().filter(n -> n.node.isManager()).findFirst().orElseThrow();
        if (sells) {
            cluster.startAuction(sela, "lamp", 1_000);
            cluster.await("its nodes are idle", () -> inm.node.ring().state().duties().availableNodes().size() == 3, 60_000);
        }
        List<Running> others = cluster.nodes.subList(4, 8).stream().filter(n -> n != inm).toList();
        for (int left = 3; left >= 2; left--) {
            int size = left;
            others.get(left - 1).host.powerOff();
            cluster.await("a view of those left", () -> inm.node.ring().view().size() == size, 30_000);
        }
        cluster.run(1_000);
        return List.of(inm, others.get(0));
    }

    /** The INM of the four sleeps as they meet, so the two do not dissolve into them at once. */
    private void meetWithout(Running silent, Consumer<SimulatedHost> end) {
        cluster.nodes.subList(0, 4).stream().filter(n -> n.node.isManager()).forEach(n -> n.host.pause(6_000));
        cluster.net.heal();
        end.accept(silent.host);
    }

    private boolean areTwoRings() {
        return cluster.alive().stream().allMatch(n -> n.isMember() && n.node.ring().leader() != null)
            && cluster.alive().stream().map(n -> n.node.ring().foundation()).distinct().count() == 2
            && cluster.alive().stream().map(n -> n.node.ring().view().id()).distinct().count() == 2;
    }

    private List<SimulatedHost> hosts(int from, int to, Bidder... bidders) {
        List<SimulatedHost> hosts = new ArrayList<>(cluster.nodes.subList(from, to).stream().map(n -> n.host).toList());
        for (Bidder bidder : bidders) {
            hosts.add(bidder.host);
        }
        return hosts;
    }
}
