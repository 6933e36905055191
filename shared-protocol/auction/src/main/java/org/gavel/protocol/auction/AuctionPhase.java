package org.gavel.protocol.auction;

import org.gavel.protocol.wire.Worded;

/** Where an auction stands. It only moves forward. */
public enum AuctionPhase implements Worded {
    /** The group exists, the open entry is not yet committed: nothing can be bid. */
    PENDING,
    /** Bids are taken until the end. */
    RUNNING,
    /** The close entry is committed: the result stands. */
    CLOSED;

    public boolean isOver() {
        return this == CLOSED;
    }
}
