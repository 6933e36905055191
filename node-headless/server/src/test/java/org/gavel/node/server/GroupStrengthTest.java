package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.GroupMembers;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** An auction's group keeps its three copies whoever leaves, comes back, or cannot come (protocol.md sections 7 to 9). */
class GroupStrengthTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));

    /** A later start of it was watched for a while, as by each member of a ring without an INM; then its group was the only one to miss it. */
    @Test
    void shouldMissAFollowerWhoseLaterStartWasWatchedInBetween() {
        cluster.start(6).settle();
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        Running active = cluster.active(lamp);
        Running follower = cluster.followers(lamp).get(0);
        NodeRef older = follower.node.self();
        NodeRef later = new NodeRef(older.uid(), older.incarnation() + 1, older.address(), older.name(), older.process());
        active.host.execute(() -> active.node.context().detector().monitor(List.of(later, older), List.of()));
        cluster.run(2_500);
        follower.host.powerOff();

        cluster.await("it is replaced", () -> cluster.isWhole(lamp) && !cluster.copies(lamp).contains(follower), 20_000);
    }

    /** The follower is idle for the ring, and so becomes its INM, which no search for an idle node finds. */
    @Test
    void shouldNameAFollowerAgainWhosePlaceWentToOneThatNeverCame() {
        cluster.start(6).settle();
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        Running inm = cluster.inm();
        Running follower = cluster.followers(lamp).get(0);
        Running other = cluster.idle().get(0);
        List<NodeRef> named = cluster.auction(lamp).group().members().stream().map(m -> m.uid().equals(follower.uid()) ? other.node.self() : m).toList();
        other.host.powerOff();
        inm.host.execute(() -> inm.node.ring().group().propose(new DirectoryCommand.Members(lamp, named).toBytes(), 0));
        cluster.await("its place is given away", () -> !cluster.auction(lamp).group().contains(follower.uid()), 1_000);
        cluster.run(30); // The members learn that the entry is committed.
        inm.host.crash();
        cluster.await("it is the INM", () -> cluster.inm() == follower, 20_000);

        cluster.await("the ring names it again", () -> cluster.auction(lamp).group().contains(follower.uid()), 20_000);
    }

    @Test
    void shouldTakeAFollowerThatReturnsInTheSameStartAsANewcomer() {
        cluster.start(5).settle();
        Bidder mika = cluster.bidder("mika");
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.join(mika, lamp);
        Running follower = cluster.followers(lamp).get(0);
        long oldLog = cluster.group(follower, lamp).group().logId();
        follower.host.isolate(30_000);
        follower.host.execute(() -> follower.node.auctions().closeAll("a test says so"));
        assertThat(cluster.bid(mika, lamp, cluster.minimumCents(lamp)).accepted()).isTrue();
        cluster.run(30_000);
        cluster.settle();

        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 30_000);
        // Or it has become the INM meanwhile, and the INM of before has its place.
        assertThat(cluster.group(follower, lamp)).as("a log of its own, if any").matches(group -> group == null || group.group().logId() != oldLog);
        assertThat(cluster.bid(mika, lamp, cluster.minimumCents(lamp)).accepted()).isTrue();
    }

    /** A node whose assignment came late was asked before it came, and said that it has no copy; of that one who heard it must not remain convinced. */
    @Test
    void shouldCountOnACopyThatWasBegunAfterItsNodeSaidThatItHasNone() {
        cluster.start(5).settle();
        Bidder mika = cluster.bidder("mika");
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.join(mika, lamp);
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        assertThat(cluster.bid(mika, lamp, cluster.minimumCents(lamp)).accepted()).isTrue();
        Running active = cluster.active(lamp);
        List<Running> followers = cluster.followers(lamp);
        Running convinced = followers.get(0);
        Running late = followers.get(1);
        convinced.host.execute(() -> cluster.group(convinced, lamp).onNoReplica(late.node.self()));
        cluster.run(1);
        List.of(active, followers.get(2)).forEach(n -> n.host.crash());

        cluster.await("the two elect one of them", () -> cluster.active(lamp) != null, 30_000);
        assertThat(cluster.bid(mika, lamp, cluster.minimumCents(lamp)).accepted()).isTrue();
        assertThat(cluster.group(convinced, lamp).group().committedConfiguration().acceptors())
            .as("whose copies are taken for lost").noneMatch(a -> a.node().sameStart(late.node.self()) && cluster.group(convinced, lamp).group().replicas().isGone(a));
    }

    @Test
    void shouldElectAReturnedNewcomerThatTheOthersHadBuried() {
        cluster.start(5).settle();
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        Running returned = cluster.followers(lamp).stream().max((a, b) -> a.uid().compareTo(b.uid())).orElseThrow();
        returned.host.isolate(20_000);
        returned.host.execute(() -> returned.node.auctions().closeAll("a test says so"));
        cluster.run(20_000);
        cluster.await("it comes as a newcomer", () -> cluster.isWhole(lamp) && cluster.copies(lamp).contains(returned), 30_000);
        cluster.run(1_000); // all know that it is an acceptor, itself included
        cluster.active(lamp).host.crash();

        cluster.await("it leads", () -> cluster.active(lamp) == returned, 10_000);
    }

    /** Whoever is without a copy is forgotten by its group, but not by the links of those who heard it say so: the best candidate got no promise. */
    @Test
    void shouldElectAReturnedNewcomerAfterOthersHadNoCopyEither() {
        cluster.start(5).settle();
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        List<Running> followers = cluster.followers(lamp);
        Running returned = followers.stream().max((a, b) -> a.uid().compareTo(b.uid())).orElseThrow();
        List<Running> others = followers.stream().filter(f -> f != returned).toList();
        returned.host.execute(() -> returned.node.auctions().closeAll("a test says so"));
        others.forEach(f -> f.host.execute(() -> cluster.group(f, lamp).onNoReplica(returned.node.self())));
        cluster.await("the others go on without it", () -> others.stream().noneMatch(f -> cluster.group(f, lamp).isMember(returned.node.self().peer())), 20_000);
        others.forEach(f -> others.stream().filter(o -> o != f).forEach(o -> f.host.execute(() -> cluster.group(f, lamp).onNoReplica(o.node.self()))));
        cluster.await("it comes as a newcomer", () -> cluster.isWhole(lamp) && cluster.copies(lamp).contains(returned), 30_000);
        cluster.run(1_000);
        cluster.active(lamp).host.crash();

        cluster.await("it leads", () -> cluster.active(lamp) == returned, 10_000);
    }

    @Test
    void shouldKeepTheCopyOfAFollowerThatTheRingPutsOut() {
        cluster.start(5).settle();
        Bidder mika = cluster.bidder("mika");
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.join(mika, lamp);
        Running follower = cluster.followers(lamp).get(0);
        long log = cluster.group(follower, lamp).group().logId();
        follower.host.isolate(30_000);
        cluster.run(30_000);
        assertThat(cluster.inm().node.ring().isMember(follower.node.self().peer())).as("still counted by the ring").isFalse();
        cluster.settle();

        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 30_000);
        assertThat(cluster.group(follower, lamp).group().logId()).as("the very same log").isEqualTo(log);
        assertThat(cluster.bid(mika, lamp, cluster.minimumCents(lamp)).accepted()).isTrue();
    }

    /** One that was put out stood alone again and again, and comes back with its log: what it has promised to itself must not end every active to come. */
    @Test
    void shouldElectAboveEveryEpochThatItsMembersHavePromised() {
        cluster.start(6).settle();
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        Running active = cluster.active(lamp);
        Running ahead = cluster.followers(lamp).get(0);
        NodeRef follower = ahead.node.self();
        NodeRef leader = active.node.self();
        long logId = cluster.group(active, lamp).group().logId();
        ahead.host.execute(() -> cluster.group(ahead, lamp).group().onMessage(leader.peer(), leader, new Message.Prepare(50, logId, 0, 0, 0)));
        active.host.execute(() -> cluster.group(active, lamp).group().onMessage(follower.peer(), follower, new Message.Fenced(1, 50)));

        // The other two followers may first elect a leader of epoch 2, which that promise then ends.
        cluster.run(5_000);
        assertThat(cluster.group(cluster.active(lamp), lamp).group().epoch()).isGreaterThan(50);
    }

    @Test
    void shouldFenceAnIdleAuctioneerOnceAFollowerHasPromisedAHigherEpoch() {
        cluster.start(6).settle();
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        cluster.run(5_000);
        Running active = cluster.active(lamp);
        Running ahead = cluster.followers(lamp).get(0);
        NodeRef other = cluster.followers(lamp).get(1).node.self();
        long logId = cluster.group(active, lamp).group().logId();

        ahead.host.execute(() -> cluster.group(ahead, lamp).group().onMessage(other.peer(), other, new Message.Prepare(50, logId, 0, 0, 0)));

        cluster.await("the end of the first epoch", () -> !cluster.group(active, lamp).group().isServing(), 2_500);
    }

    /** A hanging disk takes seconds to notice. The former auctioneer, which has only just returned, may fail again by then. */
    @Test
    void shouldKeepTheNewAuctioneersVoteWhileAFollowerHasAcknowledgedNothing() {
        cluster.start(5).settle();
        var mika = cluster.bidder("mika");
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        cluster.bid(mika, lamp, cluster.minimumCents(lamp));
        Running former = cluster.active(lamp);
        List<Running> followers = cluster.followers(lamp);
        followers.stream().min(Comparator.comparing(one -> one.node.self().uid())).orElseThrow().host.stallDisk(600_000);
        boolean[] isCut = {true};
        cluster.net.cutWhen((from, to) -> isCut[0] && (from == former.host || to == former.host) && followers.stream().anyMatch(one -> one.host == from || one.host == to));
        former.host.pause(1_500);
        cluster.bid(mika, lamp, cluster.minimumCents(lamp));
        assertThat(followers).anyMatch(one -> cluster.group(one, lamp).isAuctioneer());
        isCut[0] = false;
        cluster.run(3_000);

        former.host.isolate(600_000);
        cluster.run(10_000);

        assertThat(cluster.bid(mika, lamp, cluster.minimumCents(lamp)).accepted()).isTrue();
    }

    /** As by taking over a log whose newest entry names it; the ring, without an INM, watches all its members all the time. */
    @Test
    void shouldNotCountOnAMemberThatWasFoundDeadBeforeItBecameOne() {
        cluster.start(6).settle();
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        Running active = cluster.active(lamp);
        Running follower = cluster.followers(lamp).get(0);
        List.of(cluster.inm(), cluster.idle().get(0), follower).forEach(n -> n.host.powerOff());
        cluster.await("found dead", () -> !cluster.group(active, lamp).livingMembers().contains(follower.node.self()), 20_000);
        cluster.run(5_000);
        active.host.execute(() -> cluster.group(active, lamp).roster().add(follower.node.self()));
        cluster.run(1);
        assertThat(cluster.group(active, lamp).members()).contains(follower.node.self());
        assertThat(cluster.group(active, lamp).livingMembers()).doesNotContain(follower.node.self());
    }

    /** Its predecessor thought it dead, wrote that down, and ended before anybody knew the entry committed. */
    @Test
    void shouldCountAnActiveAmongItsMembersThatInheritedAConfigurationWithoutIt() {
        cluster.start(6).settle();
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        Running former = cluster.active(lamp);
        Running heir = cluster.followers(lamp).stream().max((a, b) -> a.uid().compareTo(b.uid())).orElseThrow();
        ReplicatedGroup log = cluster.group(former, lamp).group();
        long before = log.latestConfiguration().index();
        String withoutIt = GroupMembers.payload(cluster.group(former, lamp).members().stream().filter(m -> !m.sameStart(heir.node.self())).toList());
        former.host.execute(() -> log.reconfigure(log.committedConfiguration().acceptors(), withoutIt));
        while (cluster.group(heir, lamp).group().latestConfiguration().index() == before) {
            cluster.net.step();
        }
        former.host.crash();

        cluster.await("it leads", () -> cluster.active(lamp) == heir, 20_000);
        assertThat(cluster.group(heir, lamp).members()).contains(heir.node.self());
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 20_000);
    }

    /** It was assigned again before it could say that it had no copy; so too few copies may be left, and nobody else would ever tell. */
    @Test
    void shouldTakeACopyForLostWhoseNodeSpeaksWithAnother() {
        cluster.start(6).settle();
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        AuctionGroup group = cluster.group(cluster.followers(lamp).get(0), lamp);
        NodeRef other = cluster.followers(lamp).get(1).node.self();
        Acceptor counted = group.group().committedConfiguration().acceptors().stream().filter(a -> a.node().sameStart(other)).findFirst().orElseThrow();
        Consumer<Long> speak = logId -> group.onMessage(other.peer(), other, new Message.Held(1, 0, logId));

        speak.accept(counted.logId() + 1);
        assertThat(group.group().replicas().isGone(counted)).isTrue();
        speak.accept(counted.logId());
        assertThat(group.group().replicas().isGone(counted)).as("what came late was of before").isFalse();
    }

    @Test
    void shouldSendAgainAtOnceWhatAClosedLinkLost() {
        cluster.start(6).settle();
        Bidder mika = cluster.bidder("mika");
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.join(mika, lamp);
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        Running active = cluster.active(lamp);
        Running follower = cluster.followers(lamp).get(0);
        cluster.net.cut(active.host, follower.host);
        assertThat(cluster.bid(mika, lamp, cluster.minimumCents(lamp)).accepted()).isTrue();
        cluster.run(200); // the word of its commit is lost as well
        cluster.net.mend(active.host, follower.host);
        assertThat(cluster.copies(lamp)).as("one has not got the bid").doesNotContain(follower);
        active.host.execute(() -> active.node.linkLayer().close(follower.node.self()));

        cluster.await("the bid at the third copy, before any stall timer", () -> cluster.copies(lamp).contains(follower), 300);
    }

    @Test
    void shouldTakeInANewcomerAfterAllThatHeardNoActiveForTenSeconds() {
        cluster.onOneMachine().start(6).settle();
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        Running active = cluster.active(lamp);
        Running newcomer = cluster.idle().get(0);
        cluster.net.cut(active.host, newcomer.host);
        cluster.net.cut(newcomer.host, active.host);
        cluster.followers(lamp).get(0).host.crash();
        cluster.await("it is assigned", () -> cluster.group(newcomer, lamp) != null, 10_000);
        cluster.await("it gives up", () -> cluster.group(newcomer, lamp) == null, 11_000);
        cluster.net.heal();

        cluster.await("a copy at the newcomer", () -> cluster.isWhole(lamp) && cluster.copies(lamp).contains(newcomer), 20_000);
    }

    /** Its link was closed, as for one that left the ring's view and came back: the log's leader forgets a learner then. */
    @Test
    void shouldTakeInANewcomerAgainWhoseLinkWasClosedOnItsWay() {
        cluster.start(7).settle();
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        Running active = cluster.active(lamp);
        List<Running> idle = cluster.idle();
        cluster.followers(lamp).get(0).host.crash();
        cluster.await("one is on its way", () -> idle.stream().anyMatch(n -> cluster.group(n, lamp) != null && cluster.group(n, lamp).auctioneer() != null), 20_000);
        idle.forEach(n -> active.host.execute(() -> active.node.auctions().onPeerGone(n.node.self().peer())));

        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 20_000);
    }

    @Test
    void shouldAskAnotherNodeWhenOneRefusesToJoin() {
        cluster.onOneMachine().start(7).settle();
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        Running inm = cluster.inm();
        NodeRef next = inm.node.ring().state().duties().availableNodes().get(0);
        Running busy = cluster.idle().stream().filter(n -> n.uid().equals(next.uid())).findFirst().orElseThrow();
        DirectoryEntry auction = inm.node.ring().state().directory().auction(lamp).orElseThrow();
        busy.host.execute(() -> busy.node.auctions().onAssign(inm.node.self(), 99, new AuctionMessage.Assign(inm.node.ring().view().id(), inm.node.ring().group().epoch(),
            "vase-98", auction.group().members(), List.of(), auction.assignment().item().toJson().toString(), 60_000, new Uid(1), "sela")));
        cluster.followers(lamp).get(0).host.crash();

        cluster.await("three whole copies, by the node that does come", () -> cluster.isWhole(lamp), 6_000);
        assertThat(cluster.copies(lamp)).doesNotContain(busy);
        assertThat(inm.node.ring().state().duties().auctionOf(busy.uid())).as("and the ring counts it idle").isEmpty();
    }

    /** There are no more idle nodes than that: a second change that undid the first would have none left to name. */
    @Test
    void shouldReserveANodeForEachOfTwoFollowersLostInOneMoment() {
        cluster.start(7).settle();
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        Running active = cluster.active(lamp);
        List<Running> lost = cluster.followers(lamp).subList(0, 2);
        lost.forEach(f -> active.host.execute(() -> active.node.context().detector().declare(f.node.self(), Health.PRESUMED_DEAD, FailureCause.UNACKNOWLEDGED)));

        cluster.await("two others, before any heartbeat", () -> named(lamp).size() == 4 && lost.stream().noneMatch(f -> named(lamp).contains(f.uid())), 500);
    }

    /** No node is idle, so that the INM asks a lost one to come anew: not the one whose verdict was taken back. */
    @Test
    void shouldTakeInAnewWhoLostItsCopyThoughAnotherHadSeemedLost() {
        cluster.start(5).settle();
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        Running active = cluster.active(lamp);
        List<NodeRef> named = cluster.inm().node.ring().state().directory().auction(lamp).orElseThrow().group().members();
        List<Running> followers = cluster.followers(lamp).stream().sorted(Comparator.comparing(f -> named.indexOf(f.node.self()))).toList();
        active.host.execute(() -> active.node.context().detector().declare(followers.get(0).node.self(), Health.PRESUMED_DEAD, FailureCause.UNACKNOWLEDGED));
        active.host.execute(() -> active.node.context().detector().answered(followers.get(0).node.self().peer()));
        Running reset = followers.get(1);
        reset.host.execute(() -> reset.node.auctions().closeAll("a test says so"));
        cluster.run(1);

        cluster.await("three whole copies", () -> cluster.group(reset, lamp) != null && cluster.isWhole(lamp), 30_000);
    }

    /** Its answer came while the view did without it: then the INM knows of its sender no more than uid, start and address, and later actives took it for another. */
    @Test
    void shouldCountANewcomerAsTheRingNamesIt() {
        cluster.start(6).settle();
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        Running inm = cluster.inm();
        List<Running> idle = cluster.idle();
        cluster.followers(lamp).get(0).host.crash();
        cluster.await("one is assigned", () -> idle.stream().anyMatch(n -> cluster.group(n, lamp) != null), 10_000);
        Running newcomer = idle.stream().filter(n -> cluster.group(n, lamp) != null).findFirst().orElseThrow();
        cluster.net.cut(newcomer.host, inm.host); // its own answer is lost as well
        NodeRef self = newcomer.node.self();
        NodeRef sender = new NodeRef(self.uid(), self.incarnation(), self.address(), "", ProcessIdentity.UNKNOWN);
        long logId = cluster.group(newcomer, lamp).logId();
        inm.host.execute(() -> inm.node.auctionManager().onAssignReply(sender, new AuctionMessage.AssignReply(lamp, true, "", logId)));
        cluster.await("it counts", () -> cluster.isWhole(lamp), 5_000);

        assertThat(cluster.group(cluster.active(lamp), lamp).group().committedConfiguration().acceptors()).extracting(Acceptor::node).contains(self);
    }

    @Test
    void shouldNameANodeThoughTheRingForgotThatItWasAskedBefore() {
        cluster.start(7).settle();
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        Running inm = cluster.inm();
        NodeRef active = cluster.active(lamp).node.self();
        Running lost = cluster.followers(lamp).get(0);
        List<Uid> counted = named(lamp).stream().filter(uid -> !uid.equals(lost.uid())).toList();
        lost.host.crash();
        inm.host.execute(() -> {
            ReplicatedGroup log = inm.node.ring().group();
            // While a view is on its way commands wait behind it; they go with the epoch.
            log.reconfigure(log.committedConfiguration().acceptors(), log.committedConfiguration().payload());
            inm.node.auctionManager().onNeedMember(active, new AuctionMessage.NeedMember(lamp, 1, counted, List.of(lost.uid())));
            log.takeOver(log.highestEpoch() + 1);
        });

        cluster.await("another copy", () -> cluster.isWhole(lamp), 20_000);
    }

    private List<Uid> named(String auctionId) {
        return cluster.inm().node.ring().state().directory().auction(auctionId).orElseThrow().group().members().stream().map(NodeRef::uid).toList();
    }
}
