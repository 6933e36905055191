package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.messages.AuctioneerState;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/**
 * What cannot be undone is not decided by what was true a moment ago: by words that come late, by what one node believes of another, or by an INM's last report.
 * Each test attacks one such decision.
 */
class StaleWordsTest {
    private static final String LAMP = "lamp-1";

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1)).onOneMachine();
    private final Bidder mika = cluster.bidder("mika");
    /** Each of its nodes runs on a machine of its own. */
    private final SimulatedCluster machines = new SimulatedCluster(TestSeed.or(1)).lasting();

    // ---------------------------------------------------------------- 'this node has no copy'

    /** The active would send it nothing more, and with one of three copies gone each change of acceptors needs it. */
    @Test
    void shouldGoOnWithACopyWhoseNodeSeemedToHaveNone() {
        goesOnThoughACopySeemsMissing(another -> another.host.crash());
    }

    /** As above; the other one lost its power seconds ago, which nobody has found out yet. */
    @Test
    void shouldGoOnWithACopyWhoseNodeSeemedToHaveNoneWhileAnotherIsSilent() {
        goesOnThoughACopySeemsMissing(another -> {
            another.host.powerOff();
            cluster.run(2_000);
        });
    }

    private void goesOnThoughACopySeemsMissing(Consumer<Running> end) {
        cluster.sellLamp(9, 600_000, mika);
        Running active = cluster.active(LAMP);
        List<Running> followers = cluster.followers(LAMP);
        end.accept(followers.get(1));
        sayNoCopyLate(followers.get(0), active);
        cluster.run(30_000);

        assertThat(answerWithin(mika, 20_000)).isTrue();
    }

    /** It comes with all else that its node says, in that order, and not by the way: before the copy that the node is given next, or never. */
    @Test
    void shouldHearOfAMissingCopyInOrder() {
        cluster.sellLamp(7, 600_000, mika);
        Running asks = cluster.followers(LAMP).get(0);
        Running asked = cluster.followers(LAMP).get(1);
        long number = cluster.auction(LAMP).assignment().group();
        asked.host.execute(() -> asked.node.auctions().closeAll("a test says so"));
        cluster.alive().stream().filter(n -> n != asked).forEach(n -> cluster.net.cut(asked.host, n.host));
        asks.host.execute(() -> asks.node.linkLayer().sendUnreliable(asked.node.self(), number, new Message.Heartbeat(new ViewId(number, 1, 0), 1, 0, 0, 0, List.of(), false)));
        cluster.run(100);
        assertThat(cluster.group(asks, LAMP).livingMembers()).contains(asked.node.self());
        cluster.net.mend(asked.host, asks.host);

        cluster.await("repaired like any message of a link", () -> !cluster.group(asks, LAMP).livingMembers().contains(asked.node.self()), 1_000);
    }

    /** 'I have no copy of that ring' may come late, from members that have one again: what they say since then counts. */
    @Test
    void shouldNotPauseTheRingForCopiesThatSpeak() {
        cluster.start(5).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 20_000);
        cluster.run(60_000);
        Running inm = cluster.inm();
        List<Running> others = cluster.alive().stream().filter(n -> n != inm).toList();
        others.subList(0, 2).forEach(n -> n.host.execute(() -> n.node.linkLayer().sendUnreliable(inm.node.self(), inm.node.ring().foundation(),
            new Message.Over(ViewId.NONE, "this node has no copy of that ring"))));
        cluster.run(1_000);
        others.get(3).host.crash();
        cluster.run(20_000);

        assertThat(cluster.inm()).isSameAs(inm);
        assertThat(inm.node.ring().isPaused()).isFalse();
    }

    // ---------------------------------------------------------------- 'the view goes on without you'

    /** Of the new view's majority the INM alone held the log, and the one that it turned away held the only other copy. */
    @Test
    void shouldNotTurnAMemberAwayWhoseCopyIsStillNeeded() {
        cluster.sellLamp(4, 600_000, mika);
        Running inm = cluster.inm();
        Running putOut = cluster.active(LAMP);
        cluster.followers(LAMP).get(0).host.crash();
        cluster.settle();
        cluster.run(3_000);
        Running other = cluster.alive().stream().filter(n -> n != inm && n != putOut).findFirst().orElseThrow();
        List<SimulatedHost> rest = Stream.of(inm, other).map(n -> n.host).toList();
        cluster.net.partition(List.of(putOut.host), rest);
        cluster.await("the INM takes it for dead", () -> inm.node.ring().isDead(putOut.uid()), 20_000);
        cluster.await("a view without it is proposed", () -> !inm.node.ring().group().latestConfiguration().contains(putOut.uid()), 1_000);
        cluster.net.partition(List.of(inm.host), List.of(other.host));
        cluster.run(1);
        assertThat(other.node.ring().group().latestConfiguration().contains(putOut.uid())).as("the view has not reached the other").isTrue();
        rest.forEach(host -> cluster.net.mend(host, putOut.host));
        rest.forEach(host -> cluster.net.mend(putOut.host, host));
        cluster.net.runUntil(() -> !putOut.isMember(), 4_500); // the worst moment: it has just given its copy up
        inm.host.crash();
        cluster.net.heal();

        cluster.await("an INM, as two of three live", () -> cluster.inm() != null, 60_000);
    }

    /** It hears nobody, and all hear it: they commit what puts them out as soon as they are heard again, and its end would be the ring's. */
    @Test
    void shouldNotLeaveTheRingToAnInmThatHeardNobodyForAWhile() {
        machines.start(5).settle();
        Running inm = machines.inm();
        List<Running> others = machines.alive().stream().filter(n -> n != inm).toList();
        others.forEach(n -> machines.net.cut(n.host, inm.host));
        machines.await("it takes all for dead", () -> others.stream().allMatch(n -> inm.node.ring().isDead(n.uid())), 20_000);
        machines.run(200);
        machines.net.heal();
        machines.net.runUntil(() -> inm.node.ring() == null || inm.node.ring().view().size() == 1, 2_000); // the worst moment
        inm.host.crash();

        machines.settle();
    }

    // ---------------------------------------------------------------- an operator's 'release'

    /** Its active's last report was of before it opened. */
    @Test
    void shouldNotReleaseWhatHasJustBeenOpened() {
        cluster.sellLamp(7, 600_000, mika);
        assertThat(cluster.bid(mika, LAMP, 50_000).accepted()).isTrue();

        shouldNotRelease();
    }

    @Test
    void shouldNotReleaseWhatWasPausedAMomentAgo() {
        cluster.sellLamp(7, 600_000, mika);
        cluster.run(5_000);
        List<SimulatedHost> two = cluster.followers(LAMP).subList(0, 2).stream().map(f -> f.host).toList();
        cluster.net.partition(two, cluster.alive().stream().map(n -> n.host).filter(h -> !two.contains(h)).toList());
        cluster.await("reported as paused", () -> cluster.inm().node.auctionManager().reports().newest(LAMP).state() == AuctioneerState.PAUSED, 20_000);
        cluster.net.heal();
        assertThat(cluster.bid(mika, LAMP, 50_000).accepted()).isTrue();

        shouldNotRelease();
    }

    /** Its active has ended, and the one that follows has not reported yet. */
    @Test
    void shouldNotReleaseInTheMomentOfATakeOver() {
        cluster.sellLamp(7, 600_000, mika);
        assertThat(cluster.bid(mika, LAMP, 50_000).accepted()).isTrue();
        cluster.run(5_000);
        Running active = cluster.active(LAMP);
        NodeRef operator = cluster.followers(LAMP).get(0).node.self();
        active.host.crash();
        cluster.await("known dead", () -> cluster.inm().node.ring().isDead(active.uid()), 5_000);
        Running inm = cluster.inm();
        inm.host.execute(() -> inm.node.auctionManager().settlement().onRelease(operator, 1, "lamp"));
        cluster.run(1_000);

        assertThat(cluster.auction(LAMP).stage()).isEqualTo(AuctionStage.RUNNING);
    }

    /** The INM lost its power together with the active: the new one has heard neither who led nor who follows, as it is cut off from that one. */
    @Test
    void shouldNotReleaseInTheMomentOfATakeOverThatANewInmHasNotHeardOf() {
        startLampOnSeveralMachines(9);
        machines.run(5_000);
        Running active = machines.active(LAMP);
        NodeRef operator = machines.followers(LAMP).get(0).node.self();
        Running successor = machines.followers(LAMP).stream().max(Comparator.comparing(Running::uid)).orElseThrow();
        Running nextInm = machines.idle().stream().max(Comparator.comparing(Running::uid)).orElseThrow();
        machines.net.cut(successor.host, nextInm.host);
        machines.inm().host.powerOff();
        active.host.powerOff();
        machines.await("another INM knows that the active is dead", () -> machines.inm() != null && machines.inm().node.ring().isDead(active.uid()), 20_000);
        Running inm = machines.inm();
        assertThat(inm.node.auctionManager().reports().newest(LAMP)).as("it has heard no other one").isNull();
        inm.host.execute(() -> inm.node.auctionManager().settlement().onRelease(operator, 1, "lamp"));
        machines.run(1_000);

        assertThat(inm.node.ring().state().directory().auction(LAMP).orElseThrow().stage()).isEqualTo(AuctionStage.RUNNING);
    }

    /** Its last report was that it sells. Since then it was deposed, and two of three copies are silent for good. */
    @Test
    void shouldReleaseWhatAFormerActiveSoldThatLivesAndLeadsNobody() {
        startLampOnSeveralMachines(7);
        Running active = machines.active(LAMP);
        machines.followers(LAMP).subList(0, 2).forEach(n -> n.host.powerOff());
        active.host.execute(() -> machines.group(active, LAMP).group().outdatedBy(50)); // as by a follower that was cut off, and is back
        machines.run(60_000);
        assertThat(machines.active(LAMP)).isNull();

        machines.await("release", machines.bidder("olga").client.release("lamp"), 5_000);
    }

    private void shouldNotRelease() {
        cluster.bidder("olga").client.release("lamp");
        cluster.run(1_500);
        assertThat(cluster.auction(LAMP).stage()).isEqualTo(AuctionStage.RUNNING);
    }

    // ---------------------------------------------------------------- 'it is none of the auction's nodes'

    /** Cut off from the ring they sold it, and told everybody; the ring had given their places away, and one of them is left. */
    @Test
    void shouldSellWhatAFormerNodeKnowsToBeSold() {
        cluster.start(11).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 20_000);
        cluster.join(mika, LAMP);
        cluster.run(3_000);
        Running inm = cluster.inm();
        List<Running> sellers = cluster.alive().stream().filter(n -> cluster.group(n, LAMP) != null).toList();
        Running last = cluster.followers(LAMP).get(0);
        List<NodeRef> given = cluster.idle().subList(0, 2).stream().map(n -> n.node.self()).toList();
        List<SimulatedHost> side = Stream.concat(sellers.stream().map(n -> n.host), Stream.of(mika.host)).toList();
        cluster.net.partition(side, cluster.alive().stream().map(n -> n.host).filter(h -> !side.contains(h)).toList());
        inm.host.execute(() -> inm.node.ring().group().propose(new DirectoryCommand.Members(LAMP, given).toBytes(), 0));
        cluster.await("their places are given away", () -> inm.node.ring().state().duties().auctionOf(sellers.get(0).uid()).isEmpty(), 1_000);
        assertThat(cluster.bid(mika, LAMP, 50_000).accepted()).isTrue();
        cluster.await("all know the end", () -> sellers.stream().allMatch(n -> cluster.group(n, LAMP).isOver()), 40_000);
        cluster.run(100);
        sellers.stream().filter(n -> n != last).forEach(n -> n.host.crash());
        cluster.run(100);
        cluster.net.heal();

        cluster.await("it is settled", () -> cluster.auction(LAMP).stage().isOver(), 60_000);
        assertThat(cluster.auction(LAMP).stage()).isEqualTo(AuctionStage.FINISHED);
    }

    /** Its followers were cut off with the bidders, elected another active and sold it; one of them is left. The active of before lives on beside the INM, and leads nobody. */
    @Test
    void shouldSellWhatAFollowerKnowsToBeSoldThoughAFormerActiveLives() {
        cluster.start(9).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 20_000);
        cluster.join(mika, LAMP);
        cluster.await("a whole copy at each acceptor", () -> cluster.copies(LAMP).size() == 3, 10_000);
        List<Running> followers = cluster.followers(LAMP);
        List<SimulatedHost> side = Stream.concat(followers.stream().map(n -> n.host), Stream.of(mika.host)).toList();
        cluster.net.partition(side, cluster.alive().stream().map(n -> n.host).filter(h -> !side.contains(h)).toList());
        assertThat(cluster.bid(mika, LAMP, 50_000).accepted()).isTrue();
        cluster.await("all followers know the end", () -> followers.stream().allMatch(n -> cluster.group(n, LAMP).isOver()), 60_000);
        cluster.run(100);
        Running last = followers.stream().filter(n -> !cluster.group(n, LAMP).isAuctioneer()).findFirst().orElseThrow();
        followers.stream().filter(n -> n != last).forEach(n -> n.host.crash());
        cluster.run(100);
        cluster.net.heal();

        cluster.await("it is settled", () -> cluster.inm() != null && cluster.auction(LAMP).stage().isOver(), 60_000);
        assertThat(cluster.auction(LAMP).stage()).isEqualTo(AuctionStage.FINISHED);
    }

    /**
     * The log counts a newcomer, which does not know it yet, as it is cut off from the active; and the ring gives its place to another one. Then an acceptor ends, and
     * of the three copies that count the newcomer's is the second one left.
     */
    @Test
    void shouldKeepACopyThatAnEntryCountsWhichHasNotCome() {
        cluster.sellLamp(8, 600_000, mika);
        Running active = cluster.active(LAMP);
        List<Running> idle = cluster.idle();
        List<Running> followers = cluster.followers(LAMP);
        followers.get(0).host.crash();
        cluster.await("an entry counts a newcomer", () -> idle.stream().anyMatch(n -> countedBy(active, n)), 20_000);
        Running newcomer = idle.stream().filter(n -> countedBy(active, n)).findFirst().orElseThrow();
        cluster.net.cut(active.host, newcomer.host); // what is under way is lost as well
        cluster.run(100);
        assertThat(cluster.group(active, LAMP).group().committedConfiguration().contains(newcomer.uid())).isTrue();
        assertThat(countedBy(newcomer, newcomer)).isFalse();
        Running inm = cluster.inm();
        Running another = idle.stream().filter(n -> n != newcomer && n != inm).findFirst().orElseThrow();
        List<NodeRef> named = cluster.auction(LAMP).group().members().stream().map(n -> n.sameStart(newcomer.node.self()) ? another.node.self() : n).toList();
        another.host.pause(3_000);
        inm.host.execute(() -> inm.node.ring().group().propose(new DirectoryCommand.Members(LAMP, named).toBytes(), 0));
        cluster.run(200);
        followers.get(1).host.crash();
        cluster.run(3_000);
        cluster.net.heal();
        cluster.run(30_000);

        assertThat(cluster.auction(LAMP).stage()).isEqualTo(AuctionStage.RUNNING);
        assertThat(answerWithin(mika, 20_000)).isTrue();
    }

    private boolean countedBy(Running node, Running counted) {
        return cluster.group(node, LAMP).group().latestConfiguration().contains(counted.uid());
    }

    // ---------------------------------------------------------------- helpers

    private void startLampOnSeveralMachines(int nodes) {
        Bidder noor = machines.bidder("noor");
        machines.sellLamp(nodes, 600_000, noor);
        assertThat(machines.bid(noor, LAMP, 50_000).accepted()).isTrue();
    }

    /** As a datagram that was overtaken, or came twice. */
    private void sayNoCopyLate(Running speaker, Running hearer) {
        long number = cluster.auction(LAMP).assignment().group();
        speaker.host.execute(() -> speaker.node.linkLayer().sendUnreliable(hearer.node.self(), number, new Message.Over(ViewId.NONE, "this node has no copy of that auction")));
        cluster.run(5);
    }

    private boolean answerWithin(Bidder bidder, long ms) {
        CompletableFuture<BidResult> bid = bidder.client.bid(LAMP, 50_000, "");
        return cluster.net.runUntil(bid::isDone, ms);
    }
}
