package org.gavel.node.client.prompts;

/** Every reason for which Gavel asks before it records an {@link Entry}. */
public enum DoubtKind {
    // Buyers and bidders

    /** Nobody holds the paddle. */
    UNKNOWN_PADDLE,
    /** The guest has been blocked from bidding. */
    BLOCKED_GUEST,
    /** The guest is the lot's seller. */
    SELLER_BUYS,

    // Prices

    /** The amount is at least ten times the one that it replaces. */
    TENFOLD_PRICE,
    /** The amount is below the lot's start price. */
    BELOW_START_PRICE,
    /** The amount is below the lot's reserve. */
    BELOW_RESERVE,
    /** The outcome depends on a reserve or a maximum that this client does not know. */
    UNKNOWN_TERMS,
    /** The buyer would bid against their own price. */
    OWN_BID,

    // Bills

    /** The lot leaves a buyer who has collected it. */
    ALREADY_COLLECTED,
    /** The lot leaves a buyer who has paid. */
    ALREADY_PAID,

    // Files

    /** The list is not Unicode, and nobody has named its encoding. */
    GUESSED_ENCODING,
    /** Lots would open without a start price. */
    NO_START_PRICE,
    /** The backup was saved as incomplete. */
    INCOMPLETE_BACKUP
}
