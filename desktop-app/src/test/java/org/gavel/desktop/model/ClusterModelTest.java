package org.gavel.desktop.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;
import static org.gavel.protocol.client.AuctionListBuilder.aList;
import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.model.banner.Banner;
import org.gavel.desktop.model.banner.MachineRiskBanner;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.election.ElectionHistory;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Step;
import org.gavel.desktop.model.log.LogCell;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.SampleElection;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.client.status.MachineRisk;
import org.gavel.protocol.monitor.Beliefs;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodePhase;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Finding;
import org.junit.jupiter.api.Test;

class ClusterModelTest {
    private static final int RING = 6;

    private final FakeFeed feed = FakeFeed.ringOf(RING);
    private final ClusterModel model = new ClusterModel();

    private ClusterView view() {
        return model.absorb(feed.take());
    }

    private NodeView node(int i) {
        return view().node(Statuses.uid(i)).orElseThrow();
    }

    private void allSpeak() {
        for (int i = 0; i < RING; i++) {
            feed.say(Statuses.member(i, RING));
        }
    }

    @Test
    void shouldFindTheRingsOrderFromTheSuccessorsAndBeginWithTheManager() {
        assertThat(view().nodes()).extracting(NodeView::name).containsExactly("birch", "cedar", "amber", "delta", "ember", "fjord");
    }

    @Test
    void shouldLeaveNothingUnderWayThatAJumpInTimePassesOver() {
        view();
        feed.happen(TraceEvent.ofMessage(1, Statuses.uid(1), "election", "token-sent", 1, Statuses.uid(1), "sent", Statuses.uid(2), 7, "").with(9, 2, 0, null));
        assertThat(view().elections().scripts()).as("under way").hasSize(1);
        FeedFrame frame = feed.take();
        List<TraceEvent> passed = List.of(SampleElection.afterTheFirst(frame.nowMs() - 5_000, 6, 2));
        ClusterView after = model.absorb(new FeedFrame(frame.nowMs(), false, frame.nodes(), passed, List.of(), passed.size(), 0, 0, frame.market(), ""));
        assertThat(after.elections().scripts()).isEmpty();
    }

    @Test
    void shouldKeepADeadNodesPlaceAndLastValues() {
        view();
        NodeStatus active = Statuses.of(2, RING, Duty.ACTIVE, "lamp-3", null);
        feed.say(active);
        feed.lose(active, DownCause.CRASHED);
        feed.pass(1_200);
        ClusterView view = view();
        assertThat(view.nodes()).extracting(NodeView::name).containsExactly("birch", "cedar", "amber", "delta", "ember", "fjord");
        NodeView dead = view.nodes().get(2);
        assertThat(dead.health()).isEqualTo(NodeHealth.DEAD);
        assertThat(dead.duty()).isEqualTo("auctioneer of lamp-3");
        assertThat(dead.downMs()).isEqualTo(1_200);
        assertThat(view.alive()).isEqualTo(5);
    }

    @Test
    void shouldShowNobodyAliveWhoMissedTwoBeats() {
        feed.pass(3_900);
        assertThat(node(1).health()).isEqualTo(NodeHealth.ALIVE);
        feed.pass(600);
        for (int i = 0; i < RING; i++) {
            if (i != 1) {
                feed.say(Statuses.member(i, RING));
            }
        }
        assertThat(node(1).health()).isEqualTo(NodeHealth.LATE);
        assertThat(node(1).seenMsAgo()).isEqualTo(4_500);
        feed.say(Statuses.member(1, RING));
        assertThat(node(1).health()).isEqualTo(NodeHealth.ALIVE);
    }

    @Test
    void shouldShowASuspectedNodeAsLongAsALivingOneSuspectsIt() {
        feed.say(Statuses.with(Statuses.member(0, RING), Duty.INM, Statuses.uid(0).toString(), List.of(Statuses.uid(3).toString()), false));
        assertThat(node(3).health()).isEqualTo(NodeHealth.SUSPECTED);
        feed.say(Statuses.member(0, RING));
        assertThat(node(3).health()).isEqualTo(NodeHealth.ALIVE);
    }

