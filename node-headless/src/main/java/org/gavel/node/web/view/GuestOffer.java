package org.gavel.node.web.view;

/** What a guest offers for a lot. */
public record GuestOffer(Kind kind, long cents) {
    /** The ways to bid. */
    public enum Kind {
        AMOUNT,
        MAXIMUM,
        BUY_NOW
    }
}
