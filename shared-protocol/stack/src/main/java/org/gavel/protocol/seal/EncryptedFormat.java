package org.gavel.protocol.seal;

import java.nio.ByteBuffer;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.DatagramHeader;

/**
 * Defines the layout of an encrypted datagram, which is 56 bytes longer than its payload. All numbers are big-endian.
 *
 * <pre>
 *  0 magic (2) | version (1) | flags (1) | cluster ID (8)     as in every datagram
 * 12 session ID (16) | sequence number (8) | send time (4)    the number is the nonce; ms on the sender's clock
 * 40 a whole datagram, encrypted | tag (16)                   or a {@link Handshake}
 * </pre>
 *
 * <p>The first 40 bytes are authenticated too. The version is that of the inner datagram, whose decoder checks it.
 */
final class EncryptedFormat {
    static final int MARK_AT = 12;
    static final int NUMBER_AT = MARK_AT + SessionKeys.MARK_BYTES;
    static final int SENT_AT = NUMBER_AT + 8;
    static final int HEADER_BYTES = SENT_AT + 4;
    static final int TAG_BYTES = 16;
    static final int BYTES = HEADER_BYTES + TAG_BYTES;
    /** The payload is a whole datagram. */
    static final byte DATA = DatagramHeader.SEALED;
    /** The payload is a handshake between two filters, which the protocols never see. */
    static final byte HANDSHAKE = DatagramHeader.SEALED | 1;

    private static final int PREFIX_BYTES = 12;
    private static final int FLAGS_AT = 3;

    private EncryptedFormat() {}

    /** Returns whether a datagram belongs to this cluster or to another one with the same name. */
    static boolean isOfCluster(byte[] from, int length, long cluster) {
        return length >= PREFIX_BYTES
                && from[0] == (byte) (DatagramCodec.MAGIC >> 8)
                && from[1] == (byte) DatagramCodec.MAGIC
                && longAt(from, 4) == cluster;
    }

    /** Returns whether the flags mark a datagram as encrypted, or as a notice that a cluster is secured. */
    static boolean isEncrypted(byte[] from) {
        return (from[FLAGS_AT] & DatagramHeader.SEALED) != 0;
    }

    static boolean isHandshake(byte[] from) {
        return from[FLAGS_AT] == HANDSHAKE;
    }

    static void putPrefix(byte[] to, byte flags, long cluster) {
        ByteBuffer.wrap(to)
                .putShort(DatagramCodec.MAGIC)
                .put(DatagramCodec.VERSION)
                .put(flags)
                .putLong(cluster);
    }

    /** Builds the reply to a sender without the key. It reveals only that the cluster is secured. */
    static byte[] notice(long cluster) {
        byte[] notice = new byte[DatagramCodec.CHECKED_FROM];
        putPrefix(notice, DATA, cluster);
        DatagramCodec.protect(notice, notice.length);
        return notice;
    }

    static long longAt(byte[] from, int offset) {
        return (long) DatagramCodec.intAt(from, offset) << 32 | DatagramCodec.intAt(from, offset + 4) & 0xffff_ffffL;
    }

    static void putInt(byte[] to, int offset, int value) {
        for (int i = 0; i < Integer.BYTES; i++) {
            to[offset + i] = (byte) (value >>> 24 - 8 * i);
        }
    }

    static void putLong(byte[] to, int offset, long value) {
        for (int i = 0; i < Long.BYTES; i++) {
            to[offset + i] = (byte) (value >>> 56 - 8 * i);
        }
    }
}