    private void judge(String kind, int subject, int... witnesses) {
        for (int witness : witnesses) {
            feed.happen(TraceEvent.of(feed.nowMs(), Statuses.uid(witness), "heartbeat", kind, 0, Statuses.uid(subject), kind));
        }
    }

    @Test
    void shouldCallANodeDeadWhenMostOfTheOthersHaveGivenItUp() {
        feed.pass(100);
        judge("suspected", 2, 0, 1, 3, 4, 5);
        judge("dead", 2, 0, 1);
        assertThat(node(2).health()).as("two of five").isEqualTo(NodeHealth.SUSPECTED);
        assertThat(node(2).downMs()).isZero();
        judge("dead", 2, 3);
        assertThat(node(2).health()).as("it may be beyond a partition, until its heartbeat is missed").isEqualTo(NodeHealth.SUSPECTED);
        feed.pass(2_400);
        NodeView dead = node(2);
        assertThat(dead.health()).isEqualTo(NodeHealth.DEAD);
        assertThat(dead.why()).isEqualTo("3 other nodes declared it dead");
        feed.pass(500);
        assertThat(node(2).downMs()).isEqualTo(2_900);
        assertThat(view().alive()).isEqualTo(5);
        feed.say(Statuses.member(2, RING));
        assertThat(node(2).health()).as("it was only slow").isEqualTo(NodeHealth.ALIVE);
    }

    @Test
    void shouldCallANodeDeadWhenOneHasGivenItUpAndTheNewestViewGoesOnWithoutIt() {
        feed.pass(100);
        judge("dead", 5, 4);
        feed.pass(2_400);
        assertThat(node(5).health()).isEqualTo(NodeHealth.SUSPECTED);
        for (int i = 0; i < 5; i++) {
            feed.say(Statuses.inView(Statuses.member(i, 5), "1.2"));
        }
        assertThat(node(5).health()).isEqualTo(NodeHealth.DEAD);
        assertThat(view().viewId()).isEqualTo("1.2");
        assertThat(view().alive()).isEqualTo(5);
    }

    /** One follower's verdict starts the election, so the successor can serve before most nodes have reached theirs. */
    @Test
    void shouldCallACrashedAuctioneerDeadOnceItsSuccessorServes() {
        feed.say(auctioneer(1, 1));
        feed.pass(100);
        feed.happen(TraceEvent.of(feed.nowMs(), Statuses.uid(2), "heartbeat", "dead", 0, Statuses.uid(1), "cedar is dead: its port is unreachable")
            .with(new Finding(FailureCause.PORT_UNREACHABLE, true, false)));
        assertThat(node(1).health()).isEqualTo(NodeHealth.SUSPECTED);
        feed.say(auctioneer(2, 2));
        assertThat(node(1).health()).isEqualTo(NodeHealth.DEAD);
        assertThat(node(1).cause()).isEqualTo(DownCause.CRASHED);
    }

    @Test
    void shouldOnlySuspectASilentAuctioneerWithASuccessorUntilItsHeartbeatIsMissed() {
        feed.say(auctioneer(1, 1));
        feed.pass(100);
        judge("dead", 1, 2);
        feed.say(auctioneer(2, 2));
        assertThat(node(1).health()).as("it may be beyond a partition").isEqualTo(NodeHealth.SUSPECTED);
        feed.pass(2_400);
        assertThat(node(1).health()).isEqualTo(NodeHealth.DEAD);
    }

    private static NodeStatus auctioneer(int node, long epoch) {
        return Statuses.of(node, RING, Duty.ACTIVE, "lamp-3", logOfEpoch(epoch));
    }

