package org.gavel.desktop.model.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;

import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.junit.jupiter.api.Test;

class CountdownTest {
    private static final NodeStatus AUCTIONEER = Statuses.of(1, 2, Duty.ACTIVE, "lamp-1", null);

    private final FakeFeed feed = new FakeFeed();
    private final ClusterModel model = new ClusterModel();
    private final Countdown clock = new Countdown();
    private long leftMs;
    private long listedMs;
    private long atMs;

    /** The manager lists this time. */
    private void report(long newLeftMs) {
        listedMs = newLeftMs;
        event(newLeftMs);
    }

    /** An event of the auction carries this time. */
    private void event(long newLeftMs) {
        leftMs = newLeftMs;
        atMs = feed.nowMs();
    }

    private long after(long ms, boolean auctioneerResponds) {
        feed.pass(ms);
        feed.say(Statuses.member(0, 2));
        if (auctioneerResponds) {
            feed.say(AUCTIONEER);
        }
        AuctionInfo info = anAuction("lamp-1")
                .group(2)
                .itemId("lamp")
                .title("Lamp")
                .active("00")
                .priceCents(4_000)
                .endsInMs(listedMs)
                .build();
        return clock.update(info, leftMs, atMs, model.absorb(feed.take()));
    }

    @Test
    void shouldPauseWithoutAnAuctioneerAndResumeWithoutJumpingBack() {
        report(60_000);
        assertThat(after(1_000, true)).isEqualTo(59_000);
        feed.lose(AUCTIONEER, DownCause.CRASHED);
        assertThat(after(30_000, false)).isEqualTo(59_000);
        assertThat(clock.isStopped()).isTrue();
        assertThat(after(1_000, true)).as("the report predates the stop").isEqualTo(59_000);
        report(62_000);
        assertThat(after(0, true)).isEqualTo(59_000);
        assertThat(clock.isStopped()).isFalse();
        assertThat(after(2_000, true)).isEqualTo(59_000);
        assertThat(after(2_000, true)).as("the nodes' own time").isEqualTo(58_000);
    }

    @Test
    void shouldStopWhenTheAuctioneersHeartbeatIsLate() {
        report(60_000);
        after(0, true);
        assertThat(after(2_000, false)).isEqualTo(58_000);
        assertThat(after(1_000, false)).isEqualTo(58_000);
    }

    @Test
    void shouldNotCountARepeatedReportAsNew() {
        report(60_000);
        after(1_500, true);
        report(60_000);
        assertThat(after(400, true)).isEqualTo(58_100);
    }

    @Test
    void shouldNotGoBackToAReportThatIsOlderThanABid() {
        report(60_000);
        after(1_500, true);
        event(58_500);
        after(500, true);
        report(60_000);
        assertThat(after(100, true)).isEqualTo(57_900);
    }

    @Test
    void shouldKeepCountingWhileANewManagerKnowsNoTime() {
        report(60_000);
        after(0, true);
        report(Countdown.UNKNOWN);
        assertThat(after(2_000, true)).isEqualTo(58_000);
    }

    @Test
    void shouldNotJumpBackAfterAFailoverThatWasOverBetweenTwoTicks() {
        report(60_000);
        after(1_000, true);
        feed.lose(AUCTIONEER, DownCause.CRASHED);
        feed.say(Statuses.of(2, 3, Duty.ACTIVE, "lamp-1", null));
        assertThat(after(1_000, false)).isEqualTo(58_000);
        report(61_000);
        assertThat(after(0, false)).isEqualTo(58_000);
    }

    @Test
    void shouldShowAnExtensionAtOnce() {
        report(5_000);
        after(1_000, true);
        report(10_000);
        assertThat(after(0, true)).isEqualTo(10_000);
    }
}
