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
    /** A paddle that is in use gets another person's name. */
    PADDLE_CHANGES_HANDS,
    /** A paddle gets another name, but keeps its contact details. */
    INHERITED_CONTACT,

    // Prices

    /** The amount is at least ten times, or at most a tenth of, the one that it replaces. */
    TENFOLD_PRICE,
    /** The amount is below the lot's start price. */
    BELOW_START_PRICE,
    /** The amount is below the lot's reserve. */
    BELOW_RESERVE,
    /** The outcome depends on a reserve or a maximum that this client does not know. */
    UNKNOWN_TERMS,
    /** The buyer would bid against their own price. */
    OWN_BID,
    /** A paper bid on record seems to be mistyped, would beat the sheet, or would change a result again. */
    EARLIER_PAPER_BID,
    /** A bid in the room raises the price by less than an increment. */
    BELOW_INCREMENT,
    /** A lot below its reserve sells at the bidder's maximum, and not at the price that is shown. */
    SELLS_AT_MAXIMUM,

    // Bills

    /** The lot leaves a buyer who has collected it. */
    ALREADY_COLLECTED,
    /** A bill changes that has been paid. */
    ALREADY_PAID,
    /** More would be sold at a fixed price than there are. */
    OVERSOLD,
    /** A payment is more than is due. */
    OVERPAYMENT,
    /** An amount is booked as a refund. */
    REFUND,
    /** A guest takes lots without having paid. */
    UNPAID_COLLECTION,
    /** Later entries rely on the one that is reversed. */
    RELIED_ON,
    /** The checkout would get a new warning, such as about two guests with one paddle. */
    IRREGULAR_BILLS,
    /** The entry cannot be taken back. */
    IRREVERSIBLE,
    /** A lot is withdrawn, but what it has sold stays on the bills. */
    PURCHASES_STAY,
    /** A clerk's line may have been meant in another way. */
    AMBIGUOUS_LINE,

    // Changes to lots

    /** The lot has a bid or a purchase, and the change may make it a different thing. */
    OTHER_THING,
    /** The lot is withdrawn although guests have bid on it or bought it. */
    WITHDRAWN_WITH_BIDS,

    // Files

    /** The list is not Unicode, and nobody has named its encoding. */
    GUESSED_ENCODING,
    /** Lots would open without a start price. */
    NO_START_PRICE,
    /** The backup was saved as incomplete. */
    INCOMPLETE_BACKUP
}
