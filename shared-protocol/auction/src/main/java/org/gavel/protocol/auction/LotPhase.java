package org.gavel.protocol.auction;

import org.gavel.protocol.wire.Worded;

/** The phase of one lot in a sale. */
public enum LotPhase implements Worded {
    WAITING,
    /** The lot accepts bids. */
    OPEN,
    SOLD,
    /** The lot had no bid, or none that reached its reserve. It can be offered again. */
    PASSED,
    /** A clerk has removed the lot from the sale. */
    WITHDRAWN;

    public boolean isOver() {
        return switch (this) {
            case WAITING, OPEN -> false;
            case SOLD, PASSED, WITHDRAWN -> true;
        };
    }
}
