package org.gavel.desktop.model.election;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.gavel.protocol.explain.ElectionMessage;
import org.gavel.protocol.explain.ElectionMessage.Kind;
import org.gavel.protocol.explain.MessageKey;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/** One attempt to elect a leader: the events of one epoch, and its part of the election's messages. */
final class Attempt {
    /** Keeps the IDs of the messages of different attempts apart. */
    private static final long IDS_PER_ATTEMPT = 1_000_000;

    private final long epoch;
    private final List<TraceEvent> events;
    private final List<ElectionMessage> messages;
    private final Map<MessageKey, Hop> hops = new LinkedHashMap<>();
    private final Map<Uid, Hop> lastEndedAt = new HashMap<>();
    private long lastId;

    /**
     * Reads an attempt.
     *
     * @param events in causal order
     * @param listed the election's one list of messages
     */
    Attempt(long epoch, List<TraceEvent> events, List<ElectionMessage> listed) {
        this.epoch = epoch;
        this.events = events;
        lastId = epoch * IDS_PER_ATTEMPT;
        messages = listed.stream()
                .filter(message -> message.epoch() == epoch && !message.isMissing())
                .toList();
        Map<MessageKey, ElectionMessage> tokens = new HashMap<>();
        messages(Kind.TOKEN).forEach(token -> tokens.put(MessageKey.of(token.firstEvent()), token));
        events.forEach(event -> link(event, tokens));
    }

    /** Finds the hop that has caused each one. */
    private void link(TraceEvent event, Map<MessageKey, ElectionMessage> tokens) {
        if (event.is(TraceKind.SKIPPED)) {
            hops.values().stream()
                    .filter(hop -> tokens.get(MessageKey.of(hop.firstEvent())).skip() == event)
                    .forEach(hop -> lastEndedAt.put(event.node(), hop));
        } else if (tokens.containsKey(MessageKey.of(event))) {
            Hop hop = hops.computeIfAbsent(
                    MessageKey.of(event),
                    key -> new Hop(
                            nextId(),
                            tokens.get(key),
                            event.isSending() ? lastEndedAt.get(event.node()) : carrierTo(event)));
            if (event.isReceipt()) {
                lastEndedAt.merge(event.node(), hop, (before, next) -> next.round() >= before.round() ? next : before);
            }
        }
    }

    List<ElectionMessage> messages(Kind kind) {
        return messages.stream().filter(message -> message.kind() == kind).toList();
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
