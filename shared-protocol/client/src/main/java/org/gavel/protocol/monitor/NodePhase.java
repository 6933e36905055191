package org.gavel.protocol.monitor;

import com.google.gson.annotations.JsonAdapter;
import org.gavel.protocol.wire.FallbackJson;
import org.gavel.protocol.wire.WordedWithFallback;

/** How far a node has come on its way into a ring, as its {@link NodeStatus} reports it. */
@JsonAdapter(FallbackJson.class)
public enum NodePhase implements WordedWithFallback {
    SEARCHING,
    /** It keeps a replica of an auction, searches for that auction's ring, and joins no other. */
    BOUND,
    FOUNDING,
    JOINING,
    MEMBER,
    /** A phase that this version does not know. */
    UNKNOWN;

    @Override
    public NodePhase fallback() {
        return UNKNOWN;
    }
}
