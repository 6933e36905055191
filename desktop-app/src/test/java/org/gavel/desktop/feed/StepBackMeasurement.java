package org.gavel.desktop.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.node.verification.simulation.World;

/** Measures Back after ten simulated minutes of seven nodes, played at the highest speed. */
public final class StepBackMeasurement {
    private static final long PLAYED_MS = 600_000;
    private static final int PRESSES = 3;
    private static final long BID_EVERY_MS = 10_000;

    private StepBackMeasurement() {}

    public static void main(String[] args) throws InterruptedException {
        try (PausedAuction auction = new PausedAuction(AppClock.SYSTEM, 7, "Sam")) {
            SimulatedFeed feed = auction.feed();
            feed.script(RivalBidder::join);
            feed.speed(SimulatedFeed.SPEED_MAX);
            feed.paused(false);
            long cents = 10_000;
            for (long nextMs = BID_EVERY_MS; nextMs <= PLAYED_MS; nextMs += BID_EVERY_MS) {
                while (auction.look(World::nowMs) < nextMs) {
                    Thread.sleep(100);
                }
                cents += 2_000;
                feed.house().bid(PausedAuction.ID, cents, null);
            }
            feed.paused(true);
            feed.house().bid(PausedAuction.ID, 2 * cents, null);
            System.gc();
            System.out.println("Heap: "
                    + (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory() >> 20) + " MB");
            press(auction, PRESSES);
        }
    }

    private static long cpuMs(PausedAuction auction) {
        return auction.look(world -> TimeUnit.NANOSECONDS.toMillis(
                ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime()));
    }

    private static void press(PausedAuction auction, int times) {
        List<Long> hashes = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            hashes.add(0, auction.look(world -> world.network().traceHash()));
            auction.feed().step();
        }
        auction.look(World::nowMs);
        for (long expected : hashes) {
            long cpuMs = cpuMs(auction);
            long startNs = System.nanoTime();
            auction.feed().back();
            long hash = auction.look(world -> world.network().traceHash());
            new ClusterModel().absorb(auction.feed().take());
            System.out.println("Back: " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs)
                    + " ms, of which the simulation computed for " + (cpuMs(auction) - cpuMs) + " ms");
            assertThat(hash).isEqualTo(expected);
        }
    }
}
