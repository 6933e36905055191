package org.gavel.desktop.screens.election;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.gavel.desktop.model.Role;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.monitor.TraceEvent;

/** Records what the simulated nodes really were at each frame. Times are those of the feed's clock. */
final class SimulationTruth {
    /** A running node: its role, and its successor if it is a member. */
    record State(Role role, String successor) {}

    /** The running nodes at one instant, and whether the network was split. */
    record Instant(Map<Uid, State> running, boolean split) {
        boolean leads(Uid node) {
            return running.containsKey(node) && running.get(node).role().leads();
        }
    }

    private final TreeMap<Long, Instant> instants = new TreeMap<>();
private final List<TraceEvent> servings = new ArrayList<>();

    /** Notes who began to serve, because a leadership can be shorter than a frame. */
void record(List<TraceEvent> events) {
events.stream().filter(event -> event.kind().equals("serving")).forEach(servings::add);
}

/** Returns whether the node led at any time in this period. */
boolean led(Uid node, long fromMs, long toMs) {
return ever(fromMs, toMs, then -> then.leads(node)) || servings.stream().anyMatch(event -> event.node().equals(node) && event.atMs() >= fromMs && event.atMs() <= toMs);
}

void record(long nowMs, World world, boolean split) {
        Map<Uid, State> running = new HashMap<>();
        for (SimulatedNode node : world.livingNodes()) {
            NodeStatus status = node.status();
            running.put(
                    node.uid(),
                    new State(Role.of(status.role()), "member".equals(status.phase()) ? status.successor() : null));
        }
        instants.put(nowMs, new Instant(running, split));
    }

    Instant at(long atMs) {
        return instants.floorEntry(atMs).getValue();
    }

    /** Returns whether the condition held at any frame of this period. */
    boolean ever(long fromMs, long toMs, Predicate<Instant> condition) {
        return instants.subMap(fromMs, true, toMs, true).descendingMap().values().stream()
                .anyMatch(condition);
    }

    /** Returns whether nothing changed in this period. */
    boolean isSteady(long fromMs, long toMs) {
        Instant last = at(toMs);
        return !ever(fromMs, toMs, instant -> !instant.equals(last));
    }

    /** Returns the end of the last time before this one in which the node led on a whole network for that long. */
    long lastUndisturbedMs(Uid leader, long beforeMs, long forMs) {
        return instants.headMap(beforeMs, true).descendingKeySet().stream()
                .filter(atMs -> !ever(atMs - forMs, atMs, instant -> instant.split() || !instant.leads(leader)))
                .findFirst()
                .orElse(instants.firstKey());
    }
}
