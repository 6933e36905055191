package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.monitor.ClusterWatcher;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.WatchListener;
import org.gavel.protocol.trace.TraceEvent;
import org.junit.jupiter.api.Test;

/** Tests a monitor that connects long after an event and asks the nodes for their event history. */
class EventHistoryRecallTest {
    private final Map<String, List<TraceEvent>> remembered = new LinkedHashMap<>();
    private final List<TraceEvent> received = new ArrayList<>();
    private SimulatedHost late;

    @Test
    void shouldReportAnOldElectionInTheMonitorsClock() {
        World world = new World(3).startNodes(5);
        world.runUntil(world::isSettled, 60_000);
        world.node("birch").host().jumpWallClock(-7_200_000);
        world.run(60_000);
        long killedMs = world.manager().host().wallClockMs();
        world.manager().kill();
        world.run(600_000);

        watch(world);
        world.run(5_000);

        assertThat(remembered).hasSize(4);
        remembered.forEach((name, events) -> assertThat(events)
                .as(name)
                .filteredOn(e -> e.kind().equals("follows") || e.kind().equals("serving"))
                .last()
                .satisfies(e -> assertThat(e.atMs()).isBetween(killedMs, killedMs + 10_000)));
    }

    @Test
    void shouldDeliverEachEventOnceAcrossHistoryAndLiveTraces() {
        World world = new World(4).startNodes(4);
        world.runUntil(world::isSettled, 60_000);

        watch(world);
        world.run(3_000);
        world.manager().kill();
        world.run(10_000);

        List<TraceEvent> all = new ArrayList<>(received);
        remembered.values().forEach(all::addAll);
        assertThat(received).extracting(TraceEvent::kind).contains("dead", "serving");
        assertThat(all).doesNotHaveDuplicates();
    }

    private void watch(World world) {
        late = world.newHost("late");
        ClusterWatcher watcher = new ClusterWatcher(
                late,
                (self, listener) -> {
                    LinkLayer links = new LinkLayer(late, self, world.settings().cluster(), listener);
                    late.start(links);
                    return links;
                },
                new Listener(),
                true);
        watcher.recall();
        late.execute(watcher::start);
    }

    private final class Listener implements WatchListener {
        @Override
        public void onStatus(NodeRef node, NodeStatus status) {
            // These tests need only events.
        }

        @Override
        public void onTraces(NodeRef node, List<TraceEvent> events, long dropped) {
            received.addAll(events);
        }

        @Override
        public void onMemory(NodeRef node, List<TraceEvent> events) {
            assertThat(remembered.put(node.name(), events))
                    .as("sent once by " + node)
                    .isNull();
        }

        @Override
        public void onLost(NodeRef node, DownCause cause) {
            // The history that the node has already sent is kept.
        }
    }
}