    @Test
    void shouldBelieveOneWhoKnowsThatTheProcessHasEnded() {
        feed.pass(100);
        feed.happen(TraceEvent.of(feed.nowMs(), Statuses.uid(1), "heartbeat", "dead", 0, Statuses.uid(2), "amber is dead: its port is unreachable")
            .with(new Finding(FailureCause.PORT_UNREACHABLE, true, true)));
        assertThat(node(2).health()).isEqualTo(NodeHealth.DEAD);
        assertThat(node(2).why()).isEqualTo("its process has exited");
    }

    @Test
    void shouldLearnOfAShutdownFromTheMembersIfItMissedTheAnnouncement() {
        feed.pass(100);
        feed.happen(TraceEvent.of(feed.nowMs(), Statuses.uid(1), "heartbeat", "dead", 0, Statuses.uid(2), "amber has shut down")
            .with(new Finding(FailureCause.SHUTDOWN, true, true)));
        assertThat(node(2).cause()).isEqualTo(DownCause.SHUT_DOWN);

        feed.lose(Statuses.member(2, RING), DownCause.CRASHED);
        assertThat(node(2).cause()).as("after the app has found the port closed").isEqualTo(DownCause.SHUT_DOWN);
    }

    @Test
    void shouldRememberAShutdownAfterTheMemberThatReportedItHasGone() {
        reportNode2(new Finding(FailureCause.SHUTDOWN, true, true));
        feed.lose(Statuses.member(2, RING), DownCause.CRASHED);
        feed.lose(Statuses.member(1, RING), DownCause.CRASHED);
        assertThat(node(2).cause()).isEqualTo(DownCause.SHUT_DOWN);

        feed.pass(100);
        feed.say(Statuses.member(2, RING));
        assertThat(node(2).health()).isEqualTo(NodeHealth.ALIVE);
        feed.lose(Statuses.member(2, RING), DownCause.CRASHED);
        assertThat(node(2).cause()).as("the end of its next process").isEqualTo(DownCause.CRASHED);
    }

    @Test
    void shouldRememberAShutdownAfterTheNodeIsForgotten() {
        reportNode2(new Finding(FailureCause.SHUTDOWN, true, true));
        feed.lose(Statuses.member(2, RING), DownCause.CRASHED);
        reportNode2(new Finding(FailureCause.FORGOTTEN, true, true));
        assertThat(node(2).cause()).isEqualTo(DownCause.SHUT_DOWN);
    }

    @Test
    void shouldShowAForgottenNodeIfASeekAlsoDeliversAnOutdatedVerdict() {
        feed.happen(TraceEvent.of(feed.nowMs(), Statuses.uid(1), "heartbeat", "dead", 0, Statuses.uid(2), "amber is dead")
            .with(new Finding(FailureCause.HEARTBEATS_MISSED, false, false)));
        feed.pass(100);
        allSpeak();
        reportNode2(new Finding(FailureCause.FORGOTTEN, true, true));
        assertThat(node(2).health()).isEqualTo(NodeHealth.DEAD);
    }

    private void reportNode2(Finding finding) {
        feed.pass(100);
        feed.happen(TraceEvent.of(feed.nowMs(), Statuses.uid(1), "heartbeat", "dead", 0, Statuses.uid(2), "amber is dead").with(finding));
        view();
    }

    /** It was started again before the others had found out that its former start has ended. */
    @Test
    void shouldNotTakeTheEndOfAFormerStartForThatOfTheNextOne() {
        feed.say(started(2, 7, NodePhase.SEARCHING));
        assertThat(node(2).health()).isEqualTo(NodeHealth.ALIVE);
        feed.pass(50);
        feed.happen(TraceEvent.of(feed.nowMs(), Statuses.uid(1), "heartbeat", "dead", 0, Statuses.uid(2), "amber is dead: its port is unreachable")
            .with(new Finding(FailureCause.PORT_UNREACHABLE, true, true)));
        assertThat(node(2).health()).isNotEqualTo(NodeHealth.DEAD);
    }

