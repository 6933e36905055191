package org.gavel.desktop.feed;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.gavel.protocol.client.session.HeldBack;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.InjectedFault;

/**
 * Gathers what a feed hears on its own thread until the pump takes it on another: the newest status of each node, and the newest events up to
 * a bound. Older events give way and are counted. All methods may be called from any thread.
 */
public final class FeedBuffer {
    /** Events kept between two frames: 20 frames a second make this 80,000 a second, far above what can be looked at. */
    public static final int EVENTS_MAX = 4_096;
    /** Events of earlier times between two frames: the memories of twenty nodes. */
    public static final int REMEMBERED_MAX = 100_000;
    /** Nodes remembered, lost ones included: a cluster has up to 100, and each may come back under another uid. */
    public static final int NODES_MAX = 512;
    /** A status that arrives this soon after a power cut was sent before it. */
    private static final long IN_FLIGHT_MS = 1_000;
    /** A node that has not rejoined the ring after this time is shown as what it is: dead, or waiting for a quorum. */
    static final long STARTING_MAX_MS = 45_000;

    private final Map<String, NodeReport> nodes = new TreeMap<>();
    /** When each starting node was started, by its uid. */
    private final Map<String, Long> startedMs = new TreeMap<>();
    private final Deque<TraceEvent> events = new ArrayDeque<>();
    private final List<TraceEvent> remembered = new ArrayList<>();
    /** The events of failures and elections that have left the queue since the last frame. */
    private final List<TraceEvent> overflow = new ArrayList<>();
    private int past;
    private long total;
    private long dropped;
    private boolean reset;
    private Market market = Market.NONE;
    private String trouble = "";

    public synchronized void status(NodeStatus status, long nowMs) {
        if (nodes.size() >= NODES_MAX && !nodes.containsKey(status.uid())) {
            forgetLongestSilent();
        }
        NodeReport known = nodes.get(status.uid());
        if (known == null) {
            // A node that was kept down and stores nothing returns under a new ID.
            nodes.values().stream().filter(other -> other.has(InjectedFault.Kind.KEEP_DOWN, nowMs)
                    && (other.power() == NodePower.STARTING || other.status().name().equals(status.name())))
                .findFirst().ifPresent(former -> nodes.remove(former.status().uid()));
        }
        NodePower power = known == null ? NodePower.ON : known.power();
        if (power == NodePower.OFF && nowMs - known.lostMs() < IN_FLIGHT_MS) {
            return;
        }
        if (known == null || known.status().incarnation() <= status.incarnation()) {
            boolean starting = power == NodePower.STARTING && !status.isMember();
            nodes.put(status.uid(), NodeReport.heard(status, nowMs, starting ? NodePower.STARTING : NodePower.ON));
        }
    }

    /** Records that the user cut a node's power, so that nobody has to wait for its heartbeats to be missed. */
    public synchronized void poweredOff(String uid, long nowMs) {
        nodes.computeIfPresent(uid, (key, known) -> new NodeReport(known.status(), known.heardMs(), nowMs, DownCause.POWER_OFF, NodePower.OFF));
    }

    /** Records that the user started a node again. It is starting until it reports that it is a member of the ring. */
    public synchronized void starting(String uid, long nowMs) {
        reports().stream().filter(known -> known.status().uid().equals(uid)).forEach(known -> {
            nodes.put(uid, known.with(NodePower.STARTING));
            startedMs.put(uid, nowMs);
        });
    }

    /** Records that a node is not starting any more, although it has not rejoined the ring. */
    public synchronized void notStarting(String uid) {
        nodes.computeIfPresent(uid, (key, known) -> known.power() == NodePower.STARTING ? known.with(NodePower.ON) : known);
    }

    /** @param droppedByNode events that the sender had dropped before these */
    public synchronized void events(Collection<TraceEvent> batch, long droppedByNode) {
        dropped += droppedByNode;
        total += batch.size();
        for (TraceEvent event : batch) {
            if (events.size() >= EVENTS_MAX) {
                keepForAJump(events.poll());
                past = Math.max(0, past - 1);
                dropped++;
            }
            events.add(event);
        }
    }

    /** An event that a jump in time has passed over: for the log, and nothing of it is under way any more. */
    public synchronized void passed(TraceEvent event) {
        boolean onlyPast = past == events.size();
        events(List.of(event), 0);
        past += onlyPast ? 1 : 0;
    }

    /** What a node tells of the time before it was heard; beyond the bound, of one more node nothing. */
    public synchronized void remember(Collection<TraceEvent> earlier) {
        if (remembered.size() + earlier.size() <= REMEMBERED_MAX) {
            remembered.addAll(earlier);
        }
    }

    /** This start of a node is not heard any more; a later start, if one is known, is not meant. */
    public synchronized void lost(String uid, long incarnation, DownCause cause, long nowMs) {
        NodeReport known = nodes.get(uid);
        if (known != null && known.status().incarnation() == incarnation && !known.isLost()) {
            nodes.put(uid, new NodeReport(known.status(), known.heardMs(), nowMs, cause, NodePower.ON));
        }
    }

    /** Returns the latest report of every node. */
    synchronized List<NodeReport> reports() {
        return UnheardNodes.withKeptDown(nodes, market);
    }

    /** The person has seen enough of a lost node. */
    public synchronized void dismiss(String uid) {
        nodes.remove(uid);
    }

    public synchronized void market(Market newest) {
        market = newest.with(market.own());
    }

    /** Names the user of this app. */
    public synchronized void user(Uid bidder) {
        market = market.with(new OwnClient(bidder, market.own().heldBack()));
    }

    /** Records that the user's client holds an entry back, or no longer does. */
    public synchronized void heldBack(HeldBack entry) {
        market = market.with(market.own().with(entry));
    }

    public synchronized Market market() {
        return market;
    }

    /** @param sentence what is wrong with the feed itself; empty: nothing any more */
    public synchronized void trouble(String sentence) {
        trouble = sentence;
    }

    /** Everything so far is void: the feed has jumped. */
    public synchronized void reset() {
        nodes.clear();
        startedMs.clear();
        events.clear();
        remembered.clear();
        past = 0;
        market = Market.NONE.with(new OwnClient(market.own().bidder(), List.of()));
        trouble = "";
        reset = true;
    }

    private void keepForAJump(TraceEvent event) {
        if (overflow.size() < EVENTS_MAX && (event.isOfLeadership() || event.is(TraceKind.SUSPECTED) || event.is(TraceKind.DEAD))) {
            overflow.add(event);
        }
    }

    /** Makes the next frame replace all earlier ones, with the gathered events as its past. */
    synchronized void jumped() {
        remember(overflow);
        past = events.size();
        dropped = 0;
        reset = true;
    }

    /** Hands out the frame, and begins the next one. */
    public synchronized FeedFrame take(long nowMs) {
        List<String> overdue = startedMs.keySet().stream().filter(uid -> nowMs - startedMs.get(uid) > STARTING_MAX_MS).toList();
        overdue.forEach(this::notStarting);
        overdue.forEach(startedMs::remove);
        FeedFrame frame = new FeedFrame(nowMs, reset, reports(), List.copyOf(events), remembered, Math.min(past, events.size()), total, dropped, market, trouble);
        events.clear();
        remembered.clear();
        past = 0;
        overflow.clear();
        reset = false;
        return frame;
    }

    private void forgetLongestSilent() {
        nodes.values().stream().min(Comparator.comparingLong(NodeReport::heardMs)).ifPresent(oldest -> nodes.remove(oldest.status().uid()));
    }
}
