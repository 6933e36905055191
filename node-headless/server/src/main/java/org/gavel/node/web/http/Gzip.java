package org.gavel.node.web.http;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * Builds gzip data (RFC 1952) from pieces that are compressed independently. A piece refers to nothing before it and
 * ends on a byte boundary, so one compressed event fits into every client's stream, and no stream needs a compressor of
 * its own, which would cost 256 kB.
 */
final class Gzip {
    /** Compressing less than this saves no packet. */
    static final int WORTHWHILE_BYTES = 1_024;

    private Gzip() {}

    static byte[] header() {
        return new byte[] {0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, (byte) 0xff};
    }

    static byte[] piece(byte[] plain) {
        return plain.length < WORTHWHILE_BYTES ? stored(plain) : deflated(plain);
    }

    /** Returns an empty final block, followed by the checksum and the length of all pieces before compression. */
    static byte[] trailer(CRC32 checksum, long plainBytes) {
        return ByteBuffer.allocate(10)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putShort((short) 3)
                .putInt((int) checksum.getValue())
                .putInt((int) plainBytes)
                .array();
    }

    static byte[] whole(byte[] plain) {
        CRC32 checksum = new CRC32();
        checksum.update(plain);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(header());
        all.writeBytes(piece(plain));
        all.writeBytes(trailer(checksum, plain.length));
        return all.toByteArray();
    }

    /** Returns an uncompressed block (RFC 1951, section 3.2.4). */
    private static byte[] stored(byte[] plain) {
        return ByteBuffer.allocate(5 + plain.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put((byte) 0)
                .putShort((short) plain.length)
                .putShort((short) ~plain.length)
                .put(plain)
                .array();
    }

    static byte[] deflated(byte[] plain) {
        Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true);
        try {
            deflater.setInput(plain);
            ByteArrayOutputStream all = new ByteArrayOutputStream(plain.length / 4);
            byte[] buffer = new byte[8_192];
            int count;
            do {
                count = deflater.deflate(buffer, 0, buffer.length, Deflater.SYNC_FLUSH);
                all.write(buffer, 0, count);
            } while (count == buffer.length);
            return all.toByteArray();
        } finally {
            deflater.end();
        }
    }
}
