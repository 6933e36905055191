package org.gavel.node.server.state.event;

import com.google.gson.JsonArray;
import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The public keys of the nodes that have served phones in a secured cluster. The ring keeps them, because an auctioneer
 * may have no link to such a node. A key outlasts its address, because an evicted node keeps serving its guests.
 */
final class WebNodeKeys {
    /** Every member may serve phones. */
    private static final int KEYS_MAX = RingView.MEMBERS_MAX;

    private static final int KEY_CHARS_MAX = 200;

    /** The key that was announced last is at the end. */
    private final List<String> keys = new ArrayList<>();

    static String keyIn(JsonFields in) throws MalformedException {
        return in.textOr("nodeKey", KEY_CHARS_MAX, "");
    }

    void add(String key) {
        if (!key.isEmpty()) {
            keys.remove(key);
            keys.add(key);
        }
        if (keys.size() > KEYS_MAX) {
            keys.remove(0);
        }
    }

    boolean contains(String key) {
        return keys.contains(key);
    }

    /** Returns null if there are no keys. */
    JsonArray toJson() {
        return keys.isEmpty() ? null : Json.array(keys, key -> Json.object("nodeKey", key));
    }

    void restore(JsonFields directory) throws MalformedException {
        directory.list("nodeKeys", KEYS_MAX, WebNodeKeys::keyIn).forEach(this::add);
    }
}
