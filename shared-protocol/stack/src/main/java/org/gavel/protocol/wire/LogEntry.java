package org.gavel.protocol.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.gavel.protocol.identity.Uid;

/**
 * One entry of a replicated log, encoded exactly once: the same bytes go to followers, to participants and into the checksum.
 * <p>Layout (big-endian): length of all that follows (4), checksum (8), epoch (8), index (8), time (8), kind (1), client (8), session (8),
 * sequence (8), lowest unanswered (8), body (JSON, the rest). The checksum covers everything behind itself, chained to the checksum of the
 * entry before (protocol.md section 7).
 */
public final class LogEntry {
    /** Bytes of an entry besides its body. */
    public static final int HEADER_BYTES = 4 + 8 + 8 + 8 + 8 + 1 + 8 + 8 + 8 + 8;

    /** What an entry is for. */
    public enum Kind {
        /** Applied by the state machine. */
        COMMAND,
        /** Names the acceptors of all entries behind it; its body also goes to the state machine. */
        CONFIG,
        /** A new leader's own first entry; changes nothing. */
        EMPTY
    }

    private static final Kind[] KINDS = Kind.values();
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final int CHECKSUM_AT = 4;
    private static final int EPOCH_AT = 12;
    private static final int INDEX_AT = 20;
    private static final int TIME_AT = 28;
    private static final int KIND_AT = 36;
    private static final int CLIENT_AT = 37;
    private static final int SESSION_AT = 45;
    private static final int SEQUENCE_AT = 53;
    private static final int LOWEST_UNANSWERED_AT = 61;

    private final byte[] bytes;
    // These are read many times for each command, so they are decoded once.
    private final long epoch;
    private final long index;
    private final long session;
    private final long sequence;

    private LogEntry(byte[] bytes) {
        this.bytes = bytes;
        epoch = longAt(EPOCH_AT);
        index = longAt(INDEX_AT);
        session = longAt(SESSION_AT);
        sequence = longAt(SEQUENCE_AT);
    }

    /** Makes the entry behind one with {@code previousChecksum} (0 for the first). */
    public static LogEntry create(long previousChecksum, long epoch, long index, long timeMs, Kind kind, Uid client, long session,
                                  long sequence, long lowestUnanswered, byte[] body) {
        byte[] bytes = new byte[HEADER_BYTES + body.length];
        INTS.set(bytes, 0, bytes.length - 4);
        LONGS.set(bytes, EPOCH_AT, epoch);
        LONGS.set(bytes, INDEX_AT, index);
        LONGS.set(bytes, TIME_AT, timeMs);
        bytes[KIND_AT] = (byte) kind.ordinal();
        LONGS.set(bytes, CLIENT_AT, client.value());
        LONGS.set(bytes, SESSION_AT, session);
        LONGS.set(bytes, SEQUENCE_AT, sequence);
        LONGS.set(bytes, LOWEST_UNANSWERED_AT, lowestUnanswered);
        System.arraycopy(body, 0, bytes, HEADER_BYTES, body.length);
        LONGS.set(bytes, CHECKSUM_AT, checksumOf(previousChecksum, bytes));
        return new LogEntry(bytes);
    }

    /**
     * Reads the entry that starts at {@code offset}; it is copied.
     *
     * @throws MalformedException if it is truncated or its lengths or kind make no sense; the checksum is not judged here
     */
    public static LogEntry read(byte[] from, int offset, int limit) throws MalformedException {
        if (limit - offset < HEADER_BYTES) {
            throw new MalformedException("log entry truncated");
        }
        int length = (int) INTS.get(from, offset);
        if (length < HEADER_BYTES - 4 || length > limit - offset - 4) {
            throw new MalformedException("log entry of " + length + " bytes does not fit");
        }
        int kind = from[offset + KIND_AT];
        if (kind < 0 || kind >= KINDS.length) {
            throw new MalformedException("log entry of unknown kind " + kind);
        }
        return new LogEntry(Arrays.copyOfRange(from, offset, offset + 4 + length));
    }

    /** Returns true if the entry at {@code offset} is a configuration. Its header must be complete. */
    static boolean isConfigurationAt(ByteBuffer from, int offset) {
        return from.get(offset + KIND_AT) == Kind.CONFIG.ordinal();
    }

    /** The group time of the entry that starts at {@code offset} of these bytes, of which at least {@link #HEADER_BYTES} are there; nothing else is looked at. */
    public static long timeMsAt(ByteBuffer from, int offset) {
        return from.getLong(offset + TIME_AT);
    }

    /** Returns the sequence number of the entry at {@code offset}, reading it as {@link #timeMsAt} does. */
    public static long sequenceAt(ByteBuffer from, int offset) {
        return from.getLong(offset + SEQUENCE_AT);
    }

    /** The exact bytes; not to be changed. */
    public byte[] bytes() {
        return bytes;
    }

    public byte[] body() {
        return Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length);
    }

    public int bodyLength() {
        return bytes.length - HEADER_BYTES;
    }

    /** True if the checksum fits these bytes behind an entry with that checksum. */
    public boolean follows(long previousChecksum) {
        return checksum() == checksumOf(previousChecksum, bytes);
    }

    private static long checksumOf(long previousChecksum, byte[] bytes) {
        return Checksum64.of(previousChecksum, bytes, EPOCH_AT, bytes.length - EPOCH_AT);
    }

    private long longAt(int offset) {
        return (long) LONGS.get(bytes, offset);
    }

    public long checksum() {
        return longAt(CHECKSUM_AT);
    }

    /** The epoch in which it was first sequenced, for ever. */
    public long epoch() {
        return epoch;
    }

    public long index() {
        return index;
    }

    /** The leader's group time when it was sequenced. */
    public long timeMs() {
        return longAt(TIME_AT);
    }

    public Kind kind() {
        return KINDS[bytes[KIND_AT]];
    }

    /** NOBODY for a command of the leader itself. */
    public Uid client() {
        return new Uid(longAt(CLIENT_AT));
    }

    public long session() {
        return session;
    }

    public long sequence() {
        return sequence;
    }

    public long lowestUnanswered() {
        return longAt(LOWEST_UNANSWERED_AT);
    }

    @Override
    public String toString() {
        return kind() + " " + epoch() + "." + index();
    }
}
