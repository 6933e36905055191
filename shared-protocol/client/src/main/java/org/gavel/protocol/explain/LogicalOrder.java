package org.gavel.protocol.explain;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;

/**
 * Puts events into an order in which none precedes its cause, whichever events are missing. Wall clocks order the
 * events that are further apart than the clocks' errors, and Lamport's clocks order the rest. Lamport's clocks alone
 * would not do: they also order unrelated events, and so would misdate those of an idle or a restarted node.
 */
public final class LogicalOrder {
    /** Among unrelated events, a larger error would let any node that starts later hold back a whole history. */
    private static final long ERROR_MS_MAX = 2_000;

    private final List<TraceEvent> events;
    private final long errorMsMax;

    private LogicalOrder(Collection<TraceEvent> unordered, long errorMsMax) {
        events = new ArrayList<>(unordered);
        events.sort(Comparator.comparingLong(TraceEvent::atMs).thenComparingLong(TraceEvent::logicalTime));
        this.errorMsMax = Math.min(
                errorMsMax,
                events.stream().mapToLong(TraceEvent::clockErrorMs).max().orElse(0));
    }

    /** Returns any events in order. Their times stay as they are, and so may go back by up to the clocks' errors. */
    public static List<TraceEvent> of(Collection<TraceEvent> events) {
        return new LogicalOrder(events, ERROR_MS_MAX).merge();
    }

    /** Returns the events of one election in order, however wrong their clocks. No time precedes the one before. */
    public static List<TraceEvent> ofElection(Collection<TraceEvent> events, long notBeforeMs) {
        List<TraceEvent> ordered = new LogicalOrder(events, Long.MAX_VALUE / 4).merge();
        long atMs = notBeforeMs;
        for (int i = 0; i < ordered.size(); i++) {
            atMs = Math.max(atMs, ordered.get(i).atMs());
            ordered.set(i, ordered.get(i).at(atMs));
        }
        return ordered;
    }

    private List<TraceEvent> merge() {
        if (errorMsMax == 0) {
            return events;
        }
        Map<Uid, Deque<Integer>> queues = queuesByNode();
        TreeSet<Integer> heads = new TreeSet<>();
        queues.values().forEach(queue -> heads.add(queue.remove()));
        List<TraceEvent> ordered = new ArrayList<>(events.size());
        while (!heads.isEmpty()) {
            // The head with the lowest logical time never waits.
            int next = heads.stream()
                    .filter(head -> !waits(head, heads))
                    .findFirst()
                    .orElseThrow();
            heads.remove(next);
            ordered.add(events.get(next));
            Integer following = queues.get(events.get(next).node()).poll();
            if (following != null) {
                heads.add(following);
            }
        }
        return ordered;
    }

    /** A node's own events may be out of order too, because the estimate of its clock changes. */
    private Map<Uid, Deque<Integer>> queuesByNode() {
        Map<Uid, List<Integer>> lists = new HashMap<>();
        for (int i = 0; i < events.size(); i++) {
            List<Integer> own = lists.computeIfAbsent(events.get(i).node(), node -> new ArrayList<>());
            own.add(i);
            for (int at = own.size() - 1; at > 0 && mayCause(i, own.get(at - 1)); at--) {
                Collections.swap(own, at, at - 1);
            }
        }
        Map<Uid, Deque<Integer>> queues = new HashMap<>();
        lists.forEach((node, own) -> queues.put(node, new ArrayDeque<>(own)));
        return queues;
    }

    private boolean waits(int head, TreeSet<Integer> heads) {
        return heads.stream().anyMatch(other -> mayCause(other, head));
    }

    private boolean mayCause(int cause, int effect) {
        TraceEvent one = events.get(cause);
        TraceEvent other = events.get(effect);
        return one.logicalTime() < other.logicalTime() && one.atMs() - other.atMs() <= errorMs(one) + errorMs(other);
    }

    private long errorMs(TraceEvent event) {
        return Math.max(0, Math.min(errorMsMax, event.clockErrorMs()));
    }
}
