package org.gavel.protocol.wire;

import java.util.Arrays;
import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;

/**
 * Encodes the message types that are sent for every command or heartbeat, to every watcher, or at the height of a
 * failover. Their fields are all numbers and are sent in binary, in the order of their record's components, except that
 * a heartbeat's members come last, and that those for watchers leave out zeros at their end.
 */
public final class NumberFields {
    /** The number of fields that precede a heartbeat's members. */
    private static final int HEARTBEAT_NUMBERS = 8;

    private static final byte[] NOTHING = new byte[0];

    private NumberFields() {}

    /**
     * Returns the number of fields of this type (the minimum where that varies), or 0 if the type is encoded as JSON.
     */
    public static int countOf(WireType wireType) {
        return !(wireType instanceof MessageType type)
                ? 0
                : switch (type) {
                    case TOOK_OVER, STATUS, TRACES -> 1;
                    case HELD, DELIVERED -> 3;
                    case SUBMIT -> 4;
                    case APPEND -> 5;
                    case HEARTBEAT -> HEARTBEAT_NUMBERS;
                    default -> 0;
                };
    }

    static long[] of(Message message) {
        if (message instanceof Message.Submit m) {
            return new long[] {m.client().value(), m.session(), m.sequence(), m.lowestUnanswered()};
        }
        if (message instanceof Message.Append m) {
            return new long[] {m.epoch(), m.prevIndex(), m.prevChecksum(), m.commitIndex(), m.count()};
        }
        if (message instanceof Message.Held m) {
            return new long[] {m.epoch(), m.index(), m.logId()};
        }
        if (message instanceof Message.Delivered m) {
            return new long[] {m.firstIndex(), m.count(), m.timeMs()};
        }
        if (message instanceof Message.Status m) {
            return withoutTrailingZeros(m.watchers(), m.jumpedMs(), m.askedAtMs());
        }
        if (message instanceof Message.Traces m) {
            return withoutTrailingZeros(m.dropped(), m.jumpedMs());
        }
        if (message instanceof Message.TookOver m) {
            return new long[] {m.epoch()};
        }
        return ofHeartbeat((Message.Heartbeat) message);
    }

    private static long[] withoutTrailingZeros(long... numbers) {
        int count = numbers.length;
        while (count > 1 && numbers[count - 1] == 0) {
            count--;
        }
        return Arrays.copyOf(numbers, count);
    }

    private static int countMax(MessageType type) {
        return switch (type) {
            case HEARTBEAT -> Integer.MAX_VALUE;
            case STATUS -> 3;
            case TRACES -> 2;
            default -> countOf(type);
        };
    }

    private static long orZero(long[] numbers, int index) {
        return index < numbers.length ? numbers[index] : 0;
    }

    private static long[] ofHeartbeat(Message.Heartbeat m) {
        long[] head = {
            m.view().foundation(),
            m.view().epoch(),
            m.view().number(),
            m.epoch(),
            m.lastIndex(),
            m.commitIndex(),
            m.timeMs(),
            m.paused() ? 1 : 0
        };
        long[] numbers = Arrays.copyOf(head, HEARTBEAT_NUMBERS + m.members().size());
        for (int i = 0; i < m.members().size(); i++) {
            numbers[HEARTBEAT_NUMBERS + i] = m.members().get(i).value();
        }
        return numbers;
    }

    /** Builds a message from its numbers. A message that carries a payload is returned with an empty one. */
    static Message message(MessageType type, long[] n) throws MalformedException {
        if (n.length < countOf(type) || n.length > countMax(type)) {
            throw new MalformedException(type + " has " + n.length + " numbers, not " + countOf(type));
        }
        return switch (type) {
            case SUBMIT -> new Message.Submit(new Uid(n[0]), n[1], n[2], n[3], NOTHING);
            case APPEND -> new Message.Append(n[0], n[1], n[2], n[3], entries(type, n[4]), NOTHING);
            case HELD -> new Message.Held(n[0], n[1], n[2]);
            case DELIVERED -> new Message.Delivered(n[0], entries(type, n[1]), n[2], NOTHING);
            case STATUS -> new Message.Status(entries(type, n[0]), orZero(n, 1), orZero(n, 2), NOTHING);
            case TRACES -> new Message.Traces(n[0], orZero(n, 1), NOTHING);
            case TOOK_OVER -> new Message.TookOver(n[0], NOTHING);
            default -> heartbeat(n);
        };
    }

    private static Message heartbeat(long[] n) {
        Uid[] members = new Uid[n.length - HEARTBEAT_NUMBERS];
        Arrays.setAll(members, i -> new Uid(n[HEARTBEAT_NUMBERS + i]));
        return new Message.Heartbeat(new ViewId(n[0], n[1], n[2]), n[3], n[4], n[5], n[6], List.of(members), n[7] != 0);
    }

    private static int entries(MessageType type, long count) throws MalformedException {
        if (count != (int) count) {
            throw new MalformedException(type + " claims " + count + " entries");
        }
        return (int) count;
    }
}
