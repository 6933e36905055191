package org.gavel.protocol.auction;

import org.gavel.protocol.wire.Worded;

/** The type of a command in an auction's log, or of its outcome, as far as single auctions and sales share it. */
public enum EntryKind implements Worded {
    OPEN,
    JOIN,
    LEAVE,
    BID,
    MAXIMUM,
    BUY_NOW,
    /** The auctioneer's command when a time is up. As an outcome it is void or rejected. */
    CLOSE,
    GO_ON,
    END_MAXIMUMS,
    /** The command of {@code Amendments}. */
    AMEND,
    RELAY,
    /** The seller's command that ends an auction of one item before its time. */
    END_EARLY,
    /** The outcome that ends an auction. */
    CLOSED,
    /** A command of earlier versions. */
    CANCEL,
    /** The result of an auction that was called off. */
    CANCELLED,
    CONFIG,
    EMPTY,
    /** The outcome of a command that is malformed or that no rule knows. */
    UNKNOWN,
    /** An outcome that a client cannot parse. */
    UNREADABLE,
    /** Any other word, such as that of a clerk's {@link SaleAction}. */
    OTHER;

    private final String word = Worded.super.word().replace('_', '-');

    @Override
    public String word() {
        return word;
    }

    /** Returns true if the type of a command or an outcome is this kind's word. */
    public boolean is(String type) {
        return word.equals(type);
    }

    /** Returns the kind with this word, or {@link #OTHER}. */
    public static EntryKind of(String word) {
        return BID.word.equals(word) ? BID : Worded.findOr(EntryKind.class, word, OTHER);
    }
}
