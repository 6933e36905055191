package org.gavel.node.server.state.event;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import java.util.LinkedHashSet;
import java.util.Set;
import org.gavel.protocol.web.Tokens;
import org.gavel.protocol.web.WebLimits;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Remembers the hashes of the tokens that phones have revoked most recently. A phone sends its sign-in to a frozen
 * node, repeats it at another and later signs out. When the first node resumes, its request must not bring the token
 * back.
 */
final class RevokedTokens {
    static final String FIELD = "revokedTokens";

    private final Set<String> hashes = new LinkedHashSet<>();

    boolean contains(String tokenHash) {
        return hashes.contains(tokenHash);
    }

    /** Returns false if the token was revoked already. */
    boolean add(String tokenHash) {
        boolean isNew = hashes.add(tokenHash);
        if (hashes.size() > WebLimits.REVOKED_TOKENS_MAX) {
            hashes.remove(hashes.iterator().next());
        }
        return isNew;
    }

    /** Returns the hashes for a snapshot, or null if there are none. */
    JsonArray toJson() {
        return hashes.isEmpty() ? null : Json.array(hashes, hash -> hash);
    }

    void restore(JsonFields snapshot) throws MalformedException {
        if (snapshot.has(FIELD)) {
            for (JsonElement hash : snapshot.array(FIELD, WebLimits.REVOKED_TOKENS_MAX)) {
                hashes.add(Tokens.checkHash(hash.isJsonPrimitive() ? hash.getAsString() : ""));
            }
        }
    }
}
