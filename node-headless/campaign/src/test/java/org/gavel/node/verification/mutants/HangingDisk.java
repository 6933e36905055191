package org.gavel.node.verification.mutants;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;

/** Lets a follower's disk hang. It must have been replaced by the time that a second follower fails. */
final class HangingDisk {
    private static final int NODES = 7;
    private static final String LAMP = "lamp-1";
    private static final long STEP_MS = 20_000;
    private static final long FOR_EVER_MS = 1_000_000;

    private HangingDisk() {}

    /** Returns null if a bid is answered after both faults, or else a failure in the form of {@link Trial#run}. */
    static String[] run(long seed) {
        World world = new World(seed, WorldSettings.DEFAULTS.withLasting(true)).startNodes(NODES);
        world.run(STEP_MS);
        world.newClient("sam").start("lamp", FOR_EVER_MS);
        world.run(STEP_MS);
        List<SimulatedNode> followers = world.followers(LAMP);
        SimulatedClient bidder = world.newClient("mika");

        followers.get(Math.floorMod(seed, 3)).host().stallDisk(FOR_EVER_MS);
        bidder.bid(LAMP, 100_000);
        world.run(STEP_MS);
        followers.get(Math.floorMod(seed + 1, 3)).powerOff();
        CompletableFuture<?> bid = bidder.bid(LAMP, 200_000);
        world.run(STEP_MS);

        return bid.isDone() && !bid.isCompletedExceptionally()
                ? null
                : new String[] {
                    "majority-makes-progress", Long.toString(world.nowMs()), String.join("\n", world.states())
                };
    }
}