    private static NodeStatus started(int i, long incarnation, NodePhase phase) {
        NodeStatus s = Statuses.member(i, RING);
        return new NodeStatus(s.uid(), s.name(), s.address(), incarnation, phase, s.role(), "", "", 0, "", false, "", "", List.of(), null, null, null, List.of(), 1, 0,
            s.sentAtMs(), s.details());
    }

    @Test
    void shouldNotBelieveTheSidesOfAPartitionThatGiveEachOtherUpWhileBothAreHeard() {
        feed.pass(100);
        judge("suspected", 5, 0, 1, 2, 3);
        feed.pass(100);
        feed.say(Statuses.with(Statuses.member(5, RING), Duty.IDLE, Statuses.uid(0).toString(), List.of(Statuses.uid(0).toString()), false));
        feed.pass(400);
        judge("dead", 5, 0, 1, 2, 3);
        assertThat(node(5).health()).isEqualTo(NodeHealth.ALIVE);
        feed.pass(ClusterModel.HEARTBEAT_MS + 1);
        for (int i = 0; i < 5; i++) {
            feed.say(Statuses.member(i, RING));
        }
        assertThat(node(5).health()).as("its next heartbeat did not come").isEqualTo(NodeHealth.DEAD);
    }

    @Test
    void shouldNameOneActiveOfAnAuctionAndCountOnlyItsLivingFollowers() {
        feed.say(Statuses.of(1, RING, Duty.ACTIVE, "lamp-1", logOfEpoch(1)));
        for (int i = 2; i < 5; i++) {
            feed.say(Statuses.of(i, RING, Duty.FOLLOWER, "lamp-1", logOfEpoch(1)));
        }
        assertThat(view().group("lamp-1").orElseThrow().followers()).isEqualTo(3);
        feed.say(Statuses.of(2, RING, Duty.ACTIVE, "lamp-1", logOfEpoch(2)));
        ClusterView view = view();
        assertThat(view.nodes()).filteredOn(node -> node.role() == Role.ACTIVE).extracting(NodeView::uid).containsExactly(Statuses.uid(2));
        assertThat(view.node(Statuses.uid(1)).orElseThrow().duty()).isEqualTo("former auctioneer of lamp-1");
        GroupView group = view.group("lamp-1").orElseThrow();
        assertThat(group.active()).isEqualTo(Statuses.uid(2));
        assertThat(group.followers()).isEqualTo(2);
        assertThat(group.notice()).isEmpty();
    }

    /** Each ring counts its own auctions (protocol.md section 8). */
    @Test
    void shouldTellTwoRingsAuctionsOfOneNameApart() {
        for (int i = 0; i < RING; i++) {
            boolean here = i < 3;
            feed.say(ofGroup(here ? 17 : 99, Statuses.of(i, RING, i % 3 == 1 ? Duty.ACTIVE : Duty.FOLLOWER, "lamp-1", logOfEpoch(here ? 1 : 3))));
        }
        AuctionInfo told = anAuction("lamp-1").group(17).itemId("lamp").title("Lamp").priceCents(5_000).leader("noa").bids(3).endsInMs(60_000).build();
        feed.market(new Market(aList(List.of(), List.of(told)).build(), null, feed.nowMs(), ""));
        ClusterView view = view();
        assertThat(view.nodes()).filteredOn(node -> node.role() == Role.ACTIVE).extracting(NodeView::uid).containsExactlyInAnyOrder(Statuses.uid(1), Statuses.uid(4));
        assertThat(view.groups()).extracting(GroupView::priceCents).containsExactly(5_000L, -1L);
        assertThat(view.groups()).extracting(GroupView::active).containsExactly(Statuses.uid(1), Statuses.uid(4));
        assertThat(view.groups()).extracting(GroupView::followers).containsExactly(2, 2);
    }

