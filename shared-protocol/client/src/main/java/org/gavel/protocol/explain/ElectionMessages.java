package org.gavel.protocol.explain;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.protocol.explain.ElectionMessage.Kind;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.ElectionRecord.Part;
import org.gavel.protocol.wire.Succession;

/**
 * The one list of an election's messages, from which every count and drawing comes. It holds the hops that the events
 * show, and a missing one for each further hop that is certain. An announcement counts only as far as it is known to
 * have got.
 *
 * @param ring the members in ring order with their parts, as the winning token found them
 * @param all the messages by attempt, and then in the order of cause and effect; the missing ones end their attempt
 * @param isWhole false if there may have been more
 */
public record ElectionMessages(Map<Uid, Part> ring, List<ElectionMessage> all, boolean isWhole) {
    public static final ElectionMessages NONE = new ElectionMessages(Map.of(), List.of(), true);

    /** Lists the messages of the election in this record. Its events must be in causal order. */
    static ElectionMessages of(Succession record, List<TraceEvent> events) {
        Map<Uid, Part> ring = record.election().parts();
        if (record.effort().messages() == 0) {
            return new ElectionMessages(ring, List.of(), record.effort().isWhole());
        }
        List<ElectionMessage> traced = ElectionMessage.in(ofSide(record.leader(), lap(record), events));
        List<ElectionMessage> missing = missing(record, traced);
        List<Uid> seats = List.copyOf(ring.keySet());
        int first = seats.indexOf(record.leader());
        List<ElectionMessage> all = Stream.concat(traced.stream(), missing.stream())
                .sorted(Comparator.comparingLong(ElectionMessage::epoch)
                        .thenComparing(ElectionMessage::isMissing)
                        .thenComparingInt(ElectionMessage::step)
                        .thenComparingInt(
                                message -> Math.floorMod(seats.indexOf(message.from()) - first, seats.size() + 1)))
                .toList();
        // Hops that the record has not counted show that it cannot vouch for the list.
        boolean isConfirmed = unaccounted(record, traced) == 0;
        boolean isOver = !expectsLap(record) || hasReturned(record.leader(), all);
        return new ElectionMessages(ring, all, record.effort().isWhole() && missing.isEmpty() && isOver && isConfirmed);
    }

    /** Returns whether the record's announcement must go round a ring. */
    static boolean expectsLap(Succession record) {
        return isRecordedByWinner(record) && !lap(record).isEmpty();
    }

    /** Returns whether the event is an end of the hop that brings the record's announcement back to the winner. */
    static boolean endsLap(TraceEvent event, Succession record) {
        return ElectionMessage.isEnd(event)
                && (event.is(TraceKind.ELECTED_SENT) || event.is(TraceKind.ELECTED_RECEIVED))
                && event.subject().equals(record.leader())
                && MessageKey.of(event).receiver().equals(record.leader())
                && event.epoch() == record.epoch();
    }

    /** Returns whether the winner's last announcement is known to have set out on the hop that ends its lap. */
    public boolean hasFinishedLap(Uid winner) {
        return hasReturned(winner, all);
    }

    private static boolean hasReturned(Uid winner, List<ElectionMessage> messages) {
        List<ElectionMessage> own = messages.stream()
                .filter(message -> message.carries().equals(winner))
                .toList();
        long epoch = own.stream().mapToLong(ElectionMessage::epoch).max().orElse(0);
        return own.stream()
                .anyMatch(message -> message.kind() == Kind.ANNOUNCEMENT
                        && message.epoch() == epoch
                        && message.to().equals(winner));
    }

    /** For recordings of early versions, a record is inferred from the events. It counts only what they show. */
    private static boolean isRecordedByWinner(Succession record) {
        return !record.phases().equals(Succession.Phases.NONE);
    }

