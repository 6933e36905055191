package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.manager.StartAuctionService;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.membership.ViewPayload;
import org.gavel.protocol.messages.AuctioneerState;
import org.gavel.protocol.ring.RingView;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** How an auction begins, or does not: claims, assignments, lapses, and the operator's release (protocol.md section 8). */
class StartTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));

    @Test
    void shouldGiveTwoStartsAtOnceDifferentNodes() {
        cluster.start(9).settle();
        CompletableFuture<StartResult> lamp = cluster.start("sela", "lamp");
        CompletableFuture<StartResult> sextant = cluster.start("tove", "sextant");
        cluster.await("both run", () -> lamp.isDone() && sextant.isDone(), 20_000);

        assertThat(lamp).isCompleted();
        assertThat(sextant).isCompleted();
        Set<Uid> busy = new HashSet<>();
        for (DirectoryEntry auction : cluster.state().directory().auctions()) {
            auction.group().members().forEach(m -> assertThat(busy.add(m.uid())).as(m + " serves one auction").isTrue());
        }
        assertThat(busy).hasSize(8);
    }

    @Test
    void shouldAnswerAStartAndAReleaseThatCameWhileTheRingTookNoMoreCommands() {
        cluster.start(4).settle();
        fillTheRingsQueue(cluster.inm(), 1_500);
        CompletableFuture<StartResult> lamp = cluster.start("sela", "lamp");
        CompletableFuture<Void> sextant = cluster.bidder("olga").client.release("sextant");
        cluster.run(500);
        assertThat(lamp).as("there is no place for its claim").isNotDone();
        assertThat(sextant).as("nor for the release").isNotDone();

        assertThat(cluster.await("the client asks again and is served", lamp, 10_000).auctionId()).isEqualTo("lamp-1");
        assertThat(cluster.refusal(sextant)).as("so is the operator").isEqualTo("item 'sextant' is already available; there is nothing to release");
    }

    @Test
    void shouldNotReleaseWhatALivingActiveSells() {
        cluster.start(6).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000);
        cluster.await("the active reports that it runs", () -> cluster.inm().node.auctionManager().reports().newest("lamp-1").state() == AuctioneerState.RUNNING, 10_000);
        assertThat(cluster.refusal(cluster.bidder("olga").client.release("lamp"))).startsWith("item 'lamp' is being auctioned: lamp-1 is running on ")
            .endsWith("; wait until it ends, or stop its nodes first");
        assertThat(cluster.auction("lamp-1").stage()).isEqualTo(AuctionStage.RUNNING);
    }

    /** A new INM has heard no report yet, which is no sign that nobody sells. */
    @Test
    void shouldNotReleaseWhatIsSoldByAnActiveThatTheInmHasNotHeardYet() {
        cluster.start(6).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000);
        cluster.await("the ring knows the active", () -> cluster.isWhole("lamp-1") && cluster.auction("lamp-1").group().activeNode() != null, 10_000);
        Running before = cluster.inm();
        before.host.crash();
        cluster.await("another INM", () -> cluster.inm() != null && cluster.inm() != before && cluster.inm().node.isManager(), 20_000);
        Running inm = cluster.inm();
        assertThat(inm.node.auctionManager().reports().newest("lamp-1")).as("it has not heard the active").isNull();
        inm.host.execute(() -> inm.node.auctionManager().settlement().onRelease(before.node.self(), 1, "lamp"));
        cluster.run(1_000);

        assertThat(cluster.auction("lamp-1").stage()).isEqualTo(AuctionStage.RUNNING);
    }

    /** One of them may have opened it, and sell: nothing but a person's word takes the item from it, and the seller is told so. */
    @Test
    void shouldWaitForNodesThatMayElect() {
        cluster.start(6).settle();
        CompletableFuture<StartResult> lamp = cluster.start("sela", "lamp");
        cutTheGroupOf("lamp");

        assertThat(cluster.refusal(lamp)).isEqualTo("lamp-1 has no auctioneer yet; 'list' shows the auction once it starts; if its nodes are permanently gone, run 'release lamp' and try again");
        assertThat(cluster.auction("lamp-1").stage()).isEqualTo(AuctionStage.ELECTING);
        cluster.net.heal();
        cluster.await("its nodes elect as soon as they can", () -> cluster.active("lamp-1") != null, 10_000);
        cluster.await("the ring knows", () -> cluster.auction("lamp-1").stage() == AuctionStage.RUNNING, 5_000);
        assertThat(cluster.inm().node.auctionManager().isBusy()).as("nothing is under way").isFalse();
    }

    @Test
    void shouldWaitForASlowFirstElectionAsLongAsTheSellersTimeoutAllows() {
        cluster.start(6).settle();
        SimulatedCluster.Bidder seller = new SimulatedCluster.Bidder(cluster.net.newHost("sela"), new Uid(0x5e1a), "sela", 120_000);
        CompletableFuture<StartResult> lamp = seller.client.start(StartRequest.of("lamp", 600_000));
        cutTheGroupOf("lamp");
        cluster.run(30_000);

        assertThat(lamp).isNotDone();
        cluster.net.heal();
        assertThat(cluster.await("the start", lamp, 20_000).auctionId()).isEqualTo("lamp-1");
    }

    @Test
    void shouldBeginThoughTheInmEndsAsItLetsItsNodesElect() {
        cluster.start(8).settle();
        CompletableFuture<StartResult> lamp = cluster.start("sela", "lamp");
        cluster.await("it is claimed", () -> cluster.state().directory().auction("lamp-1").isPresent(), 1_000);
        awaitThatItsNodesMayElect("lamp-1");
        cluster.loseTheInm();

        assertThat(cluster.await("its start", lamp, 20_000).auctionId()).isEqualTo("lamp-1");
    }

    /** They may be cut off, and live: only that nobody was told to elect says that they have not opened it. */
    @Test
    void shouldReleaseAClaimWhoseNodesHadMostlyEndedUnheard() {
        cluster.start(5).settle();
        powerOffTwoAcceptorsOfTheNextAuction();
        CompletableFuture<StartResult> lamp = cluster.start("sela", "lamp");

        assertThat(cluster.refusal(lamp)).isEqualTo("the auction could not be started: too few of its nodes responded; try again");
        cluster.await("its nodes are idle", () -> cluster.alive().stream().allMatch(n -> n.node.auctions().current() == null), 5_000);
        cluster.start(2).settle();
        assertThat(cluster.startAuction(cluster.bidder("tove"), "lamp", 60_000).auctionId()).isEqualTo("lamp-2");
    }

    @Test
    void shouldReleaseItThoughAnotherInmClaimedIt() {
        cluster.start(9).settle();
        powerOffTwoAcceptorsOfTheNextAuction();
        CompletableFuture<StartResult> lamp = cluster.start("sela", "lamp");
        cluster.await("it is claimed", () -> cluster.state().directory().auction("lamp-1").isPresent(), 1_000);
        cluster.loseTheInm();

        assertThat(cluster.refusal(lamp)).isEqualTo("the auction could not be started: too few of its nodes responded; try again");
    }

    /** INMs may follow each other faster than a claim lapses. */
    @Test
    void shouldNotWaitAnewForAClaimWithEachInm() {
        cluster.start(11).settle();
        powerOffTwoAcceptorsOfTheNextAuction();
        cluster.start("sela", "lamp");
        for (int i = 0; i < 2; i++) {
            cluster.run(StartAuctionService.LAPSE_MS * 4 / 10);
            assertThat(cluster.auction("lamp-1").stage()).isEqualTo(AuctionStage.ASSIGNED);
            cluster.loseTheInm();
        }
        cluster.run(StartAuctionService.LAPSE_MS / 2);

        assertThat(cluster.auction("lamp-1").stage()).isEqualTo(AuctionStage.LAPSED);
    }

    @Test
    void shouldLapseThoughTheRingTookNoMoreCommandsWhenItWasDue() {
        cluster.start(7).settle();
        powerOffTwoAcceptorsOfTheNextAuction();
        CompletableFuture<StartResult> lamp = cluster.start("sela", "lamp");
        cluster.run(StartAuctionService.LAPSE_MS - 500);
        fillTheRingsQueue(cluster.inm(), 1_500);
        cluster.run(1_000);
        assertThat(lamp).as("there is no place for its lapse").isNotDone();

        assertThat(cluster.refusal(lamp)).isEqualTo("the auction could not be started: too few of its nodes responded; try again");
    }

    @Test
    void shouldCallOffAClaimOfWhichNoNodeIsLeft() {
        cluster.onOneMachine().start(10).settle();
        CompletableFuture<StartResult> lamp = cluster.start("sela", "lamp");
        List<Running> group = cutTheGroupOf("lamp");
        awaitThatItsNodesMayElect("lamp-1");
        group.forEach(n -> n.host.crash());

        assertThat(cluster.refusal(lamp)).isEqualTo("the auction could not be started: all its nodes are confirmed dead; try again");
        assertThat(cluster.state().items().available()).as("nobody is left to say that it was not sold").extracting(i -> i.id()).doesNotContain("lamp");
    }

    /** Two of its acceptors may have opened it, and sell: the claim stays, and the seller is told why, and what to do. */
    @Test
    void shouldTellTheSellerThatNobodyKnowsWhatBecameOfTheAuction() {
        cluster.start(9).settle();
        CompletableFuture<StartResult> lamp = cluster.start("sela", "lamp");
        List<Running> group = cutTheGroupOf("lamp");
        awaitThatItsNodesMayElect("lamp-1");
        List<Running> lost = group.stream().sorted(Comparator.comparing(Running::uid)).limit(2).toList();
        lost.forEach(n -> n.host.powerOff());
        cluster.await("an answer, before its client gives up", lamp::isDone, 14_000);

        assertThat(lamp).failsWithin(java.time.Duration.ZERO).withThrowableThat().havingCause().isInstanceOf(NoAnswerException.class)
            .withMessageStartingWith("lamp-1 has no auctioneer yet, and ").withMessageContaining(lost.get(0).node.self().toString())
            .withMessageEndingWith("if its nodes are permanently gone, run 'release lamp' and try again");
        assertThat(cluster.auction("lamp-1").stage()).isEqualTo(AuctionStage.ELECTING);
        cluster.await("release", cluster.bidder("olga").client.release("lamp"), 5_000);
        assertThat(cluster.startAuction(cluster.bidder("tove"), "lamp", 60_000).auctionId()).isEqualTo("lamp-2");
    }

    /** Without the ring's word on that, nobody could say that it was not sold. */
    @Test
    void shouldFreeTheItemOfNodesThatEndedBeforeTheyMightElect() {
        cluster.onOneMachine().start(10).settle();
        CompletableFuture<StartResult> lamp = cluster.start("sela", "lamp");
        cutTheGroupOf("lamp").forEach(n -> n.host.crash());

        assertThat(cluster.refusal(lamp)).isEqualTo("the auction could not be started: all its nodes are confirmed dead; try again");
        assertThat(cluster.state().items().available()).extracting(i -> i.id()).contains("lamp");
    }

    @Test
    void shouldAnswerAStartWhoseItemTheOperatorReleases() {
        cluster.start(6).settle();
        CompletableFuture<StartResult> lamp = cluster.start("sela", "lamp");
        cutTheGroupOf("lamp");
        cluster.await("release", cluster.bidder("olga").client.release("lamp"), 5_000);
        cluster.await("the start is answered, too", lamp::isDone, 100);

        assertThat(cluster.refusal(lamp)).isEqualTo("the auction could not be started: released by the operator; try again");
        assertThat(cluster.inm().node.auctionManager().isBusy()).as("nothing is under way").isFalse();
    }

    /** The INM has let its nodes elect, and hears nothing of it yet: what they sell would be sold again. */
    @Test
    void shouldNotReleaseWhatMayHaveBegunJustNow() {
        cluster.start(10).settle();
        CompletableFuture<StartResult> lamp = cluster.start("sela", "lamp");
        cluster.await("an active", () -> cluster.active("lamp-1") != null, 10_000);
        Running inm = cluster.inm();
        assertThat(cluster.auction("lamp-1").stage()).as("it has not reported").isEqualTo(AuctionStage.ELECTING);
        List<Uid> itsNodes = cluster.auction("lamp-1").group().members().stream().map(NodeRef::uid).toList();
        cluster.nodes.stream().filter(n -> itsNodes.contains(n.uid())).forEach(n -> cluster.net.cut(n.host, inm.host));
        assertThat(cluster.bid(cluster.bidder("mika"), "lamp-1", 50_000).accepted()).isTrue();
        CompletableFuture<Void> release = cluster.bidder("olga").client.release("lamp");
        cluster.run(2_000);
        cluster.net.heal();

        assertThat(cluster.refusal(release)).startsWith("item 'lamp' may still be on sale: lamp-1 may have an auctioneer");
        assertThat(cluster.await("its start", lamp, 20_000).auctionId()).isEqualTo("lamp-1");
        assertThat(cluster.active("lamp-1")).isNotNull();
    }

    @Test
    void shouldBeginAfterAPowerCutWhatWasAboutToBegin() {
        cluster.lasting();
        cluster.start(10).settle();
        CompletableFuture<StartResult> lamp = cluster.start("sela", "lamp");
        cutTheGroupOf("lamp");
        awaitThatItsNodesMayElect("lamp-1");
        List.copyOf(cluster.nodes).forEach(n -> n.host.crash());
        cluster.net.heal();
        List.copyOf(cluster.nodes).forEach(cluster::restartWithDisk);
        cluster.settle();

        assertThat(cluster.await("its start", lamp, 20_000).auctionId()).isEqualTo("lamp-1");
        assertThat(cluster.startAuction(cluster.bidder("tove"), "sextant", 60_000).auctionId()).as("and counts on").isEqualTo("sextant-2");
    }

    @Test
    void shouldRunAGroupOfOneAndTwoWhereThatIsAllowed() {
        cluster.start(4).settle();
        Bidder mika = cluster.bidder("mika");
        String lamp = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        cluster.join(mika, lamp);
        cluster.run(10); // the copy that the join did not wait for
        assertThat(cluster.followers(lamp)).hasSize(2);
        assertThat(cluster.copies(lamp)).as("the active counts as the third").hasSize(3).contains(cluster.active(lamp));
        assertThat(cluster.bid(mika, lamp, cluster.minimumCents(lamp)).accepted()).isTrue();
        cluster.active(lamp).host.crash();

        assertThat(cluster.bid(mika, lamp, 100_000).accepted()).as("any one crash").isTrue();
    }

    @Test
    void shouldNameWhatIsMissingWhenTooFewNodesAreIdle() {
        cluster.start(3).settle();
        assertThat(cluster.refusal(cluster.start("sela", "lamp"))).isEqualTo("an auction needs at least 3 idle nodes (1 auctioneer and 2 followers), but 2 are free; if nodes are still starting, try again in a moment; otherwise start more nodes");
    }

    /** Whoever types 'start' in the seconds after the nodes' ready lines has done nothing wrong. */
    @Test
    void shouldWaitForARingThatIsJustForming() {
        cluster.start(1).settle();
        CompletableFuture<StartResult> lamp = cluster.start("sela", "lamp");
        cluster.run(StartAuctionService.FORMING_MS);
        cluster.start(3);

        assertThat(cluster.await("its start", lamp, 5_000).auctionId()).isEqualTo("lamp-1");
    }

    @Test
    void shouldSayWhoIsThereWhenNobodyElseComesInTime() {
        cluster.start(1).settle();

        assertThat(cluster.refusal(cluster.start("sela", "lamp"))).isEqualTo("auctions start once the ring has had 3 members; it has 1 (amber); if nodes are still starting, try again in a moment; otherwise start 2 more, or use --founders");
    }

    @Test
    void shouldRefuseAtOnceWhereNoNodeIsExpected() {
        cluster.start(3).settle();
        cluster.run(StartAuctionService.FORMING_MS);
        CompletableFuture<StartResult> lamp = cluster.start("sela", "lamp");

        cluster.await("an answer", lamp::isDone, 500);
    }

    @Test
    void shouldWaitForNodesThatAreAboutToBeFree() {
        cluster.start(5).settle();
        cluster.run(StartAuctionService.FORMING_MS);
        cluster.startAuction(cluster.bidder("sela"), "lamp", 10_000);
        cluster.run(7_000);

        assertThat(cluster.await("its start", cluster.start("tove", "sextant"), 12_000).auctionId()).isEqualTo("sextant-2");
    }

    @Test
    void shouldInsistOnThreeFollowersWhereTheOperatorDoes() {
        cluster.minFollowers(3).start(4).settle();
        assertThat(cluster.refusal(cluster.start("sela", "lamp"))).isEqualTo("an auction needs at least 4 idle nodes (1 auctioneer and 3 followers), but 3 are free; if nodes are still starting, try again in a moment; otherwise start more nodes");
    }

    @Test
    void shouldNameTheItemsClaimBeforeNodesThatAreMissing() {
        cluster.start(5).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000);

        assertThat(cluster.refusal(cluster.start("tove", "lamp"))).as("more nodes would not help").isEqualTo("item 'lamp' belongs to auction lamp-1; join that one");
        assertThat(cluster.refusal(cluster.start("tove", "unicorn"))).isEqualTo("there is no item 'unicorn'; 'list' shows what can be auctioned");
        assertThat(cluster.refusal(cluster.start("tove", "sextant"))).isEqualTo("an auction needs at least 3 idle nodes (1 auctioneer and 2 followers), but 0 are free; if nodes are still starting, try again in a moment; otherwise start more nodes, or wait until an auction is over");
    }

    /** No entry of the ring's log holds such a name: its nodes would wait for it for ever. */
    @Test
    void shouldRefuseNamesThatAreTooLong() {
        cluster.start(4).settle();
        Bidder sela = cluster.bidder("sela");
        String longName = "lamp".repeat(500);
        assertThat(cluster.refusal(sela.client.start(StartRequest.of(longName, 60_000)))).startsWith("an item ID can have at most 40 characters");
        assertThat(cluster.refusal(sela.client.start(new StartRequest("lamp", 60_000, longName, null, null, false, null)))).startsWith("a name has at most ");
        assertThat(cluster.refusal(sela.client.release(longName))).startsWith("an item ID can have at most 40 characters");

        assertThat(cluster.startAuction(sela, "lamp", 60_000).auctionId()).isEqualTo("lamp-1");
    }

    // ---------------------------------------------------------------- vocabulary

    private void awaitThatItsNodesMayElect(String auctionId) {
        cluster.await("its nodes may elect", () -> cluster.auction(auctionId).stage() == AuctionStage.ELECTING, 1_000);
    }

    /** Nobody gets a hint: the INM takes them for idle. */
    private void powerOffTwoAcceptorsOfTheNextAuction() {
        List<Uid> next = cluster.state().duties().availableNodes().stream().limit(AuctionGroup.MEMBERS).map(NodeRef::uid).sorted().limit(2).toList();
        cluster.nodes.stream().filter(n -> next.contains(n.uid())).forEach(n -> n.host.powerOff());
    }

    /** The INM's log waits for a change of acceptors, and so much waits behind it that nothing more may. */
    private void fillTheRingsQueue(Running inm, long forMs) {
        cluster.nodes.stream().filter(n -> n != inm).forEach(n -> cluster.net.clog(n.host, inm.host, forMs));
        inm.host.execute(() -> {
            RingGroup<RingState> ring = inm.node.ring();
            RingView view = ring.view();
            ring.group().reconfigure(ring.group().committedConfiguration().acceptors(), ViewPayload.write(view));
            long place = 0;
            for (int i = 0; place >= 0; i++) {
                place = ring.group().propose(new DirectoryCommand.Freed("unknown-" + i).toBytes(), 0); // An equal proposal would be ignored.
            }
        });
    }

    /** Nobody of the item's auction reaches another one of it; all reach the INM. */
    private List<Running> cutTheGroupOf(String itemId) {
        cluster.await("it is claimed", () -> cluster.state().directory().auctionsRunning().stream().anyMatch(a -> a.itemId().equals(itemId)), 5_000);
        List<NodeRef> members = cluster.state().directory().auctionsRunning().stream().filter(a -> a.itemId().equals(itemId)).findFirst().orElseThrow().group().members();
        List<Running> group = cluster.nodes.stream().filter(n -> members.stream().anyMatch(m -> m.uid().equals(n.uid()))).toList();
        for (Running one : group) {
            group.stream().filter(n -> n != one).forEach(other -> cluster.net.cut(one.host, other.host));
        }
        return group;
    }
}
