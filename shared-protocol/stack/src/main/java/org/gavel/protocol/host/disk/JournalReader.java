package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/** Reads a store file record by record, even while it is being written. It does not load the whole file into memory. */
public final class JournalReader implements AutoCloseable {
    /** Describes what follows the last readable record. */
    public enum End {
        /** Nothing follows the last record. */
        WHOLE,
        /** A partial write follows, which was interrupted or is still in progress. */
        TORN,
        /** Data that was once fsynced is no longer readable. */
        DAMAGED
    }

    /** Each record is prefixed with its length and its checksum, four bytes each. */
    static final int PREFIX_BYTES = 8;
    /** The distance from the start of a {@link JournalChange.Kind#FORCED} record to its salt. */
    private static final int BEFORE_SALT = PREFIX_BYTES + 1 + 8;

    private static final int MARKER_BYTES = BEFORE_SALT + Long.BYTES;
    private static final int WINDOW_BYTES = 256 << 10;

    private final FileChannel channel;
    private final JournalHeader header;
    private ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES).limit(0);
    private long windowAt;
    private long offset;
    private int checksum;
    private long salt;
    private End end = End.WHOLE;

    private JournalReader(Path file, FileChannel channel) throws IOException {
        this.channel = channel;
        load(0, JournalHeader.BYTES);
        header = JournalHeader.read(file, window);
        if (header == null) {
            end = End.DAMAGED;
        } else {
            offset = JournalHeader.BYTES;
            checksum = header.checksum();
            salt = readSalt();
        }
    }

    private long readSalt() throws IOException {
        return header.allowsReuse() && load(JournalHeader.BYTES, MARKER_BYTES)
                ? window.getLong((int) (JournalHeader.BYTES - windowAt) + BEFORE_SALT)
                : JournalChange.DEFAULT_SALT;
    }

    /**
     * Opens a file for reading.
     *
     * @throws NewerFormatException if a newer version wrote the file
     */
    public static JournalReader open(Path file) throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
        try {
            return new JournalReader(file, channel);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Returns the next record, or null after the last readable one. */
    public JournalChange next() throws IOException {
        if (header == null) {
            return null;
        }
        JournalChange change = read();
        if (change != null) {
            return change;
        }
        end = classifyTail();
        if (end == End.DAMAGED) {
            window.limit(0);
            change = read(); // The writer may have completed this record and later ones since the first read.
            end = change == null ? End.DAMAGED : End.WHOLE;
        }
        window.limit(0);
        if (readSalt() != salt) {
            throw new IOException("the node rewrote the file while it was being read; try again");
        }
        return change;
    }

    /** Applies all records. One that makes no sense although its checksum is right ends the file as damaged. */
    void replay(Consumer<JournalChange> apply) throws IOException {
        for (JournalChange change = next(); change != null; change = next()) {
            try {
                apply.accept(change);
            } catch (IllegalArgumentException | IllegalStateException | IndexOutOfBoundsException e) {
                offset -= PREFIX_BYTES + change.length();
                end = End.DAMAGED;
                return;
            }
        }
    }

    private JournalChange read() throws IOException {
        if (!load(offset, PREFIX_BYTES)) {
            return null;
        }
        int length = window.getInt((int) (offset - windowAt));
        if (length <= 0 || length > channel.size() - offset - PREFIX_BYTES || !load(offset, PREFIX_BYTES + length)) {
            return null;
        }
        int at = (int) (offset - windowAt);
        int next = checksum(checksum, window, at + PREFIX_BYTES, at + PREFIX_BYTES + length);
        JournalChange change =
                next == window.getInt(at + 4) ? JournalChange.read(window.slice(at + PREFIX_BYTES, length)) : null;
        if (change != null) {
            checksum = next;
            offset += PREFIX_BYTES + length;
        }
        return change;
    }

    /** Loads this byte range into the window. Returns false if the file is too short. */
    private boolean load(long from, int length) throws IOException {
        if (from >= windowAt && from + length <= windowAt + window.limit()) {
            return true;
        }
        if (window.capacity() < length) {
            window = ByteBuffer.allocate(length);
        }
        window.clear();
        windowAt = from;
        for (int read = 0; window.hasRemaining() && read >= 0; ) {
            read = channel.read(window, windowAt + window.position());
        }
        window.flip();
        return window.limit() >= length;
    }

    /**
     * Classifies the rest of the file. An fsync marker there proves that the unreadable bytes before it were once on
     * disk. In a reused file, old content follows the zeroes at the log's end.
     */
    private End classifyTail() throws IOException {
        if (header.allowsReuse() && offset == JournalHeader.BYTES) {
            return End.DAMAGED; // A file gets its name only after its first record is fsynced.
        }
        long zeroesEnd = salt == JournalChange.DEFAULT_SALT ? Long.MAX_VALUE : offset + PREFIX_BYTES;
        boolean allZero = true;
        long at = offset;
        for (boolean more = true; more; at = windowAt + window.limit() - MARKER_BYTES + 1) {
            more = load(at, MARKER_BYTES);
            for (int i = skipZeroes((int) (at - windowAt)); i < window.limit(); i++) {
                allZero &= window.get(i) == 0 || windowAt + i >= zeroesEnd;
                if (isMarker(i)) {
                    return End.DAMAGED;
                }
            }
        }
        return allZero ? End.WHOLE : End.TORN;
    }

    /** Returns a position from which to search the window, without most of the zeroes that precede any record. */
    private int skipZeroes(int from) {
        int i = from;
        while (i + Long.BYTES <= window.limit() && window.getLong(i) == 0) {
            i += Long.BYTES;
        }
        return Math.max(from, i - MARKER_BYTES);
    }

    /**
     * Returns whether a complete {@link JournalChange.Kind#FORCED} record starts at this position, after the last
     * readable record.
     */
    private boolean isMarker(int i) {
        int saltAt = i + BEFORE_SALT;
        return windowAt + i > offset
                && saltAt + Long.BYTES <= window.limit()
                && window.getLong(saltAt) == salt
                && window.getLong(saltAt - Long.BYTES) == windowAt + i;
    }

    /** Returns the offset after the last readable record, which is where any corruption starts. */
    public long offset() {
        return offset;
    }

    /** Returns how the file ends. The result is valid once {@link #next} has returned null. */
    public End end() {
        return end;
    }

    /** Returns the checksum of the last record, to which the next one is chained. */
    int checksum() {
        return checksum;
    }

    /** Returns the salt of the file's fsync markers. */
    long salt() {
        return salt;
    }

    /** Returns the random ID of the store that wrote the file, or 0 if the header is corrupted. */
    public long store() {
        return header == null ? 0 : header.store();
    }

    /**
     * Returns whether the file is from an earlier version, which could not read the records that this version appends.
     */
    boolean isOfEarlierFormat() {
        return header != null && header.format() < JournalHeader.FORMAT;
    }

    static int checksum(int before, ByteBuffer bytes, int from, int to) {
        CRC32C crc = new CRC32C();
        crc.update(before >>> 24);
        crc.update(before >>> 16);
        crc.update(before >>> 8);
        crc.update(before);
        crc.update(bytes.duplicate().position(from).limit(to));
        return (int) crc.getValue();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
