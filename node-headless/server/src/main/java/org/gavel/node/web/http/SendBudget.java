package org.gavel.node.web.http;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Bounds the memory that slow clients keep in use. Bytes that go to several clients count once. When the budget is
 * spent, the clients that have waited longest are disconnected, so that they cannot keep others from being served.
 */
final class SendBudget {
    private final long bytesMax;
    /** Holds the oldest bytes first. Arrays are compared by identity. */
    private final Map<byte[], Set<Holder>> holders = new LinkedHashMap<>();

    private long heldBytes;

    /** Is a client that has not taken all of its bytes yet. */
    @FunctionalInterface
    interface Holder {
        void disconnect();
    }

    SendBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Counts bytes that are about to be sent, until they are released. */
    void hold(byte[] bytes, Holder holder) {
        if (bytes.length > Limits.SMALL_BYTES) {
            add(bytes, holder).forEach(Holder::disconnect);
        }
    }

    /** Returns the holders that must make room. */
    private synchronized List<Holder> add(byte[] bytes, Holder holder) {
        List<Holder> evicted = new ArrayList<>();
        if (!holders.containsKey(bytes)) {
            heldBytes += bytes.length;
            while (heldBytes > bytesMax && !holders.isEmpty()) {
                byte[] oldest = holders.keySet().iterator().next();
                evicted.addAll(holders.remove(oldest));
                heldBytes -= oldest.length;
            }
        }
        holders.computeIfAbsent(bytes, same -> new HashSet<>()).add(holder);
        return evicted;
    }

    void release(byte[] bytes, Holder holder) {
        if (bytes.length > Limits.SMALL_BYTES) {
            remove(bytes, holder);
        }
    }

    private synchronized void remove(byte[] bytes, Holder holder) {
        Set<Holder> others = holders.get(bytes);
        if (others != null && others.remove(holder) && others.isEmpty()) {
            holders.remove(bytes);
            heldBytes -= bytes.length;
        }
    }
}
