package org.gavel.protocol.auction;

import org.gavel.protocol.wire.Worded;

/** What somebody else has done to a guest's lead, maximum or bill. Sales store the positions, so new ones go last. */
public enum NewsKind implements Worded {
    // From an auction's log

    /** Another guest is now winning the lot. */
    OUTBID,
    /** Another paddle of the guest's bill has taken the lead. */
    PARTNER_LEADS,
    WON,
    /** The lot was sold to somebody else. */
    LOST,
    UNSOLD,
    WITHDRAWN,
    /** A lot that had ended without this guest winning it is on sale again. */
    REOPENED,
    /** A lot that the guest had won is on sale again. */
    WIN_UNDONE,
    /** A clerk has entered a bid for the guest. */
    BID_ENTERED,
    MAXIMUM_ENTERED,
    BID_TAKEN_BACK,
    MAXIMUM_TAKEN_BACK,
    /** A clerk has removed all of the guest's bids from the lot. */
    BIDS_REMOVED,
    /** The guest is winning again, because a rival's bid was taken back. */
    WINNING_AGAIN,
    /** The guest is still winning, but at another price, because a rival's bid was taken back. */
    PRICE_RECALCULATED,
    /** The guest's maximum has ended, because the guest is blocked. */
    MAXIMUM_ENDED,
    /** A clerk has entered a purchase at a fixed price. */
    BOUGHT,
    PURCHASE_TAKEN_BACK,

    // From the ledger

    /** The desk has put a lot on the guest's bill. */
    AWARDED,
    PRICE_CORRECTED,
    /** The desk has moved a lot from the guest's bill to another. */
    REASSIGNED,
    VOIDED,
    CHARGED,
    CHARGE_REVERSED,
    PAID,
    REFUNDED,
    PAYMENT_REVERSED,
    BILLS_MERGED,
    BILLS_SEPARATED,
    /** A sale was cancelled or left out of the bills. */
    SALE_CANCELLED,
    /** Such a sale is billed again. */
    SALE_RESTORED;

    @Override
    public String word() {
        return Worded.super.word().replace('_', '-');
    }
}
