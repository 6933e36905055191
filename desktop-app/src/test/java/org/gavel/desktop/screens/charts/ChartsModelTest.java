package org.gavel.desktop.screens.charts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;
import static org.gavel.protocol.client.AuctionListBuilder.aList;

import java.util.ArrayList;
import java.util.List;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.feed.NodeReport;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.testing.Statuses;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.junit.jupiter.api.Test;

class ChartsModelTest {
    private static final int RING = 4;
    private final ClusterModel cluster = new ClusterModel();
    private final ChartsModel charts = new ChartsModel();
    private long nowMs = 100_000;

    /** A second later, a ring with one auction. */
    private void second(boolean heard, Market market, long... roundTripsMicros) {
        nowMs += 1_000;
        List<NodeReport> reports = new ArrayList<>();
        for (int i = 0; i < RING; i++) {
            NodeStatus s = Statuses.of(i, RING, i == 0 ? Duty.INM : i == 1 ? Duty.ACTIVE : Duty.FOLLOWER, i == 0 ? "" : "lamp-1", null);
            NodeStatus.Details d = s.details();
            NodeStatus.LinkReport link = new NodeStatus.LinkReport(20, 15, 0, 3, 0, 0, 4, roundTripsMicros.length == 0 ? 210 : roundTripsMicros[i]);
            NodeStatus told = new NodeStatus(s.uid(), s.name(), s.address(), s.incarnation(), s.phase(), s.role(), s.auctionId(), s.view(), s.epoch(), s.inm(),
                s.caretaker(), s.successor(), s.predecessor(), s.suspicions(), s.election(), s.ringLog(), s.auction(), s.lastHeardMs(), s.datagramsSent(),
                s.datagramsResent(), s.sentAtMs(), new NodeStatus.Details(d.allowFaults(), d.heartbeatMs(), d.elections(), link, d.ringLog(), d.auctionLog(), d.participants(), d.suspicionWhys(), null, null, null, null, 0));
            reports.add(new NodeReport(told, heard ? nowMs : 100_000, heard ? 0 : 100_001, heard ? DownCause.SILENT : DownCause.CRASHED, NodePower.ON));
        }
        charts.tick(cluster.absorb(new FeedFrame(nowMs, false, reports, List.of(), List.of(), 0, 0, 0, market, "")));
    }

    private Market bids(long bids) {
        return new Market(aList(List.of(), List.of(anAuction("lamp-1").group(2).itemId("lamp").title("Banker's lamp").active("00").priceCents(4_000).bids(bids).endsInMs(60_000).build())).build(), null, nowMs, "");
    }

    private static List<Double> values(TimeSeries series) {
        return series.since(Long.MIN_VALUE).stream().map(TimeSeries.Point::value).toList();
    }

    @Test
    void shouldNotTellBidsOfBeforeTheWindowCameAsTheWorkOfOneSecond() {
        second(true, Market.NONE);
        second(true, bids(27));
        second(true, bids(33));
        assertThat(values(charts.bids())).containsExactly(0.0, 3.0);
    }

    @Test
    void shouldCountNoBidTwiceWhenANewManagerHasNotHeardOfThemYet() {
        second(true, bids(27));
        second(true, bids(0));
        second(true, bids(30));
        assertThat(values(charts.bids())).containsExactly(0.0, 0.0, 1.0);
    }

    @Test
    void shouldShowASteadyAuctionAsSteadyThoughItIsToldEveryTwoSeconds() {
        for (int told = 0; told <= 40; told += 4) {
            second(true, bids(told));
            second(true, bids(told));
        }
        assertThat(values(charts.bids()).subList(RecentRate.POINTS, 22)).containsOnly(2.0);
    }

    @Test
    void shouldShowNoFigureRatherThanZeroWhileNobodyIsHeard() {
        second(true, bids(1));
        second(false, bids(1));
        assertThat(List.of(charts.bids(), charts.roundTrip(), charts.resends(), charts.heartbeatAge())).noneMatch(TimeSeries::isLive);
        assertThat(charts.markers(0)).extracting(Marker::name).containsExactly("No response");
        assertThat(List.of(charts.bids().since(Long.MIN_VALUE).size(), charts.resends().since(Long.MIN_VALUE).size(), charts.heartbeatAge().since(Long.MIN_VALUE).size())).containsOnly(1);
        second(true, bids(40));
        assertThat(charts.bids().isLive()).isTrue();
        assertThat(charts.bids().since(0)).as("no line crosses the outage").allMatch(TimeSeries.Point::afterGap);
        assertThat(values(charts.bids())).as("nobody knows when the others came").containsExactly(0.0, 0.0);
    }

    @Test
    void shouldTakeTheMiddleOfTheRoundTripsWithoutThoseThatHaveNone() {
        second(true, Market.NONE, 0, 0, 0, 0);
        second(true, Market.NONE, 0, 240_000, 900, 400);
        assertThat(values(charts.roundTrip())).containsExactly(0.9);
        second(true, Market.NONE, 0, 0, 0, 0);
        assertThat(charts.roundTrip().since(Long.MIN_VALUE).size()).as("none is not 0 ms").isEqualTo(1);
    }

    @Test
    void shouldNotRepeatARoundTripThatNobodyHasMeasuredAgain() {
        second(true, Market.NONE, 130_000, 130_000, 130_000, 130_000);
        assertThat(values(charts.roundTrip())).as("the age of a first value is unknown").isEmpty();
        for (int i = 0; i < 20; i++) {
            second(true, Market.NONE, 130_000, 130_000, 130_000, 400);
        }
        assertThat(values(charts.roundTrip())).containsExactly(0.4, 0.4, 0.4);
        assertThat(charts.roundTrip().isLive()).isFalse();
    }

    @Test
    void shouldLeaveAGapInTheBidsWhileTheManagerDoesNotAnswer() {
        second(true, bids(1));
        second(true, bids(1).withTrouble("no manager"));
        assertThat(charts.bids().isLive()).isFalse();
        assertThat(charts.resends().isLive()).isTrue();
        second(true, bids(40));
        assertThat(values(charts.bids())).as("the other bids are not drawn at the wrong time").containsExactly(0.0, 0.0);
    }

    @Test
    void shouldKeepEightHoursInBoundedMemoryAndTheLastMinutesSecondBySecond() {
        TimeSeries series = new TimeSeries();
        for (int second = 0; second < 8 * 3_600; second++) {
            series.add(second * 1_000L, second < 1_000 ? 7 : 1);
            assertThat(series.since(Long.MIN_VALUE).size()).isLessThanOrEqualTo(TimeSeries.FINE_MAX + TimeSeries.COARSE_MAX);
        }
        long end = (8 * 3_600 - 1) * 1_000L;
        assertThat(series.since(end - 60_000)).hasSize(61);
        assertThat(series.since(Long.MIN_VALUE).get(0).value()).as("the oldest are still there, as means").isEqualTo(7);
        assertThat(series.since(Long.MIN_VALUE)).isSortedAccordingTo((a, b) -> Long.compare(a.atMs(), b.atMs()));
    }
}
