package org.gavel.protocol.monitor;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;

/**
 * Keeps a node's recent trace events, so that a watcher that connects later can see how the current leaders were
 * elected. An election is evicted as a whole, so that no watcher sees half of one. Only the last few failed elections
 * are kept, because they can repeat all night while machines are off. All other events have a separate quota, from
 * which the most frequent kind is evicted first.
 */
public final class EventHistory {
    /**
     * The quota for events of elections and failovers, about 1.5 MB at 0.5 kB each. One election in a ring of 100 nodes
     * leaves up to 200 events on a node.
     */
    static final int LEADERSHIP_MAX = 3_000;
    /** The quota for all other events, at most 2.3 MB. */
    static final int OTHERS_MAX = 1_000;
    /** The most events that a node keeps. */
    public static final int EVENTS_MAX = LEADERSHIP_MAX + OTHERS_MAX;
    /** Sentences are truncated, because they may quote data from an untrusted sender. */
    static final int SENTENCE_CHARS_MAX = 1_000;
    /** The number of failed elections that are kept for each group. */
    static final int TRIES_MAX = 20;
    /** The number of events in one answer, which takes under 1 ms to write and a few datagrams to send. */
    static final int PIECE_MAX = 100;

    private static final int GAPS_MAX = 64;

    private record Kept(long number, TraceEvent event) {}

    /** The key by which repeated events are counted. */
    private record Topic(String protocol, String kind, Uid subject) {}

    /**
     * One page of the history.
     *
     * @param next the number with which to request the preceding page, or 0 if there is none
     */
    record Piece(List<TraceEvent> events, long next) {}

    private final Deque<Kept> kept = new ArrayDeque<>();
    /** For each group, a marker that shows that election events were evicted and how recent they were. */
    private final Map<Long, TraceEvent> gaps = new LinkedHashMap<>();

    private long last;
    private int leadership;

    /** Adds an event and evicts older ones if its quota is full. */
    void add(TraceEvent event) {
        kept.add(new Kept(++last, shortened(event)));
        if (event.isOfLeadership()) {
            leadership++;
            if (event.is(TraceKind.NOMINATED) || event.is(TraceKind.ELECTED)) {
                evictOldAttempts(event.group());
            }
            while (leadership > LEADERSHIP_MAX) {
                evictOldestElection();
            }
        } else if (kept.size() - leadership > OTHERS_MAX) {
            evictRepetitions();
        }
    }

    private static TraceEvent shortened(TraceEvent event) {
        return event.sentence().length() <= SENTENCE_CHARS_MAX
                ? event
                : new TraceEvent(
                        event.atMs(),
                        event.node(),
                        event.protocol(),
                        event.kind(),
                        event.group(),
                        event.subject(),
                        event.sentence().substring(0, SENTENCE_CHARS_MAX) + "...",
                        event.peer(),
                        event.message(),
                        event.peerName(),
                        event.facts(),
                        event.entry(),
                        event.finding(),
                        event.logicalTime(),
                        event.clockErrorMs());
    }

    /** Changes the times of all events, because the clock has jumped. */
    void redate(UnaryOperator<TraceEvent> change) {
        for (int left = kept.size(); left > 0; left--) {
            Kept oldest = kept.remove();
            kept.add(new Kept(oldest.number, change.apply(oldest.event)));
        }
        gaps.replaceAll((group, gap) -> change.apply(gap));
    }

    /** Returns the number of the newest event. Numbers start at 1. */
    long last() {
        return last;
    }

    /** Returns the newest events below this number, oldest first. */
    Piece before(long number) {
        List<TraceEvent> piece = new ArrayList<>();
        long next = 0;
        for (Iterator<Kept> backwards = kept.descendingIterator(); backwards.hasNext() && next == 0; ) {
            Kept older = backwards.next();
            if (older.number < number && piece.size() < PIECE_MAX) {
                piece.add(older.event);
            } else if (older.number < number) {
                next = older.number + 1;
            }
        }
        if (next == 0) {
            piece.addAll(gaps.values());
        }
        Collections.reverse(piece);
        return new Piece(piece, next);
    }

    // ---------------------------------------------------------------- Eviction

    /** Evicts everything except the events of elections and failovers, which name only nodes. */
    void keepOnlyElections() {
        evict(event -> !event.isOfLeadership());
    }

    private void evictOldestElection() {
        TraceEvent oldest = kept.stream()
                .map(Kept::event)
                .filter(TraceEvent::isOfLeadership)
                .findFirst()
                .orElseThrow();
        evictElection(oldest.group(), oldest.epoch());
    }

    private void evictOldAttempts(long group) {
        Set<Long> tries = new HashSet<>();
        for (Iterator<Kept> backwards = kept.descendingIterator(); backwards.hasNext(); ) {
            TraceEvent event = backwards.next().event;
            if (event.isOfLeadership() && event.group() == group) {
                if (event.is(TraceKind.SERVING) || event.is(TraceKind.LED)) {
                    return;
                }
                tries.add(event.epoch());
                if (tries.size() > TRIES_MAX) {
                    evictElection(group, event.epoch());
                    return;
                }
            }
        }
    }

    private void evictElection(long group, long epoch) {
        List<TraceEvent> evicted =
                evict(event -> event.isOfLeadership() && event.group() == group && event.epoch() == epoch);
        leadership -= evicted.size();
        TraceEvent newest = evicted.get(evicted.size() - 1);
        gaps.remove(group);
        gaps.put(group, TraceEvent.forgotten(newest.atMs(), newest.node(), group));
        if (gaps.size() > GAPS_MAX) {
            TraceEvent oldest = gaps.remove(gaps.keySet().iterator().next());
            gaps.put(Links.NODE_GROUP, TraceEvent.forgotten(oldest.atMs(), oldest.node(), Links.NODE_GROUP));
        }
    }

    /** Evicts the older half of the most frequent topic, or the oldest events if no topic is frequent. */
    private void evictRepetitions() {
        Map<Topic, Integer> counts = new HashMap<>();
        kept.stream()
                .map(Kept::event)
                .filter(event -> !event.isOfLeadership())
                .forEach(event -> counts.merge(topic(event), 1, Integer::sum));
        Map.Entry<Topic, Integer> most =
                counts.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
        int fewest = OTHERS_MAX / 20;
        boolean repeats = most.getValue() >= fewest;
        int[] left = {repeats ? most.getValue() / 2 : fewest};
        evict(event -> !event.isOfLeadership() && (!repeats || topic(event).equals(most.getKey())) && left[0]-- > 0);
    }

    /**
     * Returns the topic of an event. All failure detector events about one node share a topic, so that a suspicion and
     * the failure notice that follows it stay together. No other topic depends on a message's content, because an
     * untrusted sender could otherwise avoid eviction by creating many small topics.
     */
    private static Topic topic(TraceEvent event) {
        return event.isFrom(TraceProtocol.HEARTBEAT)
                ? new Topic(event.protocol(), "", event.subject())
                : new Topic(event.protocol(), event.kind(), Uid.NOBODY);
    }

    private List<TraceEvent> evict(Predicate<TraceEvent> which) {
        List<TraceEvent> evicted = new ArrayList<>();
        kept.removeIf(k -> which.test(k.event) && evicted.add(k.event));
        return evicted;
    }
}
