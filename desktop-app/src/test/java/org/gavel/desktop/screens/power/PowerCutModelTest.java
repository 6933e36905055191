package org.gavel.desktop.screens.power;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;
import static org.gavel.protocol.client.AuctionListBuilder.aList;
import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;

import java.util.List;
import java.util.stream.IntStream;
import org.gavel.desktop.feed.FeedBuffer;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.power.PowerReport.Figure;
import org.gavel.desktop.screens.power.PowerReport.Stage;
import org.gavel.desktop.testing.SampleElection;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.trace.TraceEvent;
import org.junit.jupiter.api.Test;

class PowerCutModelTest {
    private static final List<NodeStatus> NODES = IntStream.range(0, 3)
            .mapToObj(i -> i == 0
                    ? Statuses.member(0, 3)
                    : Statuses.of(i, 3, i == 1 ? Duty.ACTIVE : Duty.FOLLOWER, "lamp-1", null))
            .toList();

    private final FeedBuffer feed = new FeedBuffer();
    private final ClusterModel cluster = new ClusterModel();
    private final PowerCutModel model = new PowerCutModel();
    private List<BoardLine> board = List.of();
    private long nowMs = 100_000;

    private static AuctionInfo lamp(long bids, long priceCents) {
        return anAuction("lamp-1")
                .group(2)
                .itemId("lamp")
                .title("Lamp")
                .active("00")
                .priceCents(priceCents)
                .leader("kim")
                .bids(bids)
                .endsInMs(60_000)
                .build();
    }

    private void list(AuctionInfo... auctions) {
        feed.market(new Market(
                aList(List.of(), List.of(auctions)).build(),
                aStatus("gavel").viewId("1.2").auctions(List.of(auctions)).build(),
                nowMs,
                ""));
    }

    private PowerReport tick() {
        model.update(cluster.absorb(feed.take(nowMs)), board);
        return model.report().orElse(null);
    }

    private void allRespond() {
        NODES.forEach(node -> feed.status(node, nowMs));
    }

    /** Cuts the power for 12 s. The nodes are back 2.5 s later, but the manager has not answered yet. */
    private void cutAndRestore(AuctionInfo before) {
        allRespond();
        list(before);
        assertThat(tick()).isNull();
        NODES.forEach(node -> feed.poweredOff(node.uid(), nowMs));
        assertThat(tick().headline()).isEqualTo("All 3 nodes stopped at once.");
        nowMs += 12_000;
        NODES.forEach(node -> feed.starting(node.uid(), nowMs));
        assertThat(tick().stage()).isEqualTo(Stage.STARTING);
        nowMs += 2_500;
        allRespond();
        assertThat(tick().stage())
                .as("an answer from before the cut proves nothing")
                .isEqualTo(Stage.STARTING);
    }

    @Test
    void shouldCountABidThatTheManagerHadNotListedYetButNoBidAfterTheCut() {
        board = List.of(BoardLine.of("lamp-1", "Lamp", 5_500, 4, MoneyFormat.PLAIN));
        cutAndRestore(lamp(3, 5_000));
        list(lamp(5, 6_000));
        assertThat(tick().stage()).isEqualTo(Stage.ALL_KEPT);
        assertThat(tick().figures())
                .containsExactly(
                        new Figure("0:12", "without power"),
                        new Figure("2.5 s", "to recover"),
                        new Figure("4 of 4", "bids kept"));
    }

    @Test
    void shouldMakeRoomForAnElectionAlthoughAllNodesRespond() {
        cutAndRestore(lamp(4, 5_500));
        list(lamp(4, 5_500));
        assertThat(tick().stage()).isEqualTo(Stage.ALL_KEPT);
        assertThat(tick()).isNotNull();
        TraceEvent[] election = SampleElection.afterTheFirst(nowMs, NODES.size(), 2);
        TraceEvent suspicion = TraceEvent.of(
                nowMs, Statuses.uid(1), "heartbeat", "suspected", Links.NODE_GROUP, Statuses.uid(0), "birch is silent");
        feed.events(List.of(suspicion, election[2]), 0);
        assertThat(tick()).isNull();
    }

    @Test
    void shouldReportBidsThatAreMissingAfterTheCut() {
        cutAndRestore(lamp(4, 5_500));
        list(lamp(2, 4_500));
        assertThat(tick().headline()).isEqualTo("2 bids were lost.");
        assertThat(tick().figures()).contains(new Figure("2 of 4", "bids kept"));
    }

    @Test
    void shouldNotLetALowerNewBidHideALostOne() {
        cutAndRestore(lamp(4, 9_000));
        list(lamp(4, 6_000));
        assertThat(tick().headline()).isEqualTo("1 bid was lost.");
    }

    @Test
    void shouldReportAnAuctionThatDoesNotComeBack() {
        cutAndRestore(lamp(4, 5_500));
        list();
        assertThat(tick().stage()).isEqualTo(Stage.STARTING);
        nowMs += PowerCut.MISSING_MS;
        allRespond();
        assertThat(tick().stage()).isEqualTo(Stage.SOME_LOST);
        assertThat(tick().detail()).isEqualTo("Lamp did not come back.");
    }

    @Test
    void shouldMakeRoomForTheNextFailure() {
        cutAndRestore(lamp(4, 5_500));
        list(lamp(4, 5_500));
        assertThat(tick()).isNotNull();
        feed.lost(NODES.get(1).uid(), NODES.get(1).incarnation(), DownCause.CRASHED, nowMs);
        assertThat(tick()).isNull();
    }
}
