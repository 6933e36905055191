package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.StartResult;
import org.junit.jupiter.api.Test;

/**
 * Measures the CPU time that the nodes' event history adds to a bid. One process alternates between blocks of bids with
 * and without the history. It takes a minute, so its name keeps it out of the build.
 */
class RecorderCost {
    /** The first pairs run before the JIT compiler has finished. */
    private static final int WARM_UP = 40;

    private static final int PAIRS = 200;
    private static final int BIDS = 2_000;
    private static final int OUTSTANDING = 16;
    /** Every bid but the first is too low, but still becomes a log entry. */
    private static final long AMOUNT_CENTS = 100_000;

    private static final double BOUND_PERCENT = 3;

    private final World world = new World(7).startNodes(5);
    private final SimulatedClient bidder = world.newClient("mia");
    private String auction;

    @Test
    void shouldCostLessThanThreePercentOfABid() {
        assertThat(world.runUntil(world::isSettled, 60_000)).isTrue();
        CompletableFuture<StartResult> started = world.newClient("sela").start("lamp", 24 * 3_600_000L);
        assertThat(world.runUntil(started::isDone, 60_000)).isTrue();
        auction = started.join().auctionId();
        List<Double> percent = new ArrayList<>();
        for (int pair = 0; pair < WARM_UP + PAIRS; pair++) {
            // The order alternates, because the second block may find a warmer cache.
            long first = block(pair % 2 == 0);
            long second = block(pair % 2 != 0);
            if (pair >= WARM_UP) {
                double with = pair % 2 == 0 ? first : second;
                double without = pair % 2 == 0 ? second : first;
                percent.add(100 * (with / without - 1));
            }
        }
        percent.sort(null);
        // The 95 % confidence interval of the median follows from the binomial distribution.
        int off = (int) Math.ceil(0.98 * Math.sqrt(PAIRS));
        double median = (percent.get(PAIRS / 2 - 1) + percent.get(PAIRS / 2)) / 2;
        double high = percent.get(PAIRS / 2 + off);
        System.out.printf(
                Locale.ROOT,
                "the event history costs %.1f %% of a bid's processor time (95 %%: %.1f to %.1f)%n",
                median,
                percent.get(PAIRS / 2 - 1 - off),
                high);
        assertThat(high).isLessThan(BOUND_PERCENT);
    }

    private long block(boolean remembers) {
        world.nodes().forEach(node -> node.remembers(remembers));
        long beganNs = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        for (int i = 0; i < BIDS / OUTSTANDING; i++) {
            List<CompletableFuture<BidResult>> answers = new ArrayList<>();
            bidder.host().execute(() -> IntStream.range(0, OUTSTANDING)
                    .forEach(each -> answers.add(bidder.bid(auction, AMOUNT_CENTS))));
            assertThat(world.runUntil(
                            () -> answers.size() == OUTSTANDING
                                    && answers.stream().allMatch(CompletableFuture::isDone),
                            10_000))
                    .isTrue();
        }
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - beganNs;
    }
}
