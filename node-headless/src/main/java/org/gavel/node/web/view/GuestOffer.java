package org.gavel.node.web.view;

/**
 * What a guest offers for a lot.
 *
 * @param count how many to buy of a lot with a fixed price, each for this amount; otherwise 1
 */
public record GuestOffer(Kind kind, long cents, int count) {
    public GuestOffer(Kind kind, long cents) {
        this(kind, cents, 1);
    }

    /** The ways to bid. */
    public enum Kind {
        AMOUNT,
        MAXIMUM,
        BUY_NOW
    }
}
