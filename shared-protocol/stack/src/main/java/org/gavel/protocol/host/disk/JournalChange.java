package org.gavel.protocol.host.disk;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.protocol.host.Store;

/**
 * One journal record: a change to a stored group or to the node's facts.
 *
 * @param kind the type of the change
 * @param first the first number, whose meaning depends on the kind
 * @param second the second number, whose meaning depends on the kind
 * @param parts byte arrays whose meaning depends on the kind
 */
public record JournalChange(Kind kind, long first, long second, List<byte[]> parts) {
    /** The record types. Each number is the type's code in the file; see {@link JournalHeader#FORMAT}. */
    public enum Kind {
        /** Holds the promised epoch and the log ID. */
        PROMISE(1),
        /** Holds the first index and each entry's bytes. The entries replace the log from that index on. */
        ENTRIES(2),
        /** Holds an index and the state up to that index. */
        SNAPSHOT(3),
        /** Holds the index up to which the log is known to be committed. */
        COMMITTED(4),
        /** Holds a key and its value. The value is absent if the key is removed. */
        FACT(5),
        /** Holds its own offset and the file's salt. It proves that everything before it was fsynced. */
        FORCED(6);

        private final byte code;

        Kind(int code) {
            this.code = (byte) code;
        }

        /** Returns the kind with this code, or null if there is none. */
        private static Kind of(byte code) {
            return Stream.of(values())
                    .filter(kind -> kind.code == code)
                    .findFirst()
                    .orElse(null);
        }
    }

    /**
     * The salt by which the reader finds a {@link Kind#FORCED} record after a corrupted region. A reused file has a
     * random one instead.
     */
    static final long DEFAULT_SALT = 0x676176656C6F6B21L;

    private static final List<byte[]> NO_PARTS = List.of();

    static JournalChange promise(long epoch, long logId) {
        return new JournalChange(Kind.PROMISE, epoch, logId, NO_PARTS);
    }

    static JournalChange entries(long firstIndex, List<byte[]> entries) {
        return new JournalChange(Kind.ENTRIES, firstIndex, 0, entries);
    }

    static JournalChange snapshot(long index, byte[] snapshot) {
        return new JournalChange(Kind.SNAPSHOT, index, 0, List.of(snapshot));
    }

    static JournalChange committed(long index) {
        return new JournalChange(Kind.COMMITTED, index, 0, NO_PARTS);
    }

    static JournalChange fact(String key, String value) {
        byte[] name = key.getBytes(StandardCharsets.UTF_8);
        return new JournalChange(
                Kind.FACT, 0, 0, value == null ? List.of(name) : List.of(name, value.getBytes(StandardCharsets.UTF_8)));
    }

    static JournalChange forced(long offset, long salt) {
        return new JournalChange(Kind.FORCED, offset, salt, NO_PARTS);
    }

    /** Replays this change on a group of the store. */
    void applyTo(Store store, long group) {
        Runnable done = () -> {};
        switch (kind) {
            case PROMISE -> store.storePromise(group, first, second, done);
            case ENTRIES -> store.storeEntries(group, first, parts, done);
            case SNAPSHOT -> store.storeSnapshot(group, first, parts.get(0), done);
            case COMMITTED -> store.storeCommitted(group, first);
            case FACT, FORCED -> {} // These belong to no group.
        }
    }

    /** Decodes a part as UTF-8 text. */
    public String text(int part) {
        return new String(parts.get(part), StandardCharsets.UTF_8);
    }

    /** Returns the value of a fact, or null if the fact is removed. */
    String factValue() {
        return parts.size() > 1 ? text(1) : null;
    }

    int length() {
        int length = 1 + 8 + 8 + 4;
        for (byte[] part : parts) {
            length += 4 + part.length;
        }
        return length;
    }

    void write(ByteBuffer to) {
        to.put(kind.code).putLong(first).putLong(second).putInt(parts.size());
        for (byte[] part : parts) {
            to.putInt(part.length).put(part);
        }
    }

    /** Decodes a record, or returns null if the bytes are malformed. */
    static JournalChange read(ByteBuffer from) {
        try {
            Kind kind = Kind.of(from.get());
            long one = from.getLong();
            long other = from.getLong();
            int count = from.getInt();
            List<byte[]> parts = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                int length = from.getInt();
                if (length < 0 || length > from.remaining()) {
                    return null;
                }
                byte[] part = new byte[length];
                from.get(part);
                parts.add(part);
            }
            return kind == null || from.hasRemaining() ? null : new JournalChange(kind, one, other, List.copyOf(parts));
        } catch (BufferUnderflowException e) {
            return null;
        }
    }
}
