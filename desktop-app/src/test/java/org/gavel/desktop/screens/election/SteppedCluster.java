package org.gavel.desktop.screens.election;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.shell.Pump;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.identity.Uid;

/** A simulated cluster and an election player that advance together, frame by frame, on virtual time. */
final class SteppedCluster implements AutoCloseable {
    private static final long LIMIT_MS = 120_000;
    private static final long START_MS = 5_000;

    private final long seed;
    private final SimulatedFeed feed;
    private final ClusterModel model = new ClusterModel();
    private long clockMs;
    private long frameMs = Pump.PERIOD_MS;
    private final StoryPlayer player = new StoryPlayer(() -> clockMs);
    private UnaryOperator<FeedFrame> channel = UnaryOperator.identity();
    private Consumer<ClusterView> check = view -> {};
    private ClusterView presented = ClusterView.EMPTY;

    /** Starts the nodes and waits until they agree on a manager. */
    SteppedCluster(long seed, int nodes) {
        this.seed = seed;
        feed = SimulatedFeed.open(VirtualTime.clock(), seed, 0, new Uid(7), "mika");
        feed.paused(true);
        run(world -> {
            world.run(START_MS - world.nowMs());
            world.startNodes(nodes).runUntil(world::isSettled, LIMIT_MS);
        });
        until(
                "all nodes agree",
                () -> presented.alive() == nodes && presented.leaders().agreed());
    }

    /** Starts an auction, waits until it has an auctioneer and a bid, and returns its ID. */
    String startAuction(String item) {
        var started = feed.house().start(new StartRequest(item, 600_000, null, null, null, true, null));
        until("the auction starts", started::isDone);
        String auctionId = started.join().auctionId();
        bid(auctionId, 5_500);
        pass(2_500);
        return auctionId;
    }

    /** Bids, and returns whether the bid was accepted. */
    boolean bid(String auctionId, long cents) {
        var answer = feed.house().bid(auctionId, cents, null);
        until("the bid is answered", answer::isDone);
        return answer.join().accepted();
    }

    void cutPower() {
        until("the power is cut", feed.nodes().cutPower()::isDone);
    }

    <T> T call(Function<World, T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        feed.stage(world -> result.completeAsync(() -> work.apply(world), Runnable::run));
        // The feed's clock is set after the work, so a second task marks the moment at which it is right.
        CompletableFuture<Void> done = new CompletableFuture<>();
        feed.stage(world -> done.complete(null));
        done.orTimeout(LIMIT_MS, TimeUnit.MILLISECONDS).join();
        return result.join();
    }

    void run(Consumer<World> work) {
        call(world -> {
            work.accept(world);
            return null;
        });
    }

    /** Lets the cluster and the player run for one frame. */
    void frame() {
        run(world -> world.run(frameMs));
        pausedFrame();
    }

    /** Lets only the player run for one frame, as while a simulation is paused. */
    void pausedFrame() {
        clockMs += frameMs;
        presented = player.present(model.absorb(channel.apply(feed.take())));
        check.accept(presented);
    }

    void pass(long ms) {
        for (long passed = 0; passed < ms; passed += frameMs) {
            frame();
        }
    }

    void until(String what, BooleanSupplier condition) {
        for (long passed = 0; !condition.getAsBoolean(); passed += frameMs) {
            if (passed > LIMIT_MS) {
                throw new AssertionError("seed " + seed + ": it never happened that " + what);
            }
            frame();
        }
    }

    /** Makes each later frame take this long, as on a busy machine. */
    void slowDown(long newFrameMs) {
        frameMs = newFrameMs;
    }

    /** Alters every frame on its way from the feed to the model. */
    void distort(UnaryOperator<FeedFrame> distortion) {
        channel = distortion;
    }

    void onEachFrame(Consumer<ClusterView> newCheck) {
        check = newCheck;
    }

    StoryPlayer player() {
        return player;
    }

    ClusterView presented() {
        return presented;
    }

    @Override
    public void close() {
        feed.close();
    }
}
