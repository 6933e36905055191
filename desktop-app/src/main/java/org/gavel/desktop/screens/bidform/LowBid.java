package org.gavel.desktop.screens.bidform;

import java.util.Set;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.client.ReportedOutcome;

/** Recognises a rejection whose reason quotes a minimum bid, which may have risen by the time that it is read. */
public final class LowBid {
    private static final Set<String> CODES = Set.of(
            ReasonCode.BID_TOO_LOW.code(), ReasonCode.BELOW_START_PRICE.code(), ReasonCode.MAXIMUM_TOO_LOW.code());

    private LowBid() {}

    /** A reason of an earlier version has no code, so only its amounts can tell. */
    public static boolean isWhyRejected(long cents, ReportedOutcome rejection) {
        return rejection.reasonCode() == null
                ? cents < rejection.minimumCents()
                : CODES.contains(rejection.reasonCode());
    }
}
