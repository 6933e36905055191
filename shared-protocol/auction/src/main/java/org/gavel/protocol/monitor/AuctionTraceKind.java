package org.gavel.protocol.monitor;

import org.gavel.protocol.wire.Worded;

/** The kinds of trace events that the auction house adds to those of the stack. Files store their words. */
public enum AuctionTraceKind implements Worded {
    CATALOGUE_DOWN,
    CATALOGUE_UP,
    CATALOGUE_INVALID,
    CATALOGUE_CONFLICT,
    /** A deliberately broken protocol has lost an accepted bid. The event's facts identify the entry. */
    BID_LOST;

    private final String word = Worded.super.word().replace('_', '-');

    @Override
    public String word() {
        return word;
    }
}
