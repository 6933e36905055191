package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.auction.AuctioneerElection;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.Assignment;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/**
 * Members that their group has gone on without while they stayed in the ring's view: nobody tells them in passing, so they have to find out (protocol.md section
 * 8: 'over'). A wrong verdict within the auction alone stands for the link that failed between just two of them.
 */
class LeftBehindTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));

    @Test
    void shouldSetAFollowerFreeThatWasReplaced() {
        String lamp = wholeAuction(6);
        Running active = cluster.active(lamp);
        Running follower = cluster.followers(lamp).get(0);
        Running replacement = cluster.idle().get(0);
        isThoughtDead(follower, List.of(active));
        cluster.await("it is replaced", () -> cluster.copies(lamp).contains(replacement) && !cluster.copies(lamp).contains(follower), 20_000);

        List<String> left = new ArrayList<>();
        cluster.net.traces(event -> {
            if (event.kind().equals("left")) {
                left.add(event.sentence());
            }
        });
        cluster.await("it is idle", () -> cluster.group(follower, lamp) == null, 20_000);
        assertThat(left).containsExactly("is idle again: " + lamp + " continues without this node");
        assertThat(cluster.isWhole(lamp)).isTrue();
        assertThat(cluster.inm().node.ring().state().duties().auctionOf(follower.uid())).isEmpty();
    }

    /** Heard again before its active's next heartbeat, as when a partition ends: a group forgets the living, too, whom nobody counts. */
    @Test
    void shouldSetAFollowerFreeThatIsBackAsSoonAsItWasReplaced() {
        String lamp = wholeAuction(6);
        Running active = cluster.active(lamp);
        Running follower = cluster.followers(lamp).get(0);
        Running replacement = cluster.idle().get(0);
        isThoughtDead(follower, List.of(active));
        cluster.await("it is replaced", () -> cluster.copies(lamp).contains(replacement) && !cluster.copies(lamp).contains(follower), 20_000);
        active.host.execute(() -> active.node.auctions().onAlive(follower.node.self()));

        cluster.await("it is idle", () -> cluster.group(follower, lamp) == null, 20_000);
        assertThat(cluster.isWhole(lamp)).isTrue();
    }

    @Test
    void shouldSetAnActiveFreeWhoseFollowersWentOnWithoutIt() {
        String lamp = wholeAuction(7);
        Running old = cluster.active(lamp);
        isThoughtDead(old, cluster.followers(lamp));
        cluster.await("another leads", () -> cluster.alive().stream()
            .anyMatch(n -> n != old && cluster.group(n, lamp) != null && cluster.group(n, lamp).isAuctioneer()), 10_000);

        cluster.await("the old one is idle, or has joined anew", () -> cluster.group(old, lamp) == null || !cluster.group(old, lamp).isAuctioneer(), 10_000);
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 30_000);
        assertThat(cluster.alive().stream().filter(n -> cluster.group(n, lamp) != null)).as("nobody is left behind").hasSize(4);
    }

    @Test
    void shouldBringAFollowerUpToDateThatWasOnlyThoughtDead() {
        String lamp = wholeAuction(5);
        Running active = cluster.active(lamp);
        Running follower = cluster.followers(lamp).get(0);
        isThoughtDead(follower, List.of(active));
        cluster.await("the active stands in for it", () -> cluster.copies(lamp).contains(active), 20_000);
        active.host.execute(() -> active.node.auctions().onAlive(follower.node.self()));

        cluster.await("the three followers hold it all", () -> cluster.isWhole(lamp) && cluster.copies(lamp).equals(cluster.followers(lamp)), 20_000);
    }

    @Test
    void shouldSetAnAcceptorFreeThatReturnsWhenTheRingHasGivenItsPlaceAway() {
        String lamp = wholeAuction(6);
        Running active = cluster.active(lamp);
        Running follower = cluster.followers(lamp).get(0);
        Running replacement = cluster.idle().get(0);
        cluster.net.cut(active.host, replacement.host);
        isThoughtDead(follower, List.of(active));
        cluster.await("its place is given away", () -> active.node.ring().state().duties().auctionOf(follower.uid()).isEmpty(), 5_000);
        active.host.execute(() -> active.node.auctions().onAlive(follower.node.self()));
        cluster.net.mend(active.host, replacement.host);

        cluster.await("it is idle", () -> cluster.group(follower, lamp) == null, 20_000);
        cluster.await("three whole copies", () -> cluster.isWhole(lamp) && cluster.copies(lamp).contains(replacement), 20_000);
        assertThat(cluster.alive().stream().filter(n -> cluster.group(n, lamp) != null)).as("one active and three followers").hasSize(4);
    }

    /** It has never heard its active, and the ring has given its place away: the group may count its copy all the same, and need it as soon as another one is lost. */
    @Test
    void shouldKeepAFirstMembersCopyUntilItHearsThatNobodyNeedsIt() {
        cluster.start(7).settle();
        Running first = cluster.idle().get(0);
        cluster.net.partition(List.of(first.host), cluster.idle().stream().filter(n -> n != first).map(n -> n.host).toList());
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("its place is given away", () -> cluster.state().duties().auctionOf(first.uid()).isEmpty() && cluster.group(first, lamp) != null, 20_000);
        cluster.run(20_000);
        assertThat(cluster.group(first, lamp)).isNotNull();
        cluster.net.heal();
        cluster.await("it is idle", () -> cluster.group(first, lamp) == null, 20_000);
    }

    /** Its active misses nobody: it was newly elected, say, and the ring's word on who serves is of before. */
    @Test
    void shouldSetAFormerNewcomerFreeWhosePlaceTheRingHasGivenAway() {
        String lamp = wholeAuction(7);
        cluster.followers(lamp).get(0).host.crash();
        List<Running> before = cluster.idle();
        cluster.await("a newcomer's copy", () -> cluster.isWhole(lamp) && before.stream().anyMatch(cluster.copies(lamp)::contains), 10_000);
        Running newcomer = before.stream().filter(cluster.copies(lamp)::contains).findFirst().orElseThrow();
        Running replacement = cluster.idle().get(0);
        giveAway(lamp, newcomer, replacement);

        cluster.await("it is idle", () -> cluster.group(newcomer, lamp) == null, 20_000);
        cluster.await("three whole copies", () -> cluster.isWhole(lamp) && cluster.copies(lamp).contains(replacement), 20_000);
    }

    /** Seen as an auction that lost its majority of copies for ever: the entry was committed, and this very node not yet told. */
    @Test
    void shouldKeepTheCopyThatAnEntryOfItsLogCountsThoughTheRingNamesItNoMore() {
        String lamp = wholeAuction(7);
        List<Running> idle = cluster.idle();
        cluster.followers(lamp).get(0).host.crash();
        cluster.await("a newcomer holds the entry that counts it", () -> idle.stream().anyMatch(n -> isCountedByALaterEntry(n, lamp)), 20_000);
        Running newcomer = idle.stream().filter(n -> isCountedByALaterEntry(n, lamp)).findFirst().orElseThrow();
        cluster.net.cut(cluster.active(lamp).host, newcomer.host);
        giveAway(lamp, newcomer, idle.stream().filter(n -> n != newcomer).findFirst().orElseThrow());
        cluster.await("the ring names another", () -> newcomer.node.ring().state().duties().auctionOf(newcomer.uid()).isEmpty(), 1_000);
        cluster.run(100);

        assertThat(isCountedByALaterEntry(newcomer, lamp)).isTrue();
        cluster.net.heal();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 30_000);
    }

    /** A former active that slept while another was elected answers what has waited for it: it knows neither that one nor the entry, and says 'over' in good faith. */
    @Test
    void shouldNotGiveTheCopyUpAtTheWordOfAFormerActive() {
        String lamp = wholeAuction(8);
        List<Running> idle = cluster.idle();
        List<Running> members = cluster.followers(lamp);
        Running former = members.get(0);
        ViewId before = AuctioneerElection.view(numberOf(lamp), cluster.group(former, lamp).group().committedConfiguration());
        members.get(1).host.crash();
        cluster.await("a newcomer holds the entry that counts it", () -> idle.stream().anyMatch(n -> isCountedByALaterEntry(n, lamp)), 20_000);
        Running newcomer = idle.stream().filter(n -> isCountedByALaterEntry(n, lamp)).findFirst().orElseThrow();
        cluster.net.cut(cluster.active(lamp).host, newcomer.host);
        giveAway(lamp, newcomer, idle.stream().filter(n -> n != newcomer).findFirst().orElseThrow());
        cluster.await("the ring names another", () -> newcomer.node.ring().state().duties().auctionOf(newcomer.uid()).isEmpty(), 1_000);
        former.host.execute(() -> former.node.linkLayer().sendUnreliable(newcomer.node.self(), numberOf(lamp), new Message.Over(before, "a former active says so")));
        cluster.run(100);

        assertThat(isCountedByALaterEntry(newcomer, lamp)).isTrue();
        cluster.net.heal();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 30_000);
    }

    private boolean isCountedByALaterEntry(Running node, String lamp) {
        AuctionGroup group = cluster.group(node, lamp);
        Configuration committed = group == null ? null : group.group().committedConfiguration();
        return committed != null && !committed.contains(node.uid(), group.logId()) && group.group().latestConfiguration().contains(node.uid(), group.logId());
    }

    /** An assignment comes late, when another has the place: whoever takes it reads the very configuration that leaves it out. */
    @Test
    void shouldSetANewcomerFreeThatTheRingNeverNamed() {
        String lamp = wholeAuction(6);
        Running active = cluster.active(lamp);
        Running newcomer = cluster.idle().get(0);
        newcomer.host.execute(() -> newcomer.node.auctions().onAssign(cluster.inm().node.self(), numberOf(lamp), lateAssignment(lamp)));
        cluster.await("it is assigned", () -> cluster.group(newcomer, lamp) != null, 100);
        long logId = cluster.group(newcomer, lamp).logId();
        active.host.execute(() -> cluster.group(active, lamp).group().addLearner(newcomer.node.self(), logId));
        cluster.await("it has read all", () -> cluster.group(newcomer, lamp) == null
            || cluster.group(newcomer, lamp).group().committedIndex() == cluster.group(active, lamp).group().committedIndex(), 5_000);
        active.host.execute(() -> cluster.group(active, lamp).group().removeLearner(newcomer.uid()));

        cluster.await("it is idle", () -> cluster.group(newcomer, lamp) == null, 20_000);
        oneAndThreeServeAsTheRingNamesThem(lamp);
    }

    /** As above, and it hears of an active, but gets no entry: it waits for no active, and knows of no configuration. */
    @Test
    void shouldSetANewcomerFreeThatTheRingNeverNamedAndThatGotNoCopy() {
        String lamp = wholeAuction(6);
        NodeRef active = cluster.active(lamp).node.self();
        Running newcomer = cluster.idle().get(0);
        newcomer.host.execute(() -> {
            newcomer.node.auctions().onAssign(cluster.inm().node.self(), numberOf(lamp), lateAssignment(lamp));
            cluster.group(newcomer, lamp).group().onMessage(active.peer(), active, new Message.Append(1, 40, 4711, 0, 0, new byte[0]));
        });
        cluster.await("it is assigned", () -> cluster.group(newcomer, lamp) != null && cluster.group(newcomer, lamp).auctioneer() != null, 100);

        cluster.await("it is idle", () -> cluster.group(newcomer, lamp) == null, 20_000);
    }

    private long numberOf(String lamp) {
        return cluster.inm().node.ring().state().directory().auction(lamp).orElseThrow().assignment().group();
    }

    private AuctionMessage.Assign lateAssignment(String lamp) {
        RingGroup<RingState> ring = cluster.inm().node.ring();
        DirectoryEntry entry = ring.state().directory().auction(lamp).orElseThrow();
        Assignment given = entry.assignment();
        return new AuctionMessage.Assign(ring.view().id(), ring.group().epoch(), lamp, entry.group().members(), List.of(), given.item().toJson().toString(),
            given.durationMs(), given.seller(), given.sellerName());
    }

    /** Its active misses nobody, and the one that was to take the place has ended before it came. */
    @Test
    void shouldNameAMemberAgainWhoseSuccessorEnded() {
        String lamp = wholeAuction(6);
        Running active = cluster.active(lamp);
        Running follower = cluster.followers(lamp).get(0);
        Running successor = cluster.idle().get(0);
        cluster.net.cut(active.host, successor.host);
        cluster.net.cut(successor.host, active.host);
        giveAway(lamp, follower, successor);
        successor.host.crash();

        cluster.await("the ring names all that serve", () -> cluster.isWhole(lamp) && cluster.alive().stream().filter(n -> cluster.group(n, lamp) != null)
            .allMatch(n -> cluster.inm().node.ring().state().duties().auctionOf(n.uid()).isPresent()), 30_000);
    }

    @Test
    void shouldNameAnActiveAgainWhosePlaceTheRingHasGivenAway() {
        String lamp = wholeAuction(7);
        giveAway(lamp, cluster.active(lamp), cluster.idle().get(0));

        oneAndThreeServeAsTheRingNamesThem(lamp);
    }

    /** Who has just become INM has heard no report yet: it goes by the ring's log. */
    @Test
    void shouldNameAnActiveAgainWhosePlaceAnInmBeforeHasGivenAway() {
        String lamp = wholeAuction(8);
        giveAway(lamp, cluster.active(lamp), cluster.idle().get(0));
        cluster.inm().host.crash();
        cluster.await("another INM", () -> cluster.inm() != null, 20_000);

        oneAndThreeServeAsTheRingNamesThem(lamp);
    }

    /** The ring names neither these members nor their active any more: nobody but that one can tell them that it has left. */
    @Test
    void shouldElectAnewWhereTheirActiveHasLeftAndTheOneThatTheRingNamesHasEnded() {
        String lamp = wholeAuction(8);
        Running inm = cluster.inm();
        Running left = cluster.active(lamp);
        Running ended = cluster.idle().get(0);
        long epoch = cluster.group(left, lamp).group().epoch() + 1;
        NodeRef before = left.node.self();
        cluster.followers(lamp).forEach(f -> f.host.execute(
            () -> cluster.group(f, lamp).group().onMessage(before.peer(), before, new Message.Fenced(1, epoch)))); // they have heard of that epoch
        inm.host.execute(() -> inm.node.ring().group().propose(new DirectoryCommand.Activated(lamp, epoch, ended.uid(), List.of(ended.uid())).toBytes(), 0));
        cluster.await("the ring names another alone", () -> membersNamed(lamp).equals(List.of(ended.node.self())), 1_000);
        ended.host.powerOff();
        cluster.await("their active gives way", () -> !cluster.group(left, lamp).isAuctioneer(), 5_000);

        cluster.await("an active", () -> cluster.active(lamp) != null, 20_000);
        oneAndThreeServeAsTheRingNamesThem(lamp);
    }

    private void oneAndThreeServeAsTheRingNamesThem(String lamp) {
        cluster.await("the ring names all that serve", () -> cluster.isWhole(lamp) && cluster.alive().stream().filter(n -> cluster.group(n, lamp) != null)
            .allMatch(n -> cluster.inm() != null && cluster.state().duties().auctionOf(n.uid()).isPresent()), 30_000);
        assertThat(cluster.alive().stream().filter(n -> cluster.group(n, lamp) != null)).as("one active and three followers").hasSize(4);
    }

    private void giveAway(String lamp, Running member, Running successor) {
        Running inm = cluster.inm();
        List<NodeRef> others = new ArrayList<>(inm.node.ring().state().directory().auction(lamp).orElseThrow().group().members());
        others.replaceAll(n -> n.sameStart(member.node.self()) ? successor.node.self() : n);
        inm.host.execute(() -> inm.node.ring().group().propose(new DirectoryCommand.Members(lamp, others).toBytes(), 0));
        cluster.await("its place is given away", () -> inm.node.ring().state().duties().auctionOf(member.uid()).isEmpty(), 5_000);
    }

    /** A verdict that was taken back late: its active counts it again, and the ring had been asked to do without it. */
    @Test
    void shouldNameAMemberAgainThatItsActiveNeverStoppedToCount() {
        String lamp = wholeAuction(6);
        Running follower = cluster.followers(lamp).get(0);
        theRingNames(lamp, membersNamed(lamp).stream().filter(n -> !n.sameStart(follower.node.self())).toList());

        cluster.await("the ring names all four", () -> membersNamed(lamp).size() == 4, 20_000);
        assertThat(cluster.inm().node.ring().state().duties().auctionOf(follower.uid())).isPresent();
        assertThat(cluster.isWhole(lamp)).isTrue();
    }

    /** For the ring it was idle, so it became the INM when that ended. */
    @Test
    void shouldNameAMemberAgainThatHasBecomeTheInm() {
        String lamp = wholeAuction(6);
        Running follower = cluster.followers(lamp).stream().max(Comparator.comparing(Running::uid)).orElseThrow();
        Running idle = cluster.idle().get(0);
        theRingNames(lamp, membersNamed(lamp).stream().filter(n -> !n.sameStart(follower.node.self())).toList());
        cluster.run(50); // the others hear of it
        cluster.inm().host.crash();
        idle.host.crash();
        cluster.await("it is the INM", () -> cluster.inm() == follower, 20_000);
        cluster.startNode(0x7000);

        oneAndThreeServeAsTheRingNamesThem(lamp);
        cluster.await("an idle node is the INM", () -> cluster.inm() != null && cluster.group(cluster.inm(), lamp) == null, 30_000);
    }

    @Test
    void shouldBringThoseToWhomTheRingGaveThePlacesThoughTheyHadGivenUpWaiting() {
        String lamp = wholeAuction(8);
        List<Running> followers = cluster.followers(lamp).subList(0, 2);
        List<NodeRef> named = new ArrayList<>(membersNamed(lamp));
        named.removeIf(n -> followers.stream().anyMatch(f -> n.sameStart(f.node.self())));
        List<Running> others = cluster.idle().subList(0, 2);
        others.forEach(n -> named.add(n.node.self()));
        cluster.net.partition(List.of(cluster.active(lamp).host), others.stream().map(n -> n.host).toList());
        theRingNames(lamp, named);
        cluster.run(15_000); // longer than they wait for an active
        cluster.net.heal();

        cluster.await("they are there", () -> others.stream().allMatch(n -> cluster.group(n, lamp) != null), 20_000);
        cluster.await("the two are idle", () -> followers.stream().allMatch(n -> cluster.group(n, lamp) == null), 20_000);
        cluster.await("it is whole", () -> cluster.isWhole(lamp), 5_000);
    }

    /** In its new epoch the active knows of no newcomers, and misses nobody. It reports all whom it counts: the replaced ones must not be named again. */
    @Test
    void shouldBringThoseToWhomTheRingGaveThePlacesThoughTheActiveForgotThem() {
        String lamp = wholeAuction(8);
        Running active = cluster.active(lamp);
        List<Running> followers = cluster.followers(lamp).subList(0, 2);
        List<Running> others = cluster.idle().subList(0, 2);
        cluster.net.partition(List.of(active.host), others.stream().map(n -> n.host).toList());
        theRingNames(lamp, membersNamed(lamp).stream().map(n -> followers.get(0).node.self().sameStart(n) ? others.get(0).node.self()
            : followers.get(1).node.self().sameStart(n) ? others.get(1).node.self() : n).toList());
        cluster.run(15_000);
        takesOverAgain(active, lamp);
        cluster.net.heal();

        cluster.await("the two are idle", () -> followers.stream().allMatch(n -> cluster.group(n, lamp) == null), 20_000);
        oneAndThreeServeAsTheRingNamesThem(lamp);
    }

    @Test
    void shouldNameAnActiveAgainThatTakesOverOnceItsPlaceIsGivenAway() {
        String lamp = wholeAuction(7);
        Running active = cluster.active(lamp);
        giveAway(lamp, active, cluster.idle().get(0));
        takesOverAgain(active, lamp);
        cluster.run(10_000);

        oneAndThreeServeAsTheRingNamesThem(lamp);
    }

    private void takesOverAgain(Running active, String lamp) {
        ReplicatedGroup log = cluster.group(active, lamp).group();
        long epoch = log.highestEpoch() + 1;
        active.host.execute(() -> log.takeOver(epoch));
        cluster.await("it serves in a new epoch", () -> log.epoch() == epoch && log.isServing(), 1_000);
    }

    private List<NodeRef> membersNamed(String auctionId) {
        return cluster.inm().node.ring().state().directory().auction(auctionId).orElseThrow().group().members();
    }

    private void theRingNames(String auctionId, List<NodeRef> members) {
        Running inm = cluster.inm();
        inm.host.execute(() -> inm.node.ring().group().propose(new DirectoryCommand.Members(auctionId, members).toBytes(), 0));
        cluster.await("the ring names them", () -> membersNamed(auctionId).equals(members), 5_000);
    }

    private String wholeAuction(int nodes) {
        cluster.start(nodes).settle();
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.await("three whole copies", () -> cluster.isWhole(lamp), 10_000);
        return lamp;
    }

    private static void isThoughtDead(Running node, List<Running> by) {
        by.forEach(n -> n.host.execute(() -> n.node.context().detector().declare(node.node.self(), Health.PRESUMED_DEAD, FailureCause.UNACKNOWLEDGED)));
    }
}
