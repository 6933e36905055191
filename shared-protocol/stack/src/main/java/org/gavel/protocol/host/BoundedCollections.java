package org.gavel.protocol.host;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Creates collections that keep only their newest entries, so that peers cannot make a node use unbounded memory. */
public final class BoundedCollections {
    private BoundedCollections() {}

    /** Returns a map that evicts its oldest entry when it exceeds {@code max} entries. */
    public static <K, V> Map<K, V> map(int max) {
        return new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > max;
            }
        };
    }

    /** Returns a set that evicts its oldest element when it exceeds {@code max} elements. */
    public static <T> Set<T> set(int max) {
        return Collections.newSetFromMap(map(max));
    }
}