    private static NodeStatus ofGroup(long number, NodeStatus s) {
        NodeStatus.Details details = new NodeStatus.Details(true, 2_000,
            List.of(new NodeStatus.ElectionReport(1, "idle", "1.1", 1, true, "", "", 0, 0, 0, "", ""),
                new NodeStatus.ElectionReport(number, "idle", "1.1", 1, true, "", "", 0, 0, 0, "", "")), null, null, null, -1, List.of(), null, null, null, null, 0);
        return new NodeStatus(s.uid(), s.name(), s.address(), s.incarnation(), s.phase(), s.role(), s.auctionId(), s.view(), s.epoch(), s.inm(), s.caretaker(),
            s.successor(), s.predecessor(), s.suspicions(), s.election(), s.ringLog(), s.auction(), s.lastHeardMs(), s.datagramsSent(), s.datagramsResent(),
            s.sentAtMs(), details);
    }

    @Test
    void shouldSayThatTwoClaimAnAuctionInOneEpoch() {
        feed.say(Statuses.of(1, RING, Duty.ACTIVE, "lamp-1", logOfEpoch(2)));
        feed.say(Statuses.of(2, RING, Duty.ACTIVE, "lamp-1", logOfEpoch(2)));
        assertThat(view().group("lamp-1").orElseThrow().notice()).isEqualTo("cedar and amber each claim to be its auctioneer in epoch 2");
    }

    private static NodeStatus.LogStatus logOfEpoch(long epoch) {
        return new NodeStatus.LogStatus(GroupStatus.Role.LEADER, epoch, 1, 1, List.of(epoch + ".1+"), "", null, null);
    }

    @Test
    void shouldGreyEverythingWhenTheWholeClusterIsLostAndComeBack() {
        assertThat(view().connection()).isEqualTo(ClusterView.Connection.HEARD);
        feed.pass(5_000);
        assertThat(view().isStale()).isTrue();
        for (int i = 0; i < RING; i++) {
            feed.lose(Statuses.member(i, RING), DownCause.SILENT);
        }
        feed.pass(ClusterModel.GHOST_MS * 2);
        ClusterView lost = view();
        assertThat(lost.isStale()).isTrue();
        assertThat(lost.nodes()).hasSize(RING);
        assertThat(lost.banners()).extracting(Banner::sentence).anyMatch(sentence -> sentence.contains("Connection lost"));
        allSpeak();
        assertThat(view().isStale()).isFalse();
    }

    @Test
    void shouldSaySearchingBeforeAnythingWasHeard() {
        FakeFeed silent = new FakeFeed();
        ClusterView view = new ClusterModel().absorb(silent.take());
        assertThat(view.connection()).isEqualTo(ClusterView.Connection.SEARCHING);
        assertThat(view.feedAgeMs()).isEqualTo(-1);
    }

    @Test
    void shouldSayWhoNamesWhomManager() {
        assertThat(view().leaders().claims()).containsExactly(new Beliefs.Claim(Statuses.uid(0), RING));
        feed.say(Statuses.with(Statuses.member(4, RING), Duty.INM, Statuses.uid(4).toString(), List.of(), false));
        feed.say(Statuses.with(Statuses.member(5, RING), Duty.IDLE, Statuses.uid(4).toString(), List.of(), false));
        Beliefs split = view().leaders();
        assertThat(split.agreed()).isFalse();
        assertThat(split.claims()).containsExactly(new Beliefs.Claim(Statuses.uid(0), 4), new Beliefs.Claim(Statuses.uid(4), 2));
    }

