package org.gavel.desktop.model.election;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.gavel.protocol.explain.MessageKey;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.TraceKind;

/** One attempt to elect a leader: the events of one epoch, with each token's sending joined to its receipt. */
final class Attempt {
    /** Keeps the IDs of the messages of different attempts apart. */
    private static final long IDS_PER_ATTEMPT = 1_000_000;

    private static final Set<TraceKind> TOKEN_RECEIPTS =
            Set.of(TraceKind.TOKEN_PASSED, TraceKind.TOKEN_SWALLOWED, TraceKind.NOMINATED);

    private final long epoch;
    private final List<TraceEvent> events;
    private final Map<MessageKey, Hop> hops = new LinkedHashMap<>();
    private final Map<Uid, Hop> lastEndedAt = new HashMap<>();
    private long lastId;

    /**
     * Reads an attempt.
     *
     * @param events in causal order
     */
    Attempt(long epoch, List<TraceEvent> events) {
        this.epoch = epoch;
        this.events = events;
        lastId = epoch * IDS_PER_ATTEMPT;
        events.forEach(this::read);
    }

    private void read(TraceEvent event) {
        if (event.is(TraceKind.SKIPPED)) {
            for (Hop hop : hops.values()) {
                if (!hop.hasEnded()
                        && hop.from().equals(event.node())
                        && hop.to().equals(event.subject())) {
                    hop.end(event);
                    lastEndedAt.put(event.node(), hop);
                }
            }
        } else if (event.isSending() && (event.is(TraceKind.TOKEN_SENT) || event.is(TraceKind.TOKEN_REPAIRED))) {
            hops.putIfAbsent(MessageKey.of(event), new Hop(nextId(), event, lastEndedAt.get(event.node())));
        } else if (event.isReceipt() && TOKEN_RECEIPTS.contains(event.type())) {
            Hop hop = hops.computeIfAbsent(MessageKey.of(event), key -> new Hop(nextId(), event, carrierTo(event)));
            hop.end(event);
            lastEndedAt.merge(event.node(), hop, (before, next) -> next.round() >= before.round() ? next : before);
        }
    }

    /** Returns the hop that brought the token to a sender whose own events are missing, or null. */
    private Hop carrierTo(TraceEvent receipt) {
        return hops.values().stream()
                .filter(hop ->
                        hop.to().equals(receipt.peer()) && hop.candidate().equals(receipt.subject()))
                .findFirst()
                .orElse(null);
    }

    /** Returns an ID for another message of this attempt. */
    long nextId() {
        return ++lastId;
    }

    long epoch() {
        return epoch;
    }

    List<Hop> hops() {
        return new ArrayList<>(hops.values());
    }

    List<TraceEvent> events() {
        return events;
    }

    List<TraceEvent> all(TraceKind kind) {
        return events.stream().filter(event -> event.is(kind)).toList();
    }

    /** Returns the last nomination, preferring that of the node that is known to have won. */
    Optional<TraceEvent> nomination(Uid winner) {
        return all(TraceKind.NOMINATED).stream()
                .reduce((before, next) ->
                        before.node().equals(winner) && !next.node().equals(winner) ? before : next);
    }

    /** Returns the nodes whose IDs travelled, and those that the record lists as candidates. */
    Set<Uid> candidates(Uid winner) {
        Set<Uid> candidates = new TreeSet<>();
        hops.values().forEach(hop -> candidates.add(hop.candidate()));
        nomination(winner).map(event -> event.facts().parties()).ifPresent(candidates::addAll);
        candidates.remove(Uid.NOBODY);
        return candidates;
    }
}
