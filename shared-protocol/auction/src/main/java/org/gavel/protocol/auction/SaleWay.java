package org.gavel.protocol.auction;

import org.gavel.protocol.wire.Worded;

/** The format of a sale, which decides how its lots open and close. */
public enum SaleWay implements Worded {
    /** Lots are offered one at a time. A clerk opens and sells each one. */
    LIVE,
    /** Lots are offered one at a time, each for the same duration. */
    TIMED,
    /** All lots are open at once, and each has its own end time. */
    SILENT
}
