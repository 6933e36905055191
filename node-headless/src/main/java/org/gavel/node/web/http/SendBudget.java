package org.gavel.node.web.http;

import java.util.IdentityHashMap;
import java.util.Map;

/** Bounds the memory that slow clients keep in use. Bytes that go to several clients count once. */
final class SendBudget {
    private final long bytesMax;
    private final Map<byte[], Integer> holders = new IdentityHashMap<>();
    private long heldBytes;

    SendBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Returns whether the bytes may be sent. If so, they must be released afterwards. */
    boolean hold(byte[] bytes) {
        if (bytes.length <= Limits.SMALL_BYTES) {
            return true;
        }
        synchronized (this) {
            if (!holders.containsKey(bytes)) {
                if (heldBytes >= bytesMax) {
                    return false;
                }
                heldBytes += bytes.length;
            }
            holders.merge(bytes, 1, Integer::sum);
            return true;
        }
    }

    void release(byte[] bytes) {
        if (bytes.length > Limits.SMALL_BYTES) {
            synchronized (this) {
                if (holders.computeIfPresent(bytes, (same, count) -> count == 1 ? null : count - 1) == null) {
                    heldBytes -= bytes.length;
                }
            }
        }
    }
}
