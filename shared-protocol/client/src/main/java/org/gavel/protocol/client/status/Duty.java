package org.gavel.protocol.client.status;

import org.gavel.protocol.wire.WordedWithFallback;

/** What a node does at present. Derived from the ring's view and its directory of auctions, never stored by itself. */
public enum Duty implements WordedWithFallback {
    /** Waits for an assignment. */
    IDLE,
    /** Idle Node Manager: leads the ring's group. */
    INM,
    /** Leads an auction's group. */
    ACTIVE,
    /** Holds an auction's log. */
    FOLLOWER;

    @Override
    public Duty fallback() {
        return IDLE;
    }

    @Override
    public String toString() {
        return word();
    }
}
