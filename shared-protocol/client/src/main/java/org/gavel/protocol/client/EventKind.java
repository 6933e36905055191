package org.gavel.protocol.client;

import org.gavel.protocol.wire.Worded;

/** The type of an {@link AuctionEvent}. */
public enum EventKind implements Worded {
    /** Stands for all events up to its own number. */
    SNAPSHOT,
    OPENED,
    JOINED,
    LEFT,
    BID,
    EXTENDED,
    CLOSED,
    /** Any other event, such as a step of a sale, which {@link AuctionEvent#action} names. */
    OTHER;

    private final String word = Worded.super.word();

    @Override
    public String word() {
        return word;
    }
}
