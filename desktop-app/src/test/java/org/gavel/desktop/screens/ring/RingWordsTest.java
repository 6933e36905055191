package org.gavel.desktop.screens.ring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Partition;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.node.recording.TraceFile;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.election.ElectionState;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodePhase;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.RecordingLines;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Test;

class RingWordsTest {
    private static final int NODES = 6;

    private final FakeFeed feed = FakeFeed.ringOf(NODES);
    private final ClusterModel model = new ClusterModel();

    private ClusterView view() {
        return model.absorb(feed.take());
    }

    private String note(int number) {
        ClusterView view = view();
        NodeView node = view.node(Statuses.uid(number)).orElseThrow();
        return NodeNote.of(node, Kind.of(node, view), view, "", "").joined(" · ");
    }

    private static List<BoardLine> board(boolean paused) {
        return List.of(new BoardLine(
                "lamp-3", "Lamp", "€55", 4, "", "", 524_000, false, "", false, false, paused, MoneyFormat.PLAIN));
    }

    @Test
    void shouldSayHowLongANodeHasBeenDownOrSilent() {
        view();
        feed.lose(Statuses.member(2, NODES), DownCause.CRASHED);
        feed.pass(5_000);
        IntStream.range(0, NODES).filter(i -> i != 2 && i != 3).forEach(i -> feed.say(Statuses.member(i, NODES)));
        assertThat(note(2)).isEqualTo("Crashed · down for 5 s");
        assertThat(note(3)).isEqualTo("Not responding · last seen 5 s ago");
        assertThat(note(0)).isEqualTo("Manager · assigns idle nodes");
    }

    @Test
    void shouldBlameNoNodeWhileMostAreSilent() {
        view();
        feed.pass(5_000);
        feed.say(Statuses.member(0, NODES));
        assertThat(note(3)).isEqualTo("Out of reach · last seen 5 s ago");
    }

    @Test
    void shouldClaimNoRoleWhileTheConnectionIsLost() {
        view();
        feed.pass(5_000);
        assertThat(note(0)).isEqualTo("Unknown · last seen 5 s ago");
        assertThat(CentreText.of(view(), "", List.of()).state()).isEqualTo("Connection lost");
    }

    @Test
    void shouldDeclareNoNodeDeadWhenTheAppItselfMayBeUnplugged() {
        view();
        feed.pass(20_000);
        feed.lose(Statuses.member(0, NODES), DownCause.CRASHED);
        for (int number = 1; number < NODES; number++) {
            feed.lose(Statuses.member(number, NODES), DownCause.SILENT);
        }
        assertThat(note(0)).startsWith("Crashed");
        assertThat(note(1)).isEqualTo("Unknown · last seen 20 s ago");
    }

    @Test
    void shouldTellApartTwoNodesThatDrewTheSameName() {
        feed.say(Statuses.named(Statuses.member(1, NODES), "violet"));
        feed.say(Statuses.named(Statuses.member(2, NODES), "violet"));
        assertThat(view().nodes())
                .extracting(NodeView::name)
                .doesNotHaveDuplicates()
                .contains("violet-" + Statuses.uid(1).shortForm());
    }

    @Test
    void shouldSayThatALeaderInAnOldRecordingHasNoQuorum() throws MalformedException {
        NodeStatus.LogStatus log = new NodeStatus.LogStatus(
                GroupStatus.Role.LEADER, 1, 3, 2, List.of(), "paused: 1 of 3 voters", null, null);
        List<String> lines = List.of(
                RecordingLines.head("lab").toString(),
                RecordingLines.of(1, Statuses.of(1, NODES, Duty.ACTIVE, "lamp-3", log))
                        .toString());
        feed.say(TraceFile.of(lines).moments().get(0).status());
        assertThat(note(1)).isEqualTo("Auctioneer · no quorum");
    }

    @Test
    void shouldSayWhatABoundNodeWaitsFor() {
        NodeStatus s = Statuses.of(1, NODES, Duty.FOLLOWER, "lamp-3", null);
        feed.say(new NodeStatus(
                s.uid(),
                s.name(),
                s.address(),
                1,
                NodePhase.BOUND,
                s.role(),
                s.auctionId(),
                s.view(),
                1,
                s.inm(),
                false,
                null,
                null,
                null,
                ElectionState.IDLE,
                null,
                null,
                null,
                0,
                0,
                0,
                null));
        assertThat(note(1)).isEqualTo("Starting · waiting for its ring");
        assertThat(new Heartbeats().advance(view(), Partition.NONE)).isEmpty();
        assertThat(Arrows.of(view())).noneMatch(link -> link.from() == 1);
    }

    @Test
    void shouldShowTheAuctionAndItsClockInTheMiddle() {
        assertThat(CentreText.of(view(), "", List.of()).state()).isEqualTo("No auction is running");
        feed.say(Statuses.of(1, NODES, Duty.ACTIVE, "lamp-3", null));
        feed.say(Statuses.of(2, NODES, Duty.FOLLOWER, "lamp-3", null));
        assertThat(CentreText.of(view(), "", board(false)))
                .extracting(CentreText::title, CentreText::price, CentreText::clock, CentreText::state)
                .containsExactly("Lamp", "€55", "8:44 left", "1 auctioneer, 1 follower");
        feed.lose(Statuses.of(1, NODES, Duty.ACTIVE, "lamp-3", null), DownCause.CRASHED);
        assertThat(CentreText.of(view(), "", board(true)))
                .extracting(CentreText::clock, CentreText::state)
                .containsExactly("Paused at 8:44", "Electing an auctioneer");
    }
}
