package org.gavel.protocol.explain;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.ElectionRecord.Discard;

/**
 * One hop of a token or an announcement, however often its datagram was sent. Any of its three events may be null.
 *
 * @param carries the ID in the message; NOBODY for an empty token, and for a missing one whose ID is unknown
 * @param from the sender; NOBODY if it is unknown, and likewise {@code to}
 * @param skip the event in which the sender gave up on the receiver
 * @param step its place in the order of cause and effect, from 1; 0 if it is missing
 */
public record ElectionMessage(
        Kind kind,
        long epoch,
        Uid carries,
        Uid from,
        Uid to,
        TraceEvent sending,
        TraceEvent receipt,
        TraceEvent skip,
        int step) {
    /** The two messages of LCR. */
    public enum Kind {
        TOKEN,
        ANNOUNCEMENT
    }

    /** What has become of a message. */
    public enum Fate {
        FORWARDED,
        DISCARDED,
        /** It is back at the node whose ID it carries. */
        RETURNED,
        /** Its sender got no acknowledgement, and skipped the receiver. */
        SKIPPED,
        /** It was lost, or refused as stale, or the receiver's event is missing. */
        NO_RECEIPT,
        /** It was sent, as the winner's record or a later hop proves, but neither end's event is known. */
        MISSING
    }

    /**
     * Identifies a message by either of its ends. A restarted node may use a number again, but not for the same epoch.
     */
    public record Key(MessageKey ends, long epoch) {
        public static Key of(TraceEvent event) {
            return new Key(MessageKey.of(event), event.epoch());
        }
    }

    /** Creates a message of which no event is known. */
    public static ElectionMessage missing(Kind kind, long epoch, Uid carries, Uid from, Uid to) {
        return new ElectionMessage(kind, epoch, carries, from, to, null, null, null, 0);
    }

    /** Returns whether the event is the sending or the receipt of a message of LCR. */
    public static boolean isEnd(TraceEvent event) {
        return event.message() != 0 && event.isFrom(TraceProtocol.ELECTION);
    }

    /**
     * Joins each sending to its receipt, and returns the messages in the order of their first events.
     *
     * @param events in causal order
     */
    public static List<ElectionMessage> in(List<TraceEvent> events) {
        Map<Key, ElectionMessage> messages = new LinkedHashMap<>();
        Map<Uid, Integer> reached = new HashMap<>();
        for (TraceEvent event : events) {
            if (event.is(TraceKind.SKIPPED)) {
                messages.replaceAll((key, message) ->
                        message.isGivenUpIn(event) ? message.with(message.sending, null, event) : message);
            } else if (isEnd(event)) {
                MessageKey key = MessageKey.of(event);
                ElectionMessage known = messages.computeIfAbsent(
                        Key.of(event),
                        any -> new ElectionMessage(
                                kindOf(event),
                                event.epoch(),
                                event.subject(),
                                key.sender(),
                                key.receiver(),
                                null,
                                null,
                                null,
                                reached.merge(key.sender(), 1, Integer::sum)));
                // After a new view, a receiver takes a resent datagram for another message. Its first receipt counts.
                TraceEvent receipt = known.receipt == null && event.isReceipt() ? event : known.receipt;
                messages.put(Key.of(event), known.with(event.isSending() ? event : known.sending, receipt, known.skip));
                reached.merge(event.node(), known.step, Math::max);
            }
        }
        return List.copyOf(messages.values());
    }

    private static Kind kindOf(TraceEvent event) {
        return switch (event.type()) {
            case ELECTED_SENT, ELECTED, ELECTED_RECEIVED -> Kind.ANNOUNCEMENT;
            default -> Kind.TOKEN;
        };
    }

    private boolean isGivenUpIn(TraceEvent event) {
        return receipt == null
                && skip == null
                && epoch == event.epoch()
                && from.equals(event.node())
                && to.equals(event.subject());
    }

    private ElectionMessage with(TraceEvent newSending, TraceEvent newReceipt, TraceEvent newSkip) {
        return new ElectionMessage(kind, epoch, carries, from, to, newSending, newReceipt, newSkip, step);
    }

    public boolean isMissing() {
        return sending == null && receipt == null;
    }

    /** Returns the sending, or else the receipt. The message must not be missing. */
    public TraceEvent firstEvent() {
        return sending == null ? receipt : sending;
    }

    public Fate fate() {
        if (receipt == null) {
            return isMissing() ? Fate.MISSING : skip == null ? Fate.NO_RECEIPT : Fate.SKIPPED;
        } else if (receipt.is(TraceKind.TOKEN_SWALLOWED) || receipt.isDiscard(Discard.SUPERSEDED)) {
            return Fate.DISCARDED;
        }
        return to.equals(carries) ? Fate.RETURNED : Fate.FORWARDED;
    }
}
