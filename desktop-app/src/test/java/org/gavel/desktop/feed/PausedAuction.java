package org.gavel.desktop.feed;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.node.verification.simulation.LoggedBid;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;

/** A paused simulation of seven nodes, with an auction in which the user's bid of 45.00 is accepted. */
public final class PausedAuction implements AutoCloseable {
    public static final String ID = "lamp-1";
    public static final Uid BIDDER = new Uid(7);

    private final SimulatedFeed feed;

    public PausedAuction(long seed, String bidder) {
        this(VirtualTime.clock(), seed, bidder);
    }

    PausedAuction(AppClock clock, long seed, String bidder) {
        feed = SimulatedFeed.openPaused(
                clock,
                seed,
                world -> {
                    world.startNodes(7).runUntil(world::isSettled, 30_000);
                    world.run(3_000);
                    world.newClient("Seller").start("lamp", 3_600_000);
                    world.run(2_000);
                },
                BIDDER,
                bidder);
        feed.house().bid(ID, 4_500, null);
        pass(2_500);
    }

    public SimulatedFeed feed() {
        return feed;
    }

    /** Lets simulated time pass, after which there is no step to take back. */
    public void pass(long ms) {
        feed.script(world -> world.run(ms));
        feed.inspect(steps -> {
            steps.endStepping();
            steps.beginStepping();
            return null;
        });
        look(World::nowMs);
    }

    /** Reads the simulator once it has done everything that was requested before. */
    public <T> T look(Function<World, T> question) {
        return feed.inspect(steps -> question.apply(steps.run().world()))
                .orTimeout(120, TimeUnit.SECONDS)
                .join();
    }

    /** Returns the names of the living nodes whose logs have this bid. */
    public List<String> holdersOf(long cents) {
        return look(world -> world.livingNodes().stream()
                .filter(node -> LoggedBid.in(world, node).stream().anyMatch(bid -> bid.cents() == cents))
                .map(SimulatedNode::name)
                .toList());
    }

    @Override
    public void close() {
        feed.close();
    }
}
