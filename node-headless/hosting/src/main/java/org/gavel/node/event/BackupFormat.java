package org.gavel.node.event;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import org.gavel.node.pictures.StoredPicture;
import org.gavel.protocol.web.WebLimits;

/**
 * The layout of a backup (docs/reference/storage-formats.md). Numbers are big-endian, and the header is the same in
 * every format.
 *
 * <pre>
 * header:  "GAVELBAK" | format (4) | salt (16) | check of the passphrase (16) | CRC-32 of these bytes (4)
 * records: length (4) | content, encrypted by {@link BackupCipher}
 * trailer: "GAVELEND"
 * </pre>
 *
 * <p>The first record is a JSON object with {@code name}, {@code title}, {@code savedAtMs} (from format 2),
 * {@code gaps} (from format 3), each with a {@code text}, {@code ringBytes} and {@code auctions}, each with
 * {@code group}, {@code index}, {@code timeMs} and {@code bytes}. The snapshots of the ring and of those auctions
 * follow, then each picture behind its ID, and last an empty record.
 */
final class BackupFormat {
    /** A reader of format 2 would restore an incomplete backup without asking. */
    static final int NUMBER = 3;

    static final String MAGIC = "GAVELBAK";
    static final String TRAILER = "GAVELEND";

    static final int HEADER_BYTES =
            MAGIC.length() + Integer.BYTES + BackupCipher.SALT_BYTES + BackupCipher.CHECK_BYTES + Integer.BYTES;

    static final int CONTENTS_BYTES_MAX = 64 << 10;
    /** A person reads no more warnings than these, and they must leave room in the first record. */
    static final int GAPS_MAX = 10;

    static final int GAP_CHARS_MAX = 500;

    /** A node accepts no larger snapshot from another. */
    static final int STATE_BYTES_MAX = 64 << 20;

    static final int PICTURE_ID_BYTES = 32;

    /** An event with the most pictures, all of the largest size, leaves 1 GiB of this for its state. */
    static final long FILE_BYTES_MAX = (long) WebLimits.PICTURES_MAX * StoredPicture.BYTES_MAX + (1L << 30);

    private BackupFormat() {}

    static byte[] bytes(String ascii) {
        return ascii.getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the checksum that belongs at the end of a header. */
    static int checksum(byte[] header) {
        CRC32 crc = new CRC32();
        crc.update(header, 0, HEADER_BYTES - Integer.BYTES);
        return (int) crc.getValue();
    }
}
