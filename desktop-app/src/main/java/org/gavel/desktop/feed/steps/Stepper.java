package org.gavel.desktop.feed.steps;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.simulation.Transit;
import org.gavel.protocol.host.simulation.Transits;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;

/** Advances a simulated cluster to the next thing that a user can see. Only the simulation's thread uses it. */
public final class Stepper {
    /** A step gives up after this much routine, which is longer than the detection of a silent node takes. */
    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(10);
    /** These events end a step even if only routine datagrams go with them. */
    private static final Set<TraceKind> NOTABLE = EnumSet.of(
            TraceKind.SUSPECTED,
            TraceKind.SERVING,
            TraceKind.FENCED,
            TraceKind.SKIPPED,
            TraceKind.JOINED,
            TraceKind.LEFT,
            TraceKind.FAULT_ENDED);

    private final World world;
    private final Transits transits;
    private final DatagramReader reader;
    private final List<TraceEvent> events = new ArrayList<>();
    private boolean listening;

    /** Creates the stepper of a world in which nothing has been sent yet. */
    public Stepper(World world) {
        this.world = world;
        transits = world.network().transits();
        reader = new DatagramReader(world);
        world.traces(event -> {
            if (listening && !event.isFrom(AuctionTraceSource.CLIENT) && !event.isFrom(TraceProtocol.MONITOR)) {
                events.add(event);
            }
        });
    }

    /** Every node comes to suspect a dead one, and only the first suspicion is news. */
    private static boolean isNotable(TraceEvent event, List<NodeStatus> before) {
        return NOTABLE.contains(event.type())
                && !(event.is(TraceKind.SUSPECTED)
                        && before.stream().anyMatch(status -> status.suspicions()
                                .contains(event.subject().toString())));
    }

    public List<DatagramView> datagrams() {
        return ofLinks().stream().map(reader::read).toList();
    }

    public PausedInstant instant(StepReport report, boolean canGoBack) {
        Map<Uid, String> names = new HashMap<>();
        world.clients().forEach(client -> names.put(client.uid(), client.name()));
        world.nodes().forEach(node -> names.put(node.uid(), node.name()));
        return new PausedInstant(report, datagrams(), statuses(), names, canGoBack);
    }

    private List<NodeStatus> statuses() {
        return world.livingNodes().stream().map(SimulatedNode::status).toList();
    }

    /** Runs until a visible datagram arrives or is sent, a node dies, or a node traces something notable. */
    public StepReport step(StepFilter filter) {
        return advance(filter::shows);
    }

    /** Changes what becomes of a datagram. It does not run the world. */
    public void apply(DatagramAction action, long id) {
        switch (action) {
            case DELIVER -> transits.deliver(id);
            case DROP -> transits.drop(id);
            case HOLD -> transits.hold(id);
            case RELEASE -> transits.release(id);
            case DUPLICATE -> transits.duplicate(id);
        }
    }

    /** Runs until this datagram, which is due, has arrived. */
    public StepReport awaitArrival(long id, StepFilter filter) {
        return advance(datagram -> datagram.id() == id || filter.shows(datagram));
    }

    private StepReport advance(Predicate<DatagramView> visible) {
        long startNs = world.nowNs();
        List<NodeStatus> before = statuses();
        Map<Long, DatagramView> flying = inFlight(Map.of());
        Set<Long> seen = flying.keySet();
        listening = true;
        try {
            while (world.nowNs() - startNs < QUIET_NS && runInstant()) {
                Map<Long, DatagramView> next = inFlight(flying);
                // A link resends to an unreachable node for a long time, which is not worth a step each time.
                List<DatagramView> arrived = missing(flying, next)
                        .filter(visible)
                        .filter(each -> !each.doomed() || seen.contains(each.id()))
                        .toList();
                List<DatagramView> sent = missing(next, flying).filter(visible).toList();
                if (!arrived.isEmpty()
                        || !sent.stream().allMatch(DatagramView::doomed)
                        || events.stream().anyMatch(event -> isNotable(event, before))
                        || world.livingNodes().size() < before.size()) {
                    return new StepReport.Advanced(world.nowNs() - startNs, arrived, sent, List.copyOf(events), before);
                }
                flying = next;
            }
            return new StepReport.Advanced(world.nowNs() - startNs, List.of(), List.of(), List.of(), before);
        } finally {
            listening = false;
        }
    }

    private boolean runInstant() {
        events.clear();
        boolean ran = world.step();
        world.run(0);
        return ran;
    }

    private Map<Long, DatagramView> inFlight(Map<Long, DatagramView> known) {
        Map<Long, DatagramView> flying = new LinkedHashMap<>();
        for (Transit transit : ofLinks()) {
            flying.put(transit.id(), known.containsKey(transit.id()) ? known.get(transit.id()) : reader.read(transit));
        }
        return flying;
    }

    /** Leaves out the surveys of a client that has found no node, which are no part of the cluster's protocols. */
    private List<Transit> ofLinks() {
        return transits.all().stream().filter(transit -> !transit.isSurvey()).toList();
    }

    private static Stream<DatagramView> missing(Map<Long, DatagramView> these, Map<Long, DatagramView> from) {
        return these.values().stream().filter(datagram -> !from.containsKey(datagram.id()));
    }
}
