package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TracedCommit;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/**
 * Plays the way of a bid at a readable pace: to the auctioneer, on to its followers, and out to all bidders. Each hop
 * stands for a trace event, so a copy that never arrived or an answer that was never sent is not shown.
 */
final class BidJourneys {
    static final long HOP_MS = 550;
    /** More journeys at once could not be followed, so further bids are not played. */
    static final int PLAYING_MAX = 2;
    /** The nodes' events arrive in batches. A journey waits this long for the one that names the amount. */
    static final long SETTLE_MS = 150;

    /** The most log entries whose events are kept. A busy auction traces four entries a second. */
    private static final int KEPT_MAX = 64;

    /** The parts of a journey, in order. */
    enum Leg {
        BID,
        COPY,
        ACKNOWLEDGEMENT,
        ANSWER,
        /** The entry on its way to a bidder who has not sent it. */
        MULTICAST
    }

    /**
     * A message on its way.
     *
     * @param party the follower, or the other bidder, at the end that is not the auctioneer; NOBODY for the bid's
     *     sender
     * @param progress from 0 at the sender to 1 at the receiver
     */
    record Hop(Leg leg, Uid party, double progress) {}

    /**
     * A journey at one moment.
     *
     * @param cents the amount; -1 until the command is committed, because it may not be a bid
     */
    record Journey(
            Entry entry, Uid client, String bidder, Uid auctioneer, long cents, boolean accepted, List<Hop> hops) {}

    /** The place of a command in an auction's log. */
    record Entry(long group, long index) {}

    /** The times at which the events of one entry became known. */
    private static final class Trace {
        private Map<Uid, Long> copiedMs = new LinkedHashMap<>();
        private Map<Uid, Long> acknowledgedMs = new LinkedHashMap<>();
        private TraceEvent submitted;
        private long startMs;
        private final Map<Uid, Long> deliveredMs = new LinkedHashMap<>();
        private long cents = -1;
        private boolean accepted;
    }

    private final Map<Entry, Trace> traces = BoundedCollections.map(KEPT_MAX);

    void absorb(List<TraceEvent> events, long clockMs) {
        for (TraceEvent event : events) {
            switch (event.type()) {
                case SUBMIT_RECEIVED, APPEND_RECEIVED, HELD_RECEIVED, COMMITTED, DELIVERED_SENT ->
                    absorb(event, clockMs);
                default -> {}
            }
        }
    }

    private void absorb(TraceEvent event, long clockMs) {
        if (event.entry() == null) {
            return;
        }
        Entry entry = new Entry(event.group(), event.entry().index());
        Trace trace = traces.get(entry);
        // A new auctioneer can give the index of an uncommitted entry to another command.
        if (trace == null || trace.submitted != null && event.is(TraceKind.SUBMIT_RECEIVED)) {
            trace = new Trace();
            traces.put(entry, trace);
        }
        switch (event.type()) {
            case SUBMIT_RECEIVED -> {
                if (at(clockMs).size() < PLAYING_MAX) {
                    trace.submitted = event;
                    trace.startMs = clockMs + SETTLE_MS;
                }
            }
            case APPEND_RECEIVED -> trace.copiedMs.putIfAbsent(event.node(), clockMs);
            case HELD_RECEIVED -> trace.acknowledgedMs.putIfAbsent(event.peer(), clockMs);
            case DELIVERED_SENT -> trace.deliveredMs.putIfAbsent(event.peer(), clockMs);
            default -> readOutcome(event, trace);
        }
    }

    /** The auctioneer's commit tells whether the command is a bid. Other commands are not played. */
    private void readOutcome(TraceEvent committed, Trace trace) {
        if (trace.submitted == null || !trace.submitted.node().equals(committed.node())) {
            return;
        }
        if (TracedCommit.of(committed).bid() != null) {
            trace.cents = TracedCommit.of(committed).bid().amountCents();
            trace.accepted = TracedCommit.of(committed).bid().accepted();
            shareMessagesOfPreviousEntry(committed, trace);
        } else {
            trace.submitted = null;
        }
    }

    /** A message with several entries is traced under its first. A first bid thus travels as its client's join. */
    private void shareMessagesOfPreviousEntry(TraceEvent committed, Trace trace) {
        Trace previous =
                traces.get(new Entry(committed.group(), committed.entry().index() - 1));
        if (previous != null && trace.acknowledgedMs.isEmpty()) {
            trace.copiedMs = previous.copiedMs;
            trace.acknowledgedMs = previous.acknowledgedMs;
        }
    }

    /** Returns the journeys that are playing or about to start. */
    List<Journey> at(long clockMs) {
        List<Journey> journeys = new ArrayList<>();
        traces.forEach((entry, trace) -> {
            if (trace.submitted != null) {
                List<Hop> hops = hops(trace, clockMs);
                if (!hops.isEmpty() || clockMs < trace.startMs) {
                    TraceEvent bid = trace.submitted;
                    journeys.add(new Journey(
                            entry, bid.peer(), bid.peerName(), bid.node(), trace.cents, trace.accepted, hops));
                }
            }
        });
        return journeys;
    }

    /** Each hop starts when its event is known and the hop that caused it has ended. */
    private static List<Hop> hops(Trace trace, long clockMs) {
        List<Hop> hops = new ArrayList<>();
        long arrivedMs = add(hops, Leg.BID, Uid.NOBODY, trace.startMs, clockMs);
        Map<Uid, Long> copiedMs = new HashMap<>();
        trace.copiedMs.forEach((follower, knownMs) ->
                copiedMs.put(follower, add(hops, Leg.COPY, follower, Math.max(arrivedMs, knownMs), clockMs)));
        long answeredMs = trace.deliveredMs.values().stream().findFirst().orElse(-1L);
        long answerMs = Math.max(arrivedMs, answeredMs);
        for (Map.Entry<Uid, Long> known : trace.acknowledgedMs.entrySet()) {
            long startMs = Math.max(copiedMs.getOrDefault(known.getKey(), arrivedMs + HOP_MS), known.getValue());
            long endMs = add(hops, Leg.ACKNOWLEDGEMENT, known.getKey(), startMs, clockMs);
            if (known.getValue() <= answeredMs) {
                answerMs = Math.max(answerMs, endMs);
            }
        }
        for (Uid client : trace.deliveredMs.keySet()) {
            boolean isSender = client.equals(trace.submitted.peer());
            add(hops, isSender ? Leg.ANSWER : Leg.MULTICAST, isSender ? Uid.NOBODY : client, answerMs, clockMs);
        }
        return hops;
    }

    /** Adds a hop if it is in flight, and returns the time of its end. */
    private static long add(List<Hop> hops, Leg leg, Uid party, long startMs, long clockMs) {
        if (clockMs >= startMs && clockMs < startMs + HOP_MS) {
            hops.add(new Hop(leg, party, (clockMs - startMs) / (double) HOP_MS));
        }
        return startMs + HOP_MS;
    }

    void clear() {
        traces.clear();
    }
}
