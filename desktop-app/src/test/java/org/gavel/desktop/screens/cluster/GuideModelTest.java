package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.desktop.screens.cluster.GuideModel.State.DONE;
import static org.gavel.desktop.screens.cluster.GuideModel.State.OFFERED;
import static org.gavel.desktop.screens.cluster.GuideModel.State.WAITING;
import static org.gavel.protocol.client.AuctionListBuilder.aList;

import java.util.ArrayList;
import java.util.List;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.SampleElection;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.ui.BidPanel;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.node.recording.InferredElections;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.junit.jupiter.api.Test;

/** Tests what the guide offers and ticks, without a window. */
class GuideModelTest {
    private static final int RING = 6;
    private static final long AUCTION_GROUP = 77;
    private static final BoardLine LAMP = new BoardLine(
            "lamp-1", "Lamp", "€50", -1, "", "€55", 540_000, false, "", false, false, false, MoneyFormat.PLAIN);

    private final List<TraceEvent> terms = new ArrayList<>();
    private final ClusterModel cluster = new ClusterModel();
    private FakeFeed feed = FakeFeed.ringOf(RING);
    private FeedMode mode = FeedMode.LIVE;
    private boolean readOnly;
    private final GuideModel guide = new GuideModel(node -> NodeAction.KILL.whyNot(node, feed, mode, readOnly));

    private List<GuideModel.State> states(BoardLine line, boolean hasBid) {
        feed.market(new Market(aList(List.of(), List.of()).build(), null, feed.nowMs(), ""));
        guide.update(cluster.absorb(feed.take()), line, BidPanel.Progress.NONE, hasBid);
        return guide.steps().stream().map(GuideModel.Step::state).toList();
    }

    private boolean isPossible() {
        states(null, false);
        return guide.isPossible();
    }

    private void startAuction() {
        for (int i = 1; i <= 4; i++) {
            feed.say(Statuses.of(i, RING, i == 1 ? Duty.ACTIVE : Duty.FOLLOWER, "lamp-1", null));
        }
    }

    @Test
    void shouldOfferEachStepOnlyOnceItCanWork() {
        assertThat(states(null, false)).containsExactly(OFFERED, WAITING, WAITING);
        startAuction();
        assertThat(states(LAMP, false)).containsExactly(DONE, OFFERED, OFFERED);
        assertThat(guide.steps())
                .extracting(GuideModel.Step::detail)
                .containsExactly(
                        "Lamp runs on 4 nodes",
                        "Bid €55 and watch nodes store it",
                        "Crash cedar and watch the election");
        assertThat(states(LAMP, true)).containsExactly(DONE, DONE, OFFERED);
        assertThat(guide.progress()).isEqualTo("2 of 3 steps done");
    }

    @Test
    void shouldNotOfferAnAuctionToTooFewIdleNodes() {
        feed = FakeFeed.ringOf(3);
        assertThat(states(null, false)).containsOnly(WAITING);
        assertThat(guide.steps().get(0).detail()).isEqualTo("Needs 3 idle nodes, and has 2");
    }

    @Test
    void shouldOfferAnotherAuctionIfTheFirstEndsBeforeTheKill() {
        startAuction();
        states(LAMP, true);
        for (int i = 1; i <= 4; i++) {
            feed.say(Statuses.member(i, RING));
        }
        assertThat(states(LAMP, true)).containsExactly(OFFERED, DONE, WAITING);
    }

    @Test
    void shouldNotCountTheManagersCrashAsTheLastStep() {
        startAuction();
        states(LAMP, true);
        feed.happen(SampleElection.afterTheFirst(feed.nowMs(), RING, 2));
        states(LAMP, true);
        feed.pass(3_000);
        assertThat(cluster.absorb(feed.take()).elections().all()).hasSize(1);
        assertThat(states(LAMP, true).get(2)).isNotEqualTo(DONE);
    }

    @Test
    void shouldNotCountTheReElectionOfTheSameAuctioneerAsTheLastStep() {
        startAuction();
        states(LAMP, true);
        guide.onKilled(Statuses.uid(1));
        elect(1, 1);
        elect(1, 2);
        assertThat(cluster.absorb(feed.take()).elections().all())
                .extracting(election -> election.account().cause())
                .containsExactly(ElectionAccount.Cause.FIRST, ElectionAccount.Cause.ITSELF);
        assertThat(states(LAMP, true).get(2)).isEqualTo(OFFERED);

        elect(2, 3);
        assertThat(states(LAMP, true).get(2)).isEqualTo(DONE);
        assertThat(guide.steps().get(2).detail()).endsWith(" took over from cedar");
    }

    /** Reports that this node has become the auctioneer, and waits until its election is over. */
    private void elect(int node, long epoch) {
        Uid leader = Statuses.uid(node);
        terms.add(TraceEvent.of(feed.nowMs(), leader, "replication", "serving", AUCTION_GROUP, leader, "serving")
                .with(AUCTION_GROUP, epoch, 0, null));
        feed.happen(InferredElections.complete(terms).get(terms.size() - 1));
        states(LAMP, true);
        feed.pass(4_000);
        startAuction();
        states(LAMP, true);
    }

    @Test
    void shouldNotOfferToKillAnAuctioneerThatAllowsNoFaults() {
        startAuction();
        feed.say(Statuses.allowingFaults(Statuses.of(1, RING, Duty.ACTIVE, "lamp-1", null), false));
        assertThat(states(LAMP, true)).containsExactly(DONE, DONE, WAITING);
        assertThat(guide.steps().get(2).detail()).isEqualTo("cedar does not allow faults");
    }

    @Test
    void shouldNotApplyWhereNoNodeCanBeKilled() {
        assertThat(isPossible()).isTrue();
        readOnly = true;
        assertThat(isPossible()).isFalse();
        readOnly = false;
        mode = FeedMode.REPLAY;
        assertThat(isPossible()).isFalse();
        mode = FeedMode.LIVE;
        for (int i = 0; i < RING; i++) {
            feed.say(Statuses.allowingFaults(Statuses.member(i, RING), false));
        }
        assertThat(isPossible()).isFalse();
    }
}
