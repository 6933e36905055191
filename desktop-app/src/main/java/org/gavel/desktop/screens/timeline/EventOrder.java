package org.gavel.desktop.screens.timeline;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.explain.LogicalOrder;
import org.gavel.protocol.trace.TraceEvent;

/**
 * Keeps events in {@link LogicalOrder}, whenever they arrive. Machines' clocks differ, so an event may be dated before
 * its cause. It then takes the time of its cause, as in Lamport's correction of physical clocks.
 */
final class EventOrder {
    /** The most events that are kept. The oldest are dropped. */
    static final int ENTRIES_MAX = 20_000;

    /** Events this much older than a new batch are sorted again. The feed corrects larger clock differences. */
    private static final long SKEW_MS = 1_000;

    private final List<TimelineEntry> entries = new ArrayList<>();
    private long lastNumber;

    /** Adds events, together with the clients' ends of their messages. Events that are known already are ignored. */
    void addAll(List<TraceEvent> events) {
        long fromMs = events.stream().mapToLong(TraceEvent::atMs).min().orElseThrow() - SKEW_MS;
        int kept = entries.size();
        while (kept > 0 && entries.get(kept - 1).atMs() >= fromMs) {
            kept--;
        }
        Map<TraceEvent, TimelineEntry> unsorted = new LinkedHashMap<>();
        List<TimelineEntry> tail = entries.subList(kept, entries.size());
        tail.forEach(entry -> unsorted.put(entry.event(), entry));
        tail.clear();
        for (TraceEvent event : events) {
            for (TraceEvent end : ClientEnds.with(event)) {
                String client = end.node().equals(event.node()) ? "" : event.peerName();
                unsorted.computeIfAbsent(end, key -> TimelineEntry.of(++lastNumber, end, client));
            }
        }
        append(unsorted);
        entries.subList(0, Math.max(0, entries.size() - ENTRIES_MAX)).clear();
    }

    private void append(Map<TraceEvent, TimelineEntry> unsorted) {
        List<TraceEvent> events = LogicalOrder.of(unsorted.keySet());
        long atMs = entries.isEmpty()
                ? Long.MIN_VALUE
                : entries.get(entries.size() - 1).atMs();
        for (TraceEvent event : events) {
            atMs = Math.max(atMs, event.atMs());
            entries.add(unsorted.get(event).at(atMs));
        }
    }

    /** Returns the entries, oldest first. The list changes with the next addition. */
    List<TimelineEntry> entries() {
        return Collections.unmodifiableList(entries);
    }

    void clear() {
        entries.clear();
    }
}
