package org.gavel.protocol.wire;

import java.nio.ByteBuffer;

/**
 * Decides which messages travel compressed: those that carry the view of a large ring. Every member gets each view,
 * which takes some forty datagrams for a hundred members. Commands never pay for compression.
 */
final class LargeViews {
    /** Longer entries are sent as they are, and a receiver expands no more than this. */
    static final int EXPANDED_BYTES_MAX = 1 << 20;
    /** A view of this size has about sixteen members. */
    private static final int VIEW_BYTES_MIN = 8 << 10;

    private LargeViews() {}

    /** Returns true for the types that carry log entries between replicas. No other type is ever expanded. */
    static boolean mayBeIn(WireType wireType) {
        return wireType instanceof MessageType type
                && switch (type) {
                    case APPEND, FETCHED, PROMISE, PROMISE_REFUSED -> true;
                    default -> false;
                };
    }

    static boolean areIn(Message message) {
        return mayBeIn(message.type()) && areAmong(((Message.Carrier) message).bytes());
    }

    private static boolean areAmong(byte[] entries) {
        if (entries.length < VIEW_BYTES_MIN || entries.length > EXPANDED_BYTES_MAX) {
            return false;
        }
        ByteBuffer buffer = ByteBuffer.wrap(entries);
        int at = 0;
        while (entries.length - at >= VIEW_BYTES_MIN) {
            int length = buffer.getInt(at);
            if (length < 0 || length > entries.length - at) {
                return false;
            }
            if (length >= VIEW_BYTES_MIN && LogEntry.isConfigurationAt(buffer, at)) {
                return true;
            }
            at += Integer.BYTES + length;
        }
        return false;
    }
}
