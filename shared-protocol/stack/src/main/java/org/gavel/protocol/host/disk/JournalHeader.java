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
     * any change that this version could not read, and keep reading all earlier formats. Name its first commit in
     * storage-formats.md. The formats add the following.
     *
     * <ol>
     *   <li>Auctions of single items
     *   <li>Sales of many lots
     *   <li>Names bound to keys
     *   <li>Operator commands
     *   <li>Reason codes and the clerk's {@code close} command
     *   <li>The ledger, paddles for a whole event, further commands of the clerk, erasing names, item changes, and
     *       results that wait for a database
     *   <li>Guests with phones and their bids, web addresses, picture IDs, maximum bids and buy now
     *   <li>The version of a sale's rules ({@code RuleSet}), and reserved paddles for the guest list
     *   <li>The computers, currency and Wi-Fi name of a hosted event, and its printed and tested web addresses
     *   <li>Fixed prices, stated values, closing times, changed titles and currencies, contact details, short codes,
     *       merged bills, cancelled sales, and further settings of an event
     *   <li>The ledger's amendments in a sale's log, and an {@code undo} that takes back one unit
     *   <li>A seller's command {@code end-early}
     *   <li>Nodes that serve several auctions, restored backups, and what a leaving computer deletes
     *   <li>An event's nodes that vote in every sale, retired nodes, and skipped paddles
     *   <li>Reused files, in which old content follows the log's end
     *   <li>The checksum beside each log's recorded length, and the fact {@code doubt}
     *   <li>A lot's category, an event's language, and whether its projector shows paddles only
     *   <li>The history in snapshots and results, the auctioneer's clock in commands, {@code remove-bids}, the keys of
     *       web nodes, sellers in every spelling, the categories of a finished sale, and {@code reserve} for the
     *       paddles that a clerk has used
     *   <li>The terms of each bid in a running sale's history, an {@code undo} for one guest's bid, losing paper bids,
     *       the ledger's paddles as reserved, results that are kept for their bills, and the currencies of items and
     *       single auctions
     *   <li>Whether a correction is a second chance, lots with an incomplete count of bids, and the refusal code
     *       {@code limit_reached}
     *   <li>Revoked tokens of phones, the break of a single auction, sales that last for years, the seller of an item,
     *       the nodes that have left with the ring's data, revisions of a database's results, the fact {@code items},
     *       the currency beside an amount, and the claims of a sale's winners
     * </ol>
     */
    static final int FORMAT = 21;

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
