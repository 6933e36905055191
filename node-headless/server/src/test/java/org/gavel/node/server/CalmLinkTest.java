package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Followers give up a silent auctioneer sooner on a calm link, and only there. */
class CalmLinkTest {
    private static final String LAMP = "lamp-1";
    private static final long PAST_START_UP_MS = 61_000;
    /** A pause of this length outlasts the short patience, but not the long one. */
    private static final long STALL_MS = 480;

    private static final long QUICK_FAILOVER_MS = 400;

    private SimulatedCluster cluster;
    private Bidder bidder;
    private long cents;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, TestProfile.size(3, 30));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldReplaceAnUnpluggedAuctioneerQuicklyAfterAQuietMinute(long seed) {
        startAuction(seed, 7, Faults.NONE);
        cluster.run(PAST_START_UP_MS);
        bid();

        cluster.active(LAMP).host.powerOff();

        assertThat(bid()).isLessThan(QUICK_FAILOVER_MS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldDoSoAsSoonAsTheNodesHaveWarmedUpHoweverSlowTheirStartWas(long seed) {
        startAuction(new SimulatedCluster(seed).onOneMachine(), 7, Faults.NONE);
        cluster.alive().forEach(node -> node.host.pause(700));
        cluster.run(2_000);
        cluster.alive().forEach(node -> node.host.execute(node.node::onWarmedUp));
        bid();

        cluster.active(LAMP).host.pause(60_000);

        assertThat(bid()).isLessThan(QUICK_FAILOVER_MS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepAnAuctioneerThatStallsWhileTheNodesStart(long seed) {
        startAuction(seed, 7, Faults.NONE);

        assertThat(survivesAStall()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepAnAuctioneerThatStallsOnWifi(long seed) {
        startAuction(seed, 7, Faults.NONE.withDelayNs(1_000_000, 4_000_000));
        cluster.run(PAST_START_UP_MS);

        assertThat(survivesAStall()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepAnAuctioneerThatStallsOnAQuickLinkThatHasJustLostDatagrams(long seed) {
        startAuction(seed, 7, Faults.NONE);
        cluster.run(PAST_START_UP_MS);
        cluster.net.faults(Faults.NONE.withLoss(20));
        for (int i = 0; i < 100; i++) {
            bid();
            cluster.run(100);
        }
        cluster.net.faults(Faults.NONE);
        cluster.run(10_000);

        assertThat(survivesAStall()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNotTakeTheRestartOfACrashedNodeForAFalseSuspicion(long seed) {
        startAuction(new SimulatedCluster(seed).onOneMachine(), 5, Faults.NONE);
        cluster.run(PAST_START_UP_MS);
        Running crashed = cluster.active(LAMP);
        crashed.host.crash();
        bid();
        cluster.restartWithDisk(crashed);
        cluster.run(PAST_START_UP_MS);
        bid();

        cluster.active(LAMP).host.pause(60_000);

        assertThat(bid()).isLessThan(QUICK_FAILOVER_MS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldWaitLongerForSomeMinutesAfterAFalseSuspicion(long seed) {
        startAuction(seed, 5, Faults.NONE);
        cluster.run(PAST_START_UP_MS);
        assertThat(survivesAStall()).isFalse();

        cluster.run(120_000);
        assertThat(survivesAStall()).isTrue();

        cluster.run(200_000);
        bid();
        cluster.active(LAMP).host.powerOff();
        assertThat(bid()).isLessThan(QUICK_FAILOVER_MS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepTheAuctioneerOnACableThatLosesDatagrams(long seed) {
        startAuction(seed, 7, Faults.NONE);
        cluster.run(PAST_START_UP_MS);
        long epoch = epoch();

        cluster.net.faults(Faults.NONE.withLoss(20));
        for (int i = 0; i < 300; i++) {
            bid();
            cluster.run(100);
        }

        assertThat(epoch()).isEqualTo(epoch);
    }

    private void startAuction(long seed, int nodes, Faults network) {
        startAuction(new SimulatedCluster(seed), nodes, network);
    }

    private void startAuction(SimulatedCluster fresh, int nodes, Faults network) {
        cluster = fresh.lasting();
        cluster.net.faults(network);
        bidder = cluster.bidder("bidder");
        cluster.sellLamp(nodes, 3_600_000, bidder);
        cluster.run(370 * (cluster.net.seed() % 8));
        cents = cluster.minimumCents(LAMP);
    }

    private boolean survivesAStall() {
        bid();
        cluster.run(100);
        long epoch = epoch();
        cluster.active(LAMP).host.pause(STALL_MS);
        bid();
        cluster.run(5_000);
        return epoch() == epoch;
    }

    private long epoch() {
        Running auctioneer = cluster.active(LAMP);
        return cluster.group(auctioneer, LAMP).group().epoch();
    }

    /** Returns how long the bidder waited, in ms. */
    private double bid() {
        double beganMs = cluster.net.nowMs();
        cents += 1_000;
        assertThat(cluster.bid(bidder, LAMP, cents).accepted()).isTrue();
        return cluster.net.nowMs() - beganMs;
    }
}
