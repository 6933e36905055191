package org.gavel.protocol.messages;

import com.google.gson.annotations.JsonAdapter;
import org.gavel.protocol.wire.FallbackJson;
import org.gavel.protocol.wire.WordedWithFallback;

/** The state of an auction, as a {@link AuctionMessage.LookupReply} reports it. */
@JsonAdapter(FallbackJson.class)
public enum LookupState implements WordedWithFallback {
    /** The ring has no auction with this ID. */
    UNKNOWN,
    /** Its nodes are chosen, and may not elect yet. */
    ASSIGNED,
    /** No auctioneer is known at the moment. */
    ELECTING,
    RUNNING,
    /** Its auctioneer has no quorum. */
    PAUSED,
    /** Too few of its nodes are reachable to elect an auctioneer. */
    STANDSTILL,
    FINISHED,
    CANCELLED,
    /** It never began. */
    LAPSED,
    /** A state that this version does not know. */
    OTHER;

    @Override
    public LookupState fallback() {
        return OTHER;
    }
}