    @Test
    void shouldCallADisagreementAPartitionOnlyWhenItLasts() {
        for (int i = 4; i < RING; i++) {
            feed.say(Statuses.with(Statuses.member(i, RING), Duty.IDLE, "", List.of(), i == 4));
        }
        assertThat(view().sides()).isEmpty();
        feed.pass(Sides.LASTING_MS);
        ClusterView view = view();
        assertThat(view.sides()).containsExactly(List.of(Statuses.uid(0), Statuses.uid(1), Statuses.uid(2), Statuses.uid(3)),
            List.of(Statuses.uid(4), Statuses.uid(5)));
        Banner banner = view.banners().get(0);
        assertThat(banner.sentence()).startsWith("The network is split.");
        assertThat(banner.details()).isEqualTo("The nodes name different managers: birch, cedar, amber, delta (with manager birch); ember, fjord (without a manager).");
        allSpeak();
        assertThat(view().sides()).isEmpty();
    }

    @Test
    void shouldCountMembersThatWereOffBeforeTheWindowWasOpened() {
        FakeFeed late = FakeFeed.ringOf(0);
        late.say(Statuses.with(Statuses.member(5, RING), Duty.IDLE, "", List.of(), true));
        List<NodeInfo> members = IntStream.range(0, RING).mapToObj(i -> new NodeInfo(Statuses.uid(i).toString(), "n" + i, "", Duty.IDLE, null, 1, 0, i < 5)).toList();
        late.market(new Market(null, aStatus("gavel").viewId("1.2").nodes(members).build(), late.nowMs(), ""));
        assertThat(model.absorb(late.take()).banners()).extracting(Banner::sentence).containsExactly("1 of 6 nodes is responding. No auction can be started until more are back.");
    }

    @Test
    void shouldWarnOfAMachineThatMustNotFailOnceTheRiskLasts() {
        List<MachineRisk> risks = Stream.of("a", "b").map(name -> new MachineRisk(name, List.of(), true, List.of(), "Losing " + name + " stops it.", "Add one.")).toList();
        feed.market(new Market(null, aStatus("gavel").viewId("1.2").nodes(null).auctions(null).machineRisks(risks).build(), feed.nowMs(), ""));
        view();
        feed.pass(MachineRiskBanner.LASTING_MS);
        allSpeak();
        assertThat(view().banners()).as("a lab without a sale").isEmpty();
        List<AuctionInfo> sale = List.of(anAuction("fair-1").group(1).itemId("fair").title("Fair").active("").notice("").way(SaleWay.SILENT).build());
        feed.market(new Market(null, aStatus("gavel").viewId("1.2").nodes(null).auctions(sale).machineRisks(risks).build(), feed.nowMs(), ""));
        assertThat(view().banners()).isEmpty();
        feed.pass(MachineRiskBanner.LASTING_MS);
        allSpeak();
        assertThat(view().banners()).extracting(Banner::sentence).containsExactly("Losing a stops it. Losing b stops it. Add one.");
        feed.market(new Market(null, aStatus("gavel").viewId("1.2").nodes(null).auctions(null).build(), feed.nowMs(), ""));
        assertThat(view().banners()).isEmpty();
    }

    @Test
    void shouldSayTheLossOfMostNodesInABiddersWords() {
        view();
        for (int i = 0; i < 4; i++) {
            feed.lose(Statuses.member(i, RING), DownCause.CRASHED);
        }
        feed.say(Statuses.with(Statuses.of(4, RING, Duty.FOLLOWER, "lamp-3", null), Duty.FOLLOWER, "", List.of(), true));
        feed.say(Statuses.with(Statuses.member(5, RING), Duty.IDLE, "", List.of(), false));
        assertThat(view().banners()).extracting(Banner::sentence).containsExactly("2 of 6 nodes are responding. No auction can be started until more are back.");
        feed.market(new Market(aList(List.of(), List.of()).notice("read-only: 2 of 6 members here; switch on 2 of amber, birch and cedar").switchOn("2 of amber, birch and cedar").build(), null, feed.nowMs(), ""));
        assertThat(view().banners()).extracting(Banner::sentence)
            .as("without tables of replicas, nothing is known about the auction's voters").containsExactly("2 of 6 nodes are responding. No auction can be started until more are back.");
    }

