package org.gavel.protocol.messages;

import com.google.gson.annotations.JsonAdapter;
import org.gavel.protocol.wire.FallbackJson;
import org.gavel.protocol.wire.WordedWithFallback;

/** The state of an auction, as its auctioneer reports it in an {@link AuctionMessage.ActiveReport}. */
@JsonAdapter(FallbackJson.class)
public enum AuctioneerState implements WordedWithFallback {
    /** The auctioneer has not opened it yet. */
    PENDING,
    RUNNING,
    /** It was restored from a backup, and its clock waits until somebody resumes it. */
    BREAK,
    /** The auctioneer has no quorum. */
    PAUSED,
    CLOSED,
    /** Its result is settled, and its nodes can be freed. */
    OVER,
    /** A state that this version does not know. */
    UNKNOWN;

    @Override
    public AuctioneerState fallback() {
        return UNKNOWN;
    }
}
