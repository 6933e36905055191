package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * The header of each store file: a magic number, the format version, the store ID and a checksum.
 *
 * @param format see {@link #FORMAT}
 * @param store a random ID that all files of one store share, so that a file left by another store is never accepted
 * @param checksum the checksum to which the first record is chained
 */
record JournalHeader(int format, long store, int checksum) {
    static final int BYTES = 8 + 4 + 8 + 4;
    /**
     * The version of the files and of everything in them: records, facts, log entries and snapshots. Increase it with
     * any change that this version could not read, and keep reading all earlier formats. Describe it in
     * storage-formats.md.
     */
    static final int FORMAT = 22;

    private static final int FIRST_REUSABLE_FORMAT = 15;
    private static final long MAGIC = 0x676176656C6C6F67L;

    static JournalHeader of(long store) {
        return new JournalHeader(FORMAT, store, checksum(bytes(store)));
    }

    private static ByteBuffer bytes(long store) {
        return ByteBuffer.allocate(BYTES).putLong(MAGIC).putInt(FORMAT).putLong(store);
    }

    private static int checksum(ByteBuffer header) {
        CRC32C crc = new CRC32C();
        crc.update(header.duplicate().position(0).limit(BYTES - 4));
        return (int) crc.getValue();
    }

    /** Returns whether the file may be a reused one. Its first record then holds the salt of its markers. */
    boolean allowsReuse() {
        return format >= FIRST_REUSABLE_FORMAT;
    }

    ByteBuffer bytes() {
        return bytes(store).putInt(checksum).flip();
    }

    /**
     * Decodes a header, or returns null if it is invalid.
     *
     * @param from the first {@link #BYTES} bytes of a file, or fewer if the file is shorter
     * @throws IOException with a message for the user if a newer version wrote the file
     */
    static JournalHeader read(Path file, ByteBuffer from) throws IOException {
        if (from.remaining() < BYTES || from.getLong(0) != MAGIC || from.getInt(BYTES - 4) != checksum(from)) {
            return null;
        }
        int format = from.getInt(8);
        if (format > FORMAT) {
            throw new NewerFormatException(file + " was written by a newer version of Gavel (its format is " + format
                    + ", and this version reads up to " + FORMAT + "); use that version or a newer one");
        }
        return new JournalHeader(format, from.getLong(12), from.getInt(BYTES - 4));
    }
}