    @Test
    void shouldNotWarnWhileANewManagerWaitsForItsPromises() {
        view();
        feed.lose(Statuses.member(0, RING), DownCause.CRASHED);
        feed.say(Statuses.with(Statuses.member(5, RING), Duty.IDLE, "", List.of(), true));
        assertThat(view().banners()).isEmpty();
        feed.pass(Sides.LASTING_MS);
        assertThat(view().banners()).extracting(Banner::sentence).anyMatch(sentence -> sentence.contains("5 of 6 nodes are responding"));
    }

    @Test
    void shouldLeaveEveryPlaceWhenTheManagerDies() {
        List<String> before = view().nodes().stream().map(NodeView::name).toList();
        feed.lose(Statuses.member(0, RING), DownCause.CRASHED);
        assertThat(view().nodes()).as("the last one names it still").extracting(NodeView::name).containsExactlyElementsOf(before);
        feed.say(Statuses.successor(Statuses.member(5, RING), Statuses.uid(1)));
        assertThat(view().nodes()).as("the last one leads to the second").extracting(NodeView::name).containsExactlyElementsOf(before);
        feed.say(Statuses.successor(Statuses.member(3, RING), Statuses.uid(1)));
        assertThat(view().nodes()).as("two name one successor").extracting(NodeView::name).containsExactlyElementsOf(before);
    }

    @Test
    void shouldForgetAGhostThatIsNoMemberAnyMoreButNotWhileNobodyIsHeard() {
        view();
        feed.lose(Statuses.member(5, RING), DownCause.SHUT_DOWN);
        feed.pass(ClusterModel.GHOST_MS + 1);
        for (int i = 0; i < 5; i++) {
            feed.say(Statuses.member(i, RING));
        }
        assertThat(view().nodes()).hasSize(5);
    }

    @Test
    void shouldKeepADeadNodeThatCanBeRestartedUntilItIsDismissed() {
        try (SimulatedFeed restartable = SimulatedFeed.open(VirtualTime.clock(), 1, 0, Statuses.uid(9), "mika")) {
            model.keepRestartable(restartable.nodes());
            view();
            feed.lose(Statuses.member(5, RING), DownCause.CRASHED);
            feed.pass(ClusterModel.GHOST_MS + 1);
            feed.say(Statuses.member(0, RING));
            assertThat(view().nodes()).hasSize(6);
            feed.dismiss(Statuses.uid(5).toString());
            assertThat(view().nodes()).hasSize(5);
        }
    }

    @Test
    void shouldAlignTheCopiesOfALogByIndex() {
        feed.say(Statuses.of(1, RING, Duty.ACTIVE, "lamp-3", log(12, 12, "1.5+", "1.6+", "1.7+", "1.8+", "1.9+", "1.10+", "1.11+", "1.12+")));
        feed.say(Statuses.of(2, RING, Duty.FOLLOWER, "lamp-3", log(11, 10, "1.4+", "1.5+", "1.6+", "1.7+", "1.8+", "1.9+", "1.10+", "1.11-")));
        List<LogCell> whole = node(1).cells();
        List<LogCell> behind = node(2).cells();
        assertThat(whole).extracting(LogCell::index).containsExactly(5L, 6L, 7L, 8L, 9L, 10L, 11L, 12L);
        assertThat(behind).extracting(LogCell::index).containsExactly(5L, 6L, 7L, 8L, 9L, 10L, 11L, 12L);
        assertThat(whole).extracting(LogCell::state).containsOnly(LogCell.State.COMMITTED);
        assertThat(behind.subList(5, 8)).extracting(LogCell::state).containsExactly(LogCell.State.COMMITTED, LogCell.State.HELD, LogCell.State.MISSING);
    }

