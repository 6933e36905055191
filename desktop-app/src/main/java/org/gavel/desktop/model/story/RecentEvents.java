package org.gavel.desktop.model.story;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Worded;

/** The nodes' recent events, from which the stories are told. All lists are in the order of arrival. */
final class RecentEvents {
    /** The longest story is an auction's end, whose nodes wait 30 s for a bidder that has not acknowledged it. */
    static final long KEPT_MS = 45_000;

    /** This holds the joins of about twenty nodes. */
    private static final int PER_KIND_MAX = 500;

    /** A busy auction traces four entries a second, and their stories are complete within ten. */
    private static final int ENTRIES_MAX = 200;

    /** These are the steps of a command, which are looked up by their log entry. */
    private static final Set<TraceKind> OF_ENTRY = EnumSet.of(
            TraceKind.SUBMIT_RECEIVED,
            TraceKind.APPEND_SENT,
            TraceKind.APPEND_RECEIVED,
            TraceKind.HELD_SENT,
            TraceKind.HELD_RECEIVED,
            TraceKind.COMMITTED,
            TraceKind.DELIVERED_SENT,
            TraceKind.DELIVERED_REPAIRED,
            TraceKind.DELIVERY_ACKNOWLEDGED);

    /** Another version may report any number of further kinds. */
    private static final int KINDS_MAX = 200;

    private record Place(long group, long index) {}

    private final Map<Place, List<TraceEvent>> byEntry = BoundedCollections.map(ENTRIES_MAX);
    private final Map<String, Deque<TraceEvent>> byKind = BoundedCollections.map(KINDS_MAX);

    void add(TraceEvent event) {
        if (!OF_ENTRY.contains(event.type())) {
            Deque<TraceEvent> same = byKind.computeIfAbsent(event.kind(), any -> new ArrayDeque<>());
            same.add(event);
            if (same.size() > PER_KIND_MAX) {
                same.remove();
            }
        } else if (event.entry() != null) {
            List<TraceEvent> same = byEntry.computeIfAbsent(
                    new Place(event.group(), event.entry().index()), any -> new ArrayList<>());
            if (same.size() < PER_KIND_MAX) {
                same.add(event);
            }
        }
    }

    /** Returns the events of this kind, in any group, that lie near enough to the anchor to belong to its story. */
    Stream<TraceEvent> near(TraceEvent anchor, Worded kind) {
        return byKind.getOrDefault(kind.word(), new ArrayDeque<>()).stream()
                .filter(event -> Math.abs(event.atMs() - anchor.atMs()) <= KEPT_MS);
    }

    /** Returns those of them that are of the anchor's group. */
    Stream<TraceEvent> inGroup(TraceEvent anchor, Worded kind) {
        return near(anchor, kind).filter(event -> event.group() == anchor.group());
    }

    /** Returns the last event of this kind that the anchor's own node has reported up to the anchor. */
    Optional<TraceEvent> lastBefore(TraceEvent anchor, Worded kind, Predicate<TraceEvent> isWanted) {
        return inGroup(anchor, kind)
                .filter(event -> event.node().equals(anchor.node()) && event.logicalTime() < anchor.logicalTime())
                .filter(isWanted)
                .reduce((first, second) -> second);
    }

    /** Returns the events of this kind that concern an entry of the anchor's log. */
    Stream<TraceEvent> ofEntry(TraceEvent anchor, long index, TraceKind kind) {
        return byEntry.getOrDefault(new Place(anchor.group(), index), List.of()).stream()
                .filter(event -> event.is(kind));
    }

    void clear() {
        byEntry.clear();
        byKind.clear();
    }
}