    /** Returns the members that have sent the winning token, in ring order. */
    private static List<Uid> lap(Succession record) {
        List<Uid> lap = record.election().parts().entrySet().stream()
                .filter(member -> member.getValue() == Part.CANDIDATE || member.getValue() == Part.RELAY)
                .map(Map.Entry::getKey)
                .toList();
        return lap.size() > 1 ? lap : List.of();
    }

    /** Leaves out the nodes that held an election of their own beyond a network partition. */
    public static List<TraceEvent> ofSide(Uid winner, Collection<Uid> partners, List<TraceEvent> events) {
        Set<Uid> side = new HashSet<>(partners);
        side.add(winner);
        List<TraceEvent> receipts =
                events.stream().filter(TraceEvent::isReceipt).toList();
        int before;
        do {
            before = side.size();
            for (TraceEvent receipt : receipts) {
                if (side.contains(receipt.node()) || side.contains(receipt.peer())) {
                    side.add(receipt.node());
                    side.add(receipt.peer());
                }
            }
        } while (side.size() > before);
        return events.stream().filter(event -> side.contains(event.node())).toList();
    }

    private static long lastEpoch(Succession record, List<ElectionMessage> traced) {
        return traced.stream()
                .filter(message -> message.carries().equals(record.leader()))
                .mapToLong(ElectionMessage::epoch)
                .max()
                .orElse(record.epoch());
    }

    /** Returns the hops of the announcement for which the record has counted a whole lap. */
    private static List<ElectionMessage> announced(Succession record, List<ElectionMessage> traced) {
        long epoch = lastEpoch(record, traced);
        return traced.stream()
                .filter(message -> expectsLap(record)
                        && message.kind() == Kind.ANNOUNCEMENT
                        && message.carries().equals(record.leader())
                        && message.epoch() == epoch)
                .toList();
    }

    /** Returns how many more hops the winning token has counted than the events show. */
    private static int unaccounted(Succession record, List<ElectionMessage> traced) {
        int counted =
                record.effort().messages() - (expectsLap(record) ? lap(record).size() : 0);
        return counted - (traced.size() - announced(record, traced).size());
    }

    private static List<ElectionMessage> missing(Succession record, List<ElectionMessage> traced) {
        Uid winner = record.leader();
        List<Uid> lap = expectsLap(record) ? lap(record) : List.of();
        long epoch = lastEpoch(record, traced);
        List<ElectionMessage> announced = announced(record, traced);
        List<ElectionMessage> missing = new ArrayList<>();
        for (int i = 0; i < lap.size(); i++) {
            Uid sender = lap.get(i);
            if (traced.stream()
                    .noneMatch(message -> message.kind() == Kind.TOKEN
                            && message.carries().equals(winner)
                            && message.from().equals(sender))) {
                missing.add(ElectionMessage.missing(Kind.TOKEN, epoch, winner, sender, lap.get((i + 1) % lap.size())));
            }
        }
        // A count that is not whole may include hops of the predecessor's election.
        int unnamed = unaccounted(record, traced) - missing.size();
        missing.addAll(Collections.nCopies(
                record.effort().isWhole() ? Math.max(0, unnamed) : 0,
                ElectionMessage.missing(Kind.TOKEN, epoch, Uid.NOBODY, Uid.NOBODY, Uid.NOBODY)));
        announced.stream()
                .map(ElectionMessage::from)
                .distinct()
                .filter(sender -> !sender.equals(winner)
                        && announced.stream().noneMatch(message -> message.to().equals(sender)))
                .forEach(sender ->
                        missing.add(ElectionMessage.missing(Kind.ANNOUNCEMENT, epoch, winner, Uid.NOBODY, sender)));
        return missing;
    }

    public int count(Kind kind) {
        return (int) all.stream().filter(message -> message.kind() == kind).count();
    }

    public int missingCount() {
        return (int) all.stream().filter(ElectionMessage::isMissing).count();
    }

    /** Returns the number of messages in words, such as "9" or "at least 48". */
    public String figure() {
        return (isWhole ? "" : "at least ") + all.size();
    }
}
