package org.gavel.desktop.model.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.faults.FaultJournal;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.identity.Uid;

/**
 * Plays an auction on a simulated cluster in virtual time, and checks it. As a supplier it plays a partition and a
 * failover, and returns only JDK types, so that it can run in a copy of Gavel with a broken rule.
 */
public final class CheckedAuction implements Supplier<List<String>>, AutoCloseable {
    private static final long STEP_MS = 100;
    private static final long START_MS = 60_000;
    private static final int STEPS_MAX = 2_400;

    final SimulatedFeed feed = SimulatedFeed.open(VirtualTime.clock(), 7, 0, new Uid(7), "mika");
    private final ClusterModel model = new ClusterModel();
    private final FaultJournal faults = new FaultJournal();
    private ClusterView view = ClusterView.EMPTY;
    private String auctionId;

    @Override
    public List<String> get() {
        start(600_000);
        await(bid(9_000));
        await(feed.house().bidMaximum(auctionId, 9_800));
        Uid first = auctioneer().orElseThrow().uid();
        List<Uid> others = view.nodes().stream()
                .map(NodeView::uid)
                .filter(uid -> !uid.equals(first))
                .toList();
        await(feed.nodes().inject(FaultPlans.partition(List.of(List.of(first), others), 60_000)));
        pass(100);
        CompletableFuture<BidResult> cutOff = bid(20_000);
        pass(200);
        await(feed.nodes().kill(first));
        until(() -> cutOff.isDone()
                && auctioneer().filter(node -> !node.uid().equals(first)).isPresent());
        // Healing restarts the node, and the failover is over before the app has missed a heartbeat.
        until(() -> !view.node(first).orElseThrow().health().isLiving());
        await(feed.nodes().healAll());
        pass(8_000);
        return check();
    }

    void start(long durationMs) {
        feed.paused(true);

        feed.stage(world -> world.run(START_MS - world.nowMs()));
        feed.stage(world -> world.startNodes(6));
        until(() -> view.alive() == 6 && view.leaders().agreed());
        pass(5_000);
        auctionId = await(feed.house().start(new StartRequest("lamp", durationMs, null, null, null, true, null)))
                .auctionId();
        until(() -> auctioneer().isPresent());
    }

    CompletableFuture<BidResult> bid(long cents) {
        return feed.house().bid(auctionId, cents, null);
    }

    /** Returns the heading, followed by the items with their marks. */
    List<String> check() {
        AuctionCheck check = new AuctionCheck(feed, auctionId, view, faults);
        List<String> lines = new ArrayList<>();
        until(() -> {
            check.update(view).ifPresent(report -> {
                lines.add(report.heading());
                report.items().forEach(item -> lines.add(item.mark() + " " + item.text()));
            });
            return !lines.isEmpty();
        });
        return lines;
    }

    List<NodeView> living(Role role) {
        return view.nodes().stream()
                .filter(node -> node.role() == role && node.health() == NodeHealth.ALIVE)
                .toList();
    }

    private Optional<NodeView> auctioneer() {
        return living(Role.ACTIVE).stream().findFirst();
    }

    <T> T await(CompletableFuture<T> future) {
        until(future::isDone);
        return future.join();
    }

    void pass(long ms) {
        long endMs = view.nowMs() + ms;
        until(() -> view.nowMs() >= endMs);
    }

    private void until(BooleanSupplier condition) {
        drain();
        for (int step = 0; !condition.getAsBoolean(); step++) {
            if (step == STEPS_MAX) {
                throw new AssertionError("the condition never held; the last view was " + view);
            }
            feed.stage(world -> world.run(STEP_MS));
            drain();
            view = model.absorb(feed.take());
            faults.absorb(view);
        }
    }

    /** Waits until the simulation's thread has done everything that was posted to it. */
    private void drain() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        feed.stage(world -> done.complete(null));
        done.orTimeout(1, TimeUnit.MINUTES).join();
    }

    @Override
    public void close() {
        feed.close();
    }
}
