package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.election.ElectionState;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodePhase;
import org.gavel.protocol.monitor.NodeStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the Cluster screen says and allows, without a toolkit. */
class ClusterWordsTest {
    private final FakeFeed feed = FakeFeed.ringOf(6);
    private final ClusterModel model = new ClusterModel();

    private NodeView node(int i) {
        return model.absorb(feed.take()).node(Statuses.uid(i)).orElseThrow();
    }

    private Optional<String> whyNot(NodeAction action, int i, boolean readOnly) {
        return action.whyNot(node(i), feed, FeedMode.LIVE, readOnly);
    }

    @ParameterizedTest
    @EnumSource(value = NodeAction.class, names = {"KILL", "PAUSE", "ISOLATE"})
    void shouldSayThatANodeWithoutAllowFaultsObeysNone(NodeAction action) {
        assertThat(whyNot(action, 2, false)).isEmpty();
        feed.say(Statuses.allowingFaults(Statuses.member(2, 6), false));
        assertThat(whyNot(action, 2, false)).hasValueSatisfying(why -> assertThat(why).contains("without --allow-faults"));
    }

    @ParameterizedTest
    @EnumSource(value = NodeAction.class, names = {"KILL", "PAUSE", "ISOLATE", "RESTART", "FORGET"})
    void shouldAllowNothingInAReadOnlyWindow(NodeAction action) {
        assertThat(whyNot(action, 2, true)).hasValueSatisfying(why -> assertThat(why).contains("--read-only"));
    }

    @Test
    void shouldForgetOnlyTheDeadAndKillOnlyTheLiving() {
        assertThat(whyNot(NodeAction.FORGET, 3, false)).isPresent();
        feed.lose(Statuses.member(3, 6), DownCause.CRASHED);
        assertThat(whyNot(NodeAction.FORGET, 3, false)).isEmpty();
        assertThat(whyNot(NodeAction.KILL, 3, false)).isPresent();
    }

    @Test
    void shouldStartOnlyTheDeadOfASimulationAgain() {
        feed.whyNoRestart("");
        assertThat(NodeAction.RESTART.whyNot(node(2), feed, FeedMode.SIMULATION, false)).hasValueSatisfying(why -> assertThat(why).startsWith("amber is running"));
        feed.lose(Statuses.member(2, 6), DownCause.CRASHED);
        assertThat(NodeAction.RESTART.whyNot(node(2), feed, FeedMode.SIMULATION, false)).isEmpty();
    }

    @Test
    void shouldNameNodeAndRoleBeforeAKill() {
        feed.say(Statuses.of(2, 6, Duty.ACTIVE, "lamp-3", null));
        assertThat(NodeAction.KILL.question(node(2), List.of())).isEqualTo("Kill amber (auctioneer of lamp-3)?");
    }

    @ParameterizedTest
    @EnumSource(InspectorSection.class)
    void shouldFillEveryTabWithValuesThatHaveAMeaning(InspectorSection tab) {
        ClusterView view = model.absorb(feed.take());
        List<InspectorRow> rows = InspectorModel.rows(tab, view.nodes().get(0), view);
        assertThat(rows).isNotEmpty().allMatch(row -> row.meaning().endsWith(".") && !row.value().isEmpty());
    }

    @ParameterizedTest
    @EnumSource(InspectorSection.class)
    void shouldReadTheStatusOfAnOlderNodeWithoutDetails(InspectorSection tab) {
        NodeStatus s = Statuses.member(1, 6);
        feed.say(new NodeStatus(s.uid(), s.name(), s.address(), s.incarnation(), s.phase(), s.role(), "", s.view(), 1, s.inm(), false, null, null, null,
            ElectionState.IDLE, null, null, null, 0, 0, 0, null));
        ClusterView view = model.absorb(feed.take());
        assertThat(InspectorModel.rows(tab, view.node(Statuses.uid(1)).orElseThrow(), view)).isNotEmpty();
    }

    @Test
    void shouldSayWhatABoundNodeWaitsForAndTheWayOut() {
        NodeStatus s = Statuses.of(1, 6, Duty.FOLLOWER, "lamp-3", null);
        feed.say(new NodeStatus(s.uid(), s.name(), s.address(), s.incarnation(), NodePhase.BOUND, s.role(), s.auctionId(), s.view(), 1, s.inm(), false, null, null, null,
            ElectionState.IDLE, null, null, null, 0, 0, 0, null));
        assertThat(InspectorModel.rows(InspectorSection.DISCOVERY, node(1), model.absorb(feed.take()))).anySatisfy(row ->
            assertThat(row.meaning()).contains("waits for that auction's ring", "restart it"));
    }
}
