package org.gavel.desktop.model.election;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.gavel.desktop.feed.FeedBuffer;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.screens.timeline.DrawnElections;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.monitor.ClusterWatcher;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.WatchListener;
import org.gavel.protocol.trace.TraceEvent;

/** A watcher on a machine of its own, which feeds the app's model and keeps all events for {@code explain}. */
final class StoryReader implements WatchListener {
    private static final long DELAY_MS_MAX = 2_500;

    private final SimulatedHost host;
    private final FeedBuffer buffer = new FeedBuffer();
    private final ClusterModel model = new ClusterModel();
    private final DrawnElections timeline = new DrawnElections();
    private final List<TraceEvent> events = new ArrayList<>();
    private final Map<Long, ElectionScript> scripts = new HashMap<>();

    /** Loses half of the events and delays the rest, or is null. */
    private final Random mishaps;

    private ClusterView view = ClusterView.EMPTY;

    StoryReader(World world, String machine, long skewMs, Random mishaps) {
        this.mishaps = mishaps;
        host = world.network().newHost("window", machine);
        host.jumpWallClock(skewMs);
        ClusterWatcher watcher = new ClusterWatcher(
                host,
                (self, listener) -> {
                    LinkLayer links = new LinkLayer(host, self, world.settings().cluster(), listener);
                    host.start(links);
                    return links;
                },
                this,
                true);
        host.execute(() -> {
            watcher.recall();
            watcher.start();
        });
    }

    void tick() {
        FeedFrame frame = buffer.take(host.wallClockMs());
        view = model.absorb(frame);
        timeline.absorb(new Tick(view, frame.events(), frame.remembered(), false));
        elections().scripts().stream()
                .filter(ElectionScript::isFinished)
                .forEach(script -> scripts.put(script.id(), script));
    }

    ElectionsView elections() {
        return view.elections();
    }

    DrawnElections timeline() {
        return timeline;
    }

    /** Returns the finished scripts that the app has had at any time. */
    List<ElectionScript> scripts() {
        return List.copyOf(scripts.values());
    }

    List<TraceEvent> events() {
        return events;
    }

    @Override
    public void onStatus(NodeRef node, NodeStatus status) {
        buffer.status(status, host.wallClockMs());
    }

    @Override
    public void onTraces(NodeRef node, List<TraceEvent> batch, long dropped) {
        if (mishaps == null) {
            deliver(batch);
        } else {
            List<TraceEvent> half =
                    batch.stream().filter(event -> mishaps.nextBoolean()).toList();
            host.schedule(mishaps.nextLong(DELAY_MS_MAX), () -> deliver(half));
        }
    }

    private void deliver(List<TraceEvent> batch) {
        events.addAll(batch);
        buffer.events(batch, 0);
    }

    @Override
    public void onMemory(NodeRef node, List<TraceEvent> history) {
        events.addAll(history);
        buffer.remember(history);
    }

    @Override
    public void onLost(NodeRef node, DownCause cause) {
        buffer.lost(node.uid().toString(), node.incarnation(), cause, host.wallClockMs());
    }
}
