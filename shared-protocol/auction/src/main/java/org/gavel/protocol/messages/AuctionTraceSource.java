package org.gavel.protocol.messages;

import org.gavel.protocol.trace.TraceSource;

/** The parts of the auction house that report events. Recordings store their words, so a constant is never renamed. */
public enum AuctionTraceSource implements TraceSource {
    AUCTION,
    CLIENT,
    /** The commands that need an operator's key. */
    OPERATOR,
    /** The faults that a user injects. */
    FAULT;

    private final String word = TraceSource.super.word();

    @Override
    public String word() {
        return word;
    }
}
