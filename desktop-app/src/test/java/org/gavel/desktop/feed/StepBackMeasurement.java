package org.gavel.desktop.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.node.verification.simulation.World;

/** Measures Back after ten simulated minutes of seven nodes, played at the highest speed. */
public final class StepBackMeasurement {
    private static final long PLAYED_MS = 600_000;
    private static final int PRESSES = 8;

    private StepBackMeasurement() {}

    public static void main(String[] args) throws InterruptedException {
        try (PausedAuction auction = new PausedAuction(7, "Sam")) {
            SimulatedFeed feed = auction.feed();
            feed.script(RivalBidder::join);
            feed.speed(SimulatedFeed.SPEED_MAX);
            feed.paused(false);
            long cents = 10_000;
            while (auction.look(World::nowMs) < PLAYED_MS) {
                cents += 2_000;
                feed.house().bid(PausedAuction.ID, cents, null);
                Thread.sleep(500);
            }
            feed.paused(true);
            feed.house().bid(PausedAuction.ID, 2 * cents, null);
            System.out.println("Back, in ms, straight after the pause: " + press(auction, PRESSES / 2));
            feed.inspect(steps -> steps.prepareSpares(() -> false)).join();
            System.gc();
            System.out.println("Heap with all spare runs, in MB: "
                    + (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory() >> 20));
            System.out.println("Back, in ms, with all spare runs ready: " + press(auction, PRESSES));
        }
    }

    private static List<Long> press(PausedAuction auction, int times) {
        List<Long> hashes = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            hashes.add(0, auction.look(world -> world.network().traceHash()));
            auction.feed().step();
        }
        auction.look(World::nowMs);
        List<Long> durations = new ArrayList<>();
        for (long expected : hashes) {
            long startNs = System.nanoTime();
            auction.feed().back();
            long hash = auction.look(world -> world.network().traceHash());
            new ClusterModel().absorb(auction.feed().take());
            durations.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
            assertThat(hash).isEqualTo(expected);
        }
        return durations;
    }
}
