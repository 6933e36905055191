package org.gavel.node.web.view;

/** Says that a guest's request cannot succeed, however often it is repeated. The message is a sentence for guests. */
public final class GuestRefusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The causes of a refusal. */
    public enum Kind {
        UNKNOWN_SALE,
        UNKNOWN_LOT,
        /** The guest has only asked about a bid, and it has not arrived so far. */
        UNKNOWN_BID,
        /** The sale has ended and the bid has no answer of its own; the lot shows who won. */
        SALE_OVER,
        BLOCKED,
        WRONG_CURRENCY,
        /** The guest has used this key for another request. */
        KEY_REUSED,
        /** The cluster refused a check-in, for example because of the name. */
        CHECK_IN_REFUSED,
        CHECK_IN_CLOSED,
        /** The short code was right, but the paddle cannot get this token. */
        SIGN_IN_REFUSED
    }

    private final Kind kind;

    public GuestRefusal(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
