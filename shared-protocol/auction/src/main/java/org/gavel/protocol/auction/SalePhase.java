package org.gavel.protocol.auction;

import org.gavel.protocol.wire.Worded;

/** The phase of a sale of many lots. */
public enum SalePhase implements Worded {
    /** The sale has not begun. */
    PREPARED,
    RUNNING,
    PAUSED,
    FINISHED;

    /** Returns the phase of a sale in this state. */
    public static SalePhase of(boolean over, boolean begun, boolean paused) {
        if (over) {
            return FINISHED;
        }
        return !begun ? PREPARED : paused ? PAUSED : RUNNING;
    }
}
