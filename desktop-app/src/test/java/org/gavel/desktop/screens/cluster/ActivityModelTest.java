package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.faults.UserFaults;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.SampleElection;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.ui.BidPanel;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.explain.ElectionMessages;
import org.gavel.protocol.explain.FailoverTime;
import org.gavel.protocol.explain.HigherIds;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Finding;
import org.gavel.protocol.wire.Succession;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the sentences of the Activity list, without a window. */
class ActivityModelTest {
    private static final int RING = 6;

    private final FakeFeed feed = FakeFeed.ringOf(RING);
    private final ClusterModel cluster = new ClusterModel();
    private final ActivityModel activity = new ActivityModel();
    private final UserFaults faults = new UserFaults();
    private List<BidPanel.Bid> bids = List.of();

    private List<String> lines() {
        FeedFrame frame = feed.take();
        ClusterView view = cluster.absorb(frame);
        activity.absorb(new Tick(view, frame.events(), List.of(), frame.reset()));
        return activity.entries(view, List.of(), bids, faults.all(), StoryLines.NONE).stream()
                .map(entry -> entry.headline() + " / " + entry.detail())
                .toList();
    }

    @BeforeEach
    void seeTheRing() {
        assertThat(lines()).isEmpty();
    }

    private void electAnotherManager() {
        feed.lose(Statuses.member(0, RING), DownCause.CRASHED);
        feed.happen(SampleElection.afterTheFirst(feed.nowMs(), RING, 2));
        lines();
        feed.pass(3_000);
    }

    @Test
    void shouldListTheNewLeaderAboveTheCrash() {
        electAnotherManager();
        assertThat(lines())
                .containsExactly(
                        "cedar took over after 200\u00a0ms / Manager: highest ID of 5 candidates",
                        "birch crashed / It was the manager");
    }

    @Test
    void shouldNameTheOfficeOfANodeThatCrashedBeforeItReportedItsElection() {
        electAnotherManager();
        lines();
        feed.pass(1_000);
        feed.lose(Statuses.member(1, RING), DownCause.CRASHED);
        assertThat(lines())
                .startsWith(
                        "cedar crashed / It was the manager",
                        "cedar took over after 200\u00a0ms / Manager: highest ID of 5 candidates");
    }

    @Test
    void shouldCallACrashACrashIfTheAppMissedTheRestartAfterAShutdown() {
        feed.lose(Statuses.member(2, RING), DownCause.SHUT_DOWN);
        lines();
        feed.pass(5_000);
        feed.happen(TraceEvent.of(feed.nowMs(), Statuses.uid(2), "discovery", "start", 0, Uid.NOBODY, "starts"));
        feed.pass(1_000);
        feed.happen(TraceEvent.of(feed.nowMs(), Statuses.uid(1), "heartbeat", "dead", 0, Statuses.uid(2), "")
                .with(new Finding(FailureCause.PORT_UNREACHABLE, true, true)));
        assertThat(lines())
                .containsExactly(
                        "amber crashed / ", "amber responded again / Its ID is cdde", "amber shut down / It was idle");
        assertThat(cluster.absorb(feed.take())
                        .node(Statuses.uid(2))
                        .orElseThrow()
                        .why())
                .isEqualTo("its process has exited");
    }

    @Test
    void shouldKeepElectionsOnTheListHoweverManyBidsThereAre() {
        electAnotherManager();
        bids = LongStream.iterate(100, seq -> seq - 1)
                .limit(100)
                .mapToObj(seq -> new BidPanel.Bid(seq, feed.nowMs() + seq, "tove", seq == 100, "€" + seq))
                .toList();
        faults.add(new UserFaults.Fault(feed.nowMs() + 100, "You paused amber", Uid.NOBODY));
        assertThat(lines())
                .containsExactly(
                        "You bid €100 / Accepted and stored by a majority",
                        "You paused amber / ",
                        "99 bids, up to €99 / The last one is from tove",
                        "cedar took over after 200\u00a0ms / Manager: highest ID of 5 candidates",
                        "birch crashed / It was the manager");
    }

    @Test
    void shouldSayThatANodeWasTheAuctioneerIfItsSuccessorIsSeenBeforeItsCrash() {
        feed.say(auctioneer(1, 1));
        feed.say(auctioneer(2, 2));
        lines();
        feed.lose(auctioneer(1, 1), DownCause.CRASHED);
        assertThat(lines()).contains(Statuses.name(1) + " crashed / It was the auctioneer of lamp-1");
    }

    private static NodeStatus auctioneer(int node, long epoch) {
        NodeStatus.LogStatus log =
                new NodeStatus.LogStatus(GroupStatus.Role.LEADER, epoch, 1, 1, List.of(epoch + ".1+"), "", null, null);
        return Statuses.of(node, RING, Duty.ACTIVE, "lamp-1", log);
    }

    @Test
    void shouldNotCallSilenceACrash() {
        feed.lose(Statuses.member(2, RING), DownCause.SILENT);
        assertThat(lines()).containsExactly("amber stopped responding / It was idle");
        feed.pass(100);
        feed.say(Statuses.member(2, RING));
        assertThat(lines()).first().isEqualTo("amber responded again / Its ID is cdde");
    }

    @Test
    void shouldGiveNodesThatFailTogetherOneEntry() {
        for (int i = 1; i <= 3; i++) {
            feed.lose(Statuses.member(i, RING), DownCause.SILENT);
        }
        assertThat(lines()).singleElement().asString().startsWith("3 nodes stopped responding");
    }

    @Test
    void shouldListAnAuctionsStartOnceAndForgetItForAnotherCluster() {
        for (int i = 1; i <= 4; i++) {
            feed.happen(TraceEvent.of(feed.nowMs(), Statuses.uid(i), "auction", "assigned", 7, Uid.NOBODY, "assigned"));
        }
        assertThat(lines()).singleElement().asString().startsWith("Auction started");
        feed.reset();
        assertThat(lines()).isEmpty();
    }

    @Test
    void shouldExplainAHandoverAndWhyAHigherIdWasNoCandidate() {
        ClusterView view = cluster.absorb(feed.take());
        List<Uid> ids = view.nodes().stream().map(NodeView::uid).sorted().toList();
        assertThat(detail(view, Links.RING_GROUP, Cause.YIELDED, ids.get(4), ids.subList(3, RING)))
                .isEqualTo("Manager: handover from " + view.nameOf(ids.get(4)) + " to a higher ID");
        assertThat(detail(view, 77, Cause.ENDED, ids.get(5), ids.subList(0, 3)))
                .isEqualTo("Highest ID of 3 candidates; " + view.nameOf(ids.get(5)) + " was presumed dead at the time");
        assertThat(detail(view, 77, Cause.ENDED, ids.get(0), ids.subList(1, 4)))
                .isEqualTo("Highest ID of 3 candidates");
    }

    private static String detail(ClusterView view, long group, Cause cause, Uid former, List<Uid> candidates) {
        Uid leader = candidates.get(candidates.size() - 1);
        ElectionAccount account = new ElectionAccount(
                group,
                1,
                2,
                leader,
                former,
                1,
                cause,
                0,
                9,
                9 - 0,
                Succession.Phases.NONE,
                FailoverTime.withoutPhases(9),
                candidates,
                ElectionMessages.NONE,
                1,
                0,
                false,
                false,
                false,
                null,
                null,
                HigherIds.NONE);
        return ActivityModel.leader(new Election(account, "", List.of(), List.of(), Map.of()), view, Map.of())
                .detail();
    }
}
