package org.gavel.node.server;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.monitor.ClusterWatcher;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.WatchListener;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/** The network side of a desktop app: a watcher with events and history, and a client that polls and bids. */
final class SimulatedApp implements WatchListener {
    final SimulatedHost host;
    final ClusterWatcher watcher;
    final SimulatedCluster.Bidder bidder;
    final Map<Uid, NodeStatus> statuses = new HashMap<>();
    final Set<Uid> recalled = new HashSet<>();
    final List<TraceEvent> events = new ArrayList<>();
    ClusterStatus polled;
    String refusal = "";
    int statusCount;
    int losses;
    private CompletableFuture<?> poll = CompletableFuture.completedFuture(null);

    SimulatedApp(SimulatedCluster cluster, String name) {
        host = cluster.net.newHost("app-" + name);
        bidder = cluster.bidder(name);
        bidder.host.hearBroadcasts(false);
        watcher = new ClusterWatcher(
                host,
                (self, listener) -> {
                    LinkLayer links = new LinkLayer(host, self, SimulatedCluster.NAME, listener);
                    host.start(links);
                    return links;
                },
                this,
                true);
        host.execute(watcher::start);
    }

    /** Opens apps that only watch. */
    static List<SimulatedApp> watching(SimulatedCluster cluster, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new SimulatedApp(cluster, "student-" + i))
                .toList();
    }

    /** Opens apps that also fetch the history and poll. */
    static List<SimulatedApp> open(SimulatedCluster cluster, int count) {
        List<SimulatedApp> apps = watching(cluster, count);
        for (SimulatedApp app : apps) {
            app.watcher.recall();
            app.bidder.host.execute(app::poll);
            app.bidder.host.execute(app::pollWebDirectory);
        }
        return apps;
    }

    private void pollWebDirectory() {
        bidder.client
                .web()
                .directory()
                .whenComplete((directory, failure) -> bidder.host.schedule(1_000, this::pollWebDirectory));
    }

    private void poll() {
        if (poll.isDone() && !watcher.nodes().isEmpty()) {
            poll = CompletableFuture.allOf(
                    bidder.client.list(), bidder.client.status().thenAccept(status -> polled = status));
        }
        bidder.host.schedule(watcher.pace().pollMs(), this::poll);
    }

    @Override
    public void onStatus(NodeRef node, NodeStatus status) {
        statuses.put(node.uid(), status);
        statusCount++;
    }

    @Override
    public void onTraces(NodeRef node, List<TraceEvent> batch, long dropped) {
        batch.stream()
                .filter(event -> event.isOfLeadership() || event.is(TraceKind.FAULT_INJECTED))
                .forEach(events::add);
    }

    @Override
    public void onMemory(NodeRef node, List<TraceEvent> history) {
        recalled.add(node.uid());
    }

    @Override
    public void onRefusal(String sentence) {
        refusal = sentence;
    }

    @Override
    public void onLost(NodeRef node, DownCause cause) {
        losses++;
    }
}
