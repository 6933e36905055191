package org.gavel.desktop.screens.charts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Step;
import org.gavel.desktop.model.faults.UserFaults;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.explain.ElectionMessages;
import org.gavel.protocol.explain.FailoverTime;
import org.gavel.protocol.explain.HigherIds;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.TracedCommit;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.Succession;
import org.junit.jupiter.api.Test;

class MarkersTest {
    private final ClusterView view =
            new ClusterModel().absorb(FakeFeed.ringOf(3).take());

    private ChartedFailover failover(Cause cause, long sinceMs, long atMs) {
        ElectionAccount account = new ElectionAccount(
                Links.RING_GROUP,
                1,
                2,
                Statuses.uid(1),
                Statuses.uid(0),
                1,
                cause,
                sinceMs,
                atMs,
                atMs - sinceMs,
                Succession.Phases.NONE,
                FailoverTime.withoutPhases(atMs - sinceMs),
                List.of(),
                ElectionMessages.NONE,
                1,
                0,
                false,
                false,
                false,
                null,
                null,
                HigherIds.NONE);
        return ChartedFailover.of(new Election(account, "summary", List.of(), List.of(), Map.of()), view);
    }

    private static TraceEvent committed(long atMs, TracedCommit.Bid bid) {
        return TraceEvent.of(atMs, Statuses.uid(1), "replication", "committed", 2, Uid.NOBODY, "")
                .about(new TracedCommit(bid, null, null).at(9));
    }

    @Test
    void shouldTimeAFailoverFromTheFirstSuspicionAndOnlyIfThatIsKnown() {
        ChartedFailover timed = failover(Cause.ENDED, 1_000, 1_940);
        assertThat(List.of(timed.change(), timed.duration(), timed.marker().name()))
                .containsExactly("birch → cedar", "0.9 s", "cedar took over");
        assertThat(failover(Cause.UNKNOWN, 1_000, 1_940).duration()).isEqualTo("not timed");
    }

    @Test
    void shouldGiveCrowdedElectionsOneNameAndKeepThatOfAnOutage() {
        List<Marker> markers = List.of(
                failover(Cause.ENDED, 40, 41).marker(),
                new Marker(200, 240, "Power off", null),
                failover(Cause.ENDED, 250, 251).marker(),
                failover(Cause.ENDED, 255, 256).marker(),
                failover(Cause.ENDED, 260, 261).marker());
        assertThat(new MarkerNames(400, ms -> ms, text -> 80).place(markers))
                .extracting(MarkerNames.Name::text)
                .containsExactly("cedar took over", "Power off", "3 elections");
    }

    @Test
    void shouldMarkABidThatWasNotTracedButNoBidFromBeforeTheAppOpened() {
        BidTimes bids = new BidTimes();
        bids.watch(List.of(BoardLine.of("lamp-1", "Lamp", 5_000, 3, MoneyFormat.PLAIN)), 1_000);
        bids.watch(List.of(BoardLine.of("lamp-1", "Lamp", 5_500, 4, MoneyFormat.PLAIN)), 2_000);
        bids.addAll(List.of(committed(2_950, new TracedCommit.Bid(60_00, true))));
        bids.watch(List.of(BoardLine.of("lamp-1", "Lamp", 6_000, 5, MoneyFormat.PLAIN)), 3_000);
        assertThat(bids.between(0, 9_000)).containsExactly(2_000L, 2_950L);
    }

    @Test
    void shouldKeepARememberedBidAtTheTimeOfItsCommit() {
        BidTimes bids = new BidTimes();
        bids.addAll(List.of(
                committed(133_000, new TracedCommit.Bid(55_00, true)),
                committed(134_000, new TracedCommit.Bid(50_00, false)),
                committed(38_000, null)));
        assertThat(bids.between(0, 200_000)).containsExactly(133_000L);
    }

    @Test
    void shouldTellAHandoverFromAFailure() {
        assertThat(failover(Cause.YIELDED, 1_000, 1_095).role()).isEqualTo("Manager · handover, no failure");
        assertThat(failover(Cause.ENDED, 1_000, 1_095).role()).isEqualTo("Manager");
    }

    @Test
    void shouldStartAReplayAfterALongWaitForNodes() {
        ElectionAccount account =
                failover(Cause.ENDED, 10_000, 23_000).election().account();
        assertThat(new Election(account, "", List.of(tokensAt(22_000)), List.of(), Map.of()).fromMs())
                .isEqualTo(20_500);
        assertThat(new Election(account, "", List.of(tokensAt(11_000)), List.of(), Map.of()).fromMs())
                .isEqualTo(8_500);
    }

    private static Step tokensAt(long atMs) {
        return new Step("", Stage.TOKENS, new Step.Caption("", ""), 1, atMs, List.of(), List.of(), Step.Cast.NONE);
    }

    @Test
    void shouldMarkTheUsersFaultsInThePeriodOnShow() {
        ChartsModel charts = new ChartsModel();
        long nowMs = view.nowMs();
        charts.tick(view);

        charts.setFaults(List.of(
                new UserFaults.Fault(nowMs - 70_000, "You killed birch", Uid.NOBODY),
                new UserFaults.Fault(nowMs, "You killed amber", Uid.NOBODY)));

        assertThat(charts.markers(nowMs - 60_000)).containsExactly(new Marker(nowMs, nowMs, "You killed amber", null));
    }
}
