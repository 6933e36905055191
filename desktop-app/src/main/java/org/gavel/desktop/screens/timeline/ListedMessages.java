package org.gavel.desktop.screens.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.desktop.model.election.Election;
import org.gavel.protocol.explain.ElectionMessage;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/**
 * Makes the entries of a diagram agree with the elections' lists of messages, so that each message gets one arrow. An
 * event may have arrived twice, or with the time of a clock that has jumped, or not at all.
 */
final class ListedMessages {
    private record End(ElectionMessage.Key message, boolean isSending) {
        static End of(TraceEvent event) {
            return new End(ElectionMessage.Key.of(event), event.isSending());
        }
    }

    /** An entry that is further than this from its listed time is misplaced. */
    private static final long TOLERANCE_MS = 300;

    private ListedMessages() {}

    /** Changes these entries, which are oldest first. Elections that ended before the first one are left out. */
    static void applyTo(List<TimelineEntry> entries, List<Election> elections) {
        Map<ElectionMessage.Key, ElectionMessage> listed = new LinkedHashMap<>();
        elections.stream()
                .filter(election ->
                        !entries.isEmpty() && election.atMs() >= entries.get(0).atMs())
                .flatMap(election -> election.account().lcr().all().stream())
                .filter(message -> !message.isMissing())
                .forEach(message -> listed.put(ElectionMessage.Key.of(message.firstEvent()), message));
        Set<End> placed = new HashSet<>();
        entries.removeIf(entry -> {
            ElectionMessage message =
                    ElectionMessage.isEnd(entry.event()) ? listed.get(ElectionMessage.Key.of(entry.event())) : null;
            return message != null && (isMisplaced(entry, message) || !placed.add(End.of(entry.event())));
        });
        List<TimelineEntry> sendings = new ArrayList<>();
        listed.forEach((key, message) -> {
            if (!placed.contains(new End(key, true))) {
                sendings.add(TimelineEntry.listed(sending(message)));
            }
            if (!placed.contains(new End(key, false)) && message.receipt() != null) {
                entries.add(TimelineEntry.listed(message.receipt()));
            }
        });
        // The sort is stable, so a sending stays before a receipt of the same millisecond.
        entries.addAll(0, sendings);
        entries.sort(Comparator.comparingLong(TimelineEntry::atMs));
    }

    private static boolean isMisplaced(TimelineEntry entry, ElectionMessage message) {
        TraceEvent wanted =
                entry.event().isSending() || message.receipt() == null ? message.firstEvent() : message.receipt();
        return Math.abs(entry.atMs() - wanted.atMs()) > TOLERANCE_MS;
    }

    /** Returns the sender's event, or else the one that the receipt implies. */
    private static TraceEvent sending(ElectionMessage message) {
        TraceEvent receipt = message.receipt();
        TraceKind kind = message.kind() == ElectionMessage.Kind.TOKEN ? TraceKind.TOKEN_SENT : TraceKind.ELECTED_SENT;
        return message.sending() != null
                ? message.sending()
                : TraceEvent.ofMessage(
                                receipt.atMs(),
                                message.from(),
                                receipt.protocol(),
                                kind.word(),
                                receipt.group(),
                                message.carries(),
                                "sent a message, which only its receiver has reported",
                                message.to(),
                                receipt.message(),
                                "")
                        .with(receipt.facts().log(), message.epoch(), 0, null);
    }
}
