package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.node.server.auction.AuctioneerExit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An auctioneer that is shut down stays until the others can elect a successor, and no longer. */
class AuctioneerExitTest {
    private static final String LAMP = "lamp-1";
    private static final long FROZEN_MS = 30_000;

    private SimulatedCluster cluster;
    private Bidder bidder;
    private long cents;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 5);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldStayUntilAFrozenFollowerIsReplaced(long seed) {
        Running auctioneer = startAuction(seed, 7);
        cluster.followers(LAMP).get((int) (seed % 3)).host.pause(FROZEN_MS);

        shutDown(auctioneer);

        assertThat(longestWaitOfBidsFor(4_000)).isLessThan(500);
        assertThat(auctioneer.host.isAlive()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldLeaveAfterOneRoundTripIfAllFollowersAnswer(long seed) {
        assertThat(timeToLeave(startAuction(seed, 7))).isLessThan(50);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNotWaitForFollowersThatShutDownToo(long seed) {
        Running auctioneer = startAuction(seed, 7);
        cluster.followers(LAMP).forEach(this::shutDown);

        assertThat(timeToLeave(auctioneer)).isLessThan(50);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldLeaveInTheEndIfNoFollowerAnswers(long seed) {
        Running auctioneer = startAuction(seed, 5);
        cluster.followers(LAMP).forEach(follower -> follower.host.pause(FROZEN_MS));

        assertThat(timeToLeave(auctioneer)).isLessThan(AuctioneerExit.STAY_MS_MAX + 50);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldAnswerASecondRequestToShutDownAtOnce(long seed) {
        Running auctioneer = startAuction(seed, 7);
        List<String> gone = new ArrayList<>();
        auctioneer.host.execute(() -> auctioneer.node.shutDown(() -> gone.add("first")));
        cluster.run(50);

        auctioneer.host.execute(() -> auctioneer.node.shutDown(() -> gone.add("second")));
        cluster.run(5);

        assertThat(gone).containsExactly("first", "second");
    }

    private Running startAuction(long seed, int nodes) {
        cluster = new SimulatedCluster(seed).lasting();
        bidder = cluster.bidder("bidder");
        cluster.sellLamp(nodes, 600_000, bidder);
        cluster.run(8_000 + 370 * seed);
        cents = cluster.minimumCents(LAMP);
        return cluster.active(LAMP);
    }

    private void shutDown(Running node) {
        node.host.execute(() -> node.node.shutDown(() -> node.host.atFlush(node.host::crash)));
    }

    private double timeToLeave(Running node) {
        double beganMs = cluster.net.nowMs();
        shutDown(node);
        cluster.await("the node has left", () -> !node.host.isAlive(), FROZEN_MS);
        return cluster.net.nowMs() - beganMs;
    }

    private double longestWaitOfBidsFor(long durationMs) {
        double endMs = cluster.net.nowMs() + durationMs;
        double longestMs = 0;
        while (cluster.net.nowMs() < endMs) {
            double beganMs = cluster.net.nowMs();
            cents += 1_000;
            assertThat(cluster.bid(bidder, LAMP, cents).accepted()).isTrue();
            longestMs = Math.max(longestMs, cluster.net.nowMs() - beganMs);
            cluster.run(50);
        }
        return longestMs;
    }
}
