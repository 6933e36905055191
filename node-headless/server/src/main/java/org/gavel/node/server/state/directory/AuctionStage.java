package org.gavel.node.server.state.directory;

import org.gavel.protocol.messages.LookupState;
import org.gavel.protocol.wire.Worded;

/** How the ring's directory knows an auction. */
public enum AuctionStage implements Worded {
    /** The item is claimed and four nodes are chosen; no active has confirmed yet. */
    ASSIGNED,
    /** Enough of them accepted and may elect: from now on one of them may have opened it, whatever the others know. No active has confirmed yet. */
    ELECTING,
    /** An active serves it. */
    RUNNING,
    /** Its close is settled: sold or not. */
    FINISHED,
    /** Ended without a result; the item stays claimed until an operator releases it. */
    CANCELLED,
    /** Never began: no active confirmed in time, and none ever will. */
    LAPSED;

    /** Claimed, and not confirmed by an active. */
    public boolean isBeginning() {
        return this == ASSIGNED || this == ELECTING;
    }

    /** Returns the state in which a lookup reply reports this stage. */
    public LookupState lookupState() {
        return switch (this) {
            case ASSIGNED -> LookupState.ASSIGNED;
            case ELECTING -> LookupState.ELECTING;
            case RUNNING -> LookupState.RUNNING;
            case FINISHED -> LookupState.FINISHED;
            case CANCELLED -> LookupState.CANCELLED;
            case LAPSED -> LookupState.LAPSED;
        };
    }

    public boolean isOver() {
        return this == FINISHED || this == CANCELLED || this == LAPSED;
    }
}