    /** On its side of a partition it took bids that never counted. */
    @Test
    void shouldNotCallCommittedEntriesMissingSinceAFormerActiveHasALongerLog() {
        feed.say(Statuses.of(1, RING, Duty.ACTIVE, "lamp-3", new NodeStatus.LogStatus(GroupStatus.Role.LEADER, 1, 40, 2, List.of("1.39-", "1.40-"), "", null, null)));
        feed.say(Statuses.of(2, RING, Duty.ACTIVE, "lamp-3", new NodeStatus.LogStatus(GroupStatus.Role.LEADER, 2, 3, 3, List.of("1.1+", "1.2+", "2.3+"), "", null, null)));
        assertThat(node(2).cells()).extracting(LogCell::state).containsExactly(LogCell.State.COMMITTED, LogCell.State.COMMITTED, LogCell.State.COMMITTED);
        feed.say(Statuses.of(1, RING, Duty.FOLLOWER, "lamp-3", new NodeStatus.LogStatus(GroupStatus.Role.CANDIDATE, 9, 40, 2, List.of("1.39-", "1.40-"), "", null, null)));
        assertThat(node(2).cells()).as("nobody elects it").extracting(LogCell::index).containsExactly(1L, 2L, 3L);
    }

    @Test
    void shouldCallNoEntryMissingInACopyThatHasNotSpokenSince() {
        feed.say(Statuses.of(2, RING, Duty.FOLLOWER, "lamp-3", log(11, 11, "1.10+", "1.11+")));
        feed.pass(ClusterModel.TOLD_MS + 1);
        feed.say(Statuses.of(1, RING, Duty.ACTIVE, "lamp-3", log(12, 12, "1.11+", "1.12+")));
        assertThat(node(2).cells().get(7).state()).isEqualTo(LogCell.State.UNTOLD);
        feed.say(Statuses.of(2, RING, Duty.FOLLOWER, "lamp-3", log(11, 11, "1.10+", "1.11+")));
        assertThat(node(2).cells().get(7).state()).isEqualTo(LogCell.State.MISSING);
    }

    @Test
    void shouldKeepTheScriptOfAnElectionThatIsOverWithinOneFrame() {
        view();
        feed.happen(SampleElection.afterTheFirst(feed.nowMs() - 200, 6, 2));
        assertThat(view().elections().scripts()).singleElement().satisfies(script -> {
            assertThat(script.former()).isEqualTo(Statuses.uid(0));
            assertThat(script.leader()).isEqualTo(Statuses.uid(1));
        });
    }

    @Test
    void shouldSummariseAnElectionFromBeforeTheAppConnectedWithoutPlayingIt() {
        view();
        feed.remember(List.of(SampleElection.afterTheFirst(feed.nowMs() - 600_000, 5, 2)));
        assertThat(view().elections().all()).as("other nodes may still report their events").isEmpty();
        feed.pass(ElectionHistory.RECALL_MS);
        ClusterView view = view();
        assertThat(view.elections().all()).extracting(Election::sentence)
            .containsExactly("birch crashed. cedar (deef) took over as manager in 200 ms (highest ID of 4 candidates, 4 messages).");
        assertThat(view.elections().latest().orElseThrow().steps()).extracting(Step::stage).containsSubsequence(Stage.OF_ELECTION);
        assertThat(view.elections().lastOf(Statuses.uid(4))).isEqualTo(view.elections().latest());
        assertThat(view.elections().scripts()).isEmpty();
    }

    @Test
    void shouldLetTheHeartbeatRunOutUntilTheNextOneIsDue() {
        assertThat(node(2).beat()).isEqualTo(1);
        feed.pass(1_500);
        assertThat(node(2).beat()).isEqualTo(0.25);
    }

    @Test
    void shouldBeginAnewAfterAReset() {
        view();
        feed.reset();
        assertThat(view().nodes()).isEmpty();
    }

    private static NodeStatus.LogStatus log(long last, long commit, String... tail) {
        return new NodeStatus.LogStatus(GroupStatus.Role.FOLLOWER, 1, last, commit, List.of(tail), "", null, null);
    }
}
