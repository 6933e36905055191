package org.gavel.desktop.screens.election;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.gavel.desktop.model.Role;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodePhase;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;

/** Records what the simulated nodes really were and did. Times are those of the feed's clock. */
final class SimulationTruth {
    /** A running node: its role, its successor if it is a member, and whether it takes bids. */
    record State(Role role, boolean follows, Uid successor, boolean takesBids) {}

    /** The cluster at one instant. */
    record Instant(Map<Uid, State> running, NetworkFault fault) {
        /** Returns the nodes on one side of the network's fault, which are none on a whole network. */
        Set<Uid> cutOff() {
            return fault.side();
        }

        boolean takesBids() {
            return running.values().stream().anyMatch(State::takesBids);
        }

        boolean runs(Uid node) {
            return running.containsKey(node);
        }

        boolean isMember(Uid node) {
            return runs(node) && running.get(node).successor() != null;
        }

        boolean has(Uid node, Role role) {
            return runs(node) && running.get(node).role() == role;
        }

        /** Returns true if the node follows an auctioneer. The manager can be such a node, whatever its role says. */
        boolean isFollower(Uid node) {
            return runs(node) && running.get(node).follows();
        }

        boolean separates(Uid one, Uid other) {
            return fault.clean() && cutOff().contains(one) != cutOff().contains(other);
        }
    }

    /**
     * A node began to serve as the leader of a group.
     *
     * @param former the node that did so before, or NOBODY
     */
    record Term(long group, Uid leader, Uid former, long atMs) {}

    private final World world;
    private final TreeMap<Long, Instant> changes = new TreeMap<>();
    /** The states of the nodes that have done nothing since they were last asked. */
    private final Map<SimulatedNode, State> states = new HashMap<>();

    private final List<TraceEvent> explainedSuspicions = new ArrayList<>();
    private final List<TraceEvent> events = new ArrayList<>();
    private final List<Term> terms = new ArrayList<>();
    private final Map<Long, Uid> leaders = new HashMap<>();

    SimulationTruth(World world) {
        this.world = world;
        world.afterStepOfNode(states::remove);
        world.traces(this::record);
    }

    /** Notes the state of the nodes, at a frame or just after a fault. */
    void record(long nowMs, NetworkFault fault) {
        Map<Uid, State> running = new HashMap<>();
        for (SimulatedNode node : world.livingNodes()) {
            running.put(node.uid(), states.computeIfAbsent(node, SimulationTruth::stateOf));
        }
        Instant now = new Instant(running, fault);
        if (changes.isEmpty() || !now.equals(changes.lastEntry().getValue())) {
            changes.put(nowMs, now);
        }
    }

    private static State stateOf(SimulatedNode node) {
        NodeStatus status = node.status();
        NodeStatus.LogStatus log = status.auction();
        return new State(
                Role.of(status.role()),
                !status.auctionId().isEmpty() && !node.inside().isActive(),
                status.phase() == NodePhase.MEMBER ? Uid.parseHex(status.successor()) : null,
                node.inside().isActive() && log != null && !log.notice().startsWith("paused"));
    }

    /** Notes the terms that begin. They are taken from the nodes' traces, because one can be shorter than a frame. */
    private void record(TraceEvent event) {
        if (event.isOfLeadership()
                || event.isFrom(TraceProtocol.HEARTBEAT)
                || event.is(TraceKind.DRAINING)
                || event.is(TraceKind.START)
                || event.is(TraceKind.LEFT)) {
            events.add(event);
        }
        if ((event.is(TraceKind.JOINED) || event.is(TraceKind.ASSIGNED)) && !changes.isEmpty()) {
            // A node may take a place in the ring or an auction, report that, and lose it again between two frames.
            long atMs = Math.max(event.atMs(), changes.lastKey() + 1);
            world.in(0, () -> record(atMs, changes.lastEntry().getValue().fault()));
        }
        boolean isLossy = world.network().faults().lossPercent() > 0;
        if (event.kind().equals("suspected") && (event.showsCrash() || isLossy)) {
            explainedSuspicions.add(event);
        }
        if (event.isFrom(TraceProtocol.REPLICATION) && event.kind().equals("serving")) {
            Uid former = leaders.put(event.group(), event.node());
            terms.add(new Term(event.group(), event.node(), former == null ? Uid.NOBODY : former, event.atMs()));
        }
    }

    /** Returns the events of all elections and suspicions. */
    List<TraceEvent> events() {
        return events;
    }

    /** Returns whether any node that meets the condition could not reach the app at some time in this period. */
    boolean wasUnheard(Predicate<Uid> node, long fromMs, long toMs) {
        return ever(fromMs, toMs, then -> then.fault().unheard().stream().anyMatch(node));
    }

    /**
     * Returns whether a member suspected the node in this period, as it may after writing to its former port, or when
     * the network has lost its probes.
     */
    boolean wasSuspectedWithReason(Uid node, long fromMs, long toMs) {
        return explainedSuspicions.stream()
                .anyMatch(event -> event.subject().equals(node) && event.atMs() >= fromMs && event.atMs() <= toMs);
    }

    List<Term> terms() {
        return terms;
    }

    /** Returns the node's last term in the group that began no later than this. */
    Optional<Term> term(long group, Uid leader, long untilMs) {
        return terms.stream()
                .filter(term -> term.group() == group && term.leader().equals(leader) && term.atMs() <= untilMs)
                .reduce((first, second) -> second);
    }

    Instant at(long atMs) {
        return changes.get(changeBefore(atMs));
    }

    private long changeBefore(long atMs) {
        return changes.floorKey(Math.max(atMs, changes.firstKey()));
    }

    /** Returns whether the condition held at any time in this period. */
    boolean ever(long fromMs, long toMs, Predicate<Instant> condition) {
        return changes.subMap(changeBefore(fromMs), true, changeBefore(toMs), true).descendingMap().values().stream()
                .anyMatch(condition);
    }

    /** Returns whether nothing changed in this period. */
    boolean isSteady(long fromMs, long toMs) {
        return changeBefore(toMs) <= fromMs;
    }

    /** Returns since when the condition has held without a break, or the given time if it does not hold then. */
    long since(long atMs, Predicate<Instant> condition) {
        long sinceMs = atMs;
        for (Map.Entry<Long, Instant> change :
                changes.headMap(atMs, true).descendingMap().entrySet()) {
            if (!condition.test(change.getValue())) {
                break;
            }
            sinceMs = change.getKey();
        }
        return sinceMs;
    }

    /** Returns the end of the last time, up to the given one, at which the condition had held for this long. */
    long lastHeld(long untilMs, long forMs, Predicate<Instant> condition) {
        long endMs = untilMs;
        for (Map.Entry<Long, Instant> change :
                changes.headMap(untilMs, true).descendingMap().entrySet()) {
            if (!condition.test(change.getValue())) {
                endMs = change.getKey();
            } else if (endMs - change.getKey() >= forMs) {
                break;
            }
        }
        return endMs;
    }
}
