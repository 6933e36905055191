package org.gavel.protocol.auction;

import org.gavel.protocol.wire.Worded;

/**
 * What a {@link SaleWord} asks of a sale, and what the sale then announces. The rules, the clerk's input, the wording
 * and the reference model switch over it without a default, so the compiler names each place that a new action needs.
 */
public enum SaleAction implements Worded {
    BID,
    MAXIMUM,
    BUY_NOW,
    LOTS,
    BEGIN,
    NEXT,
    CALL,
    SOLD,
    PASSED,
    ACCEPT,
    UNDO,
    CLOSE_LOTS,
    MOVE_END,
    CLOSES,
    PAUSE,
    RESUME,
    PADDLE,
    WITHDRAW,
    RESTORE,
    REOFFER,
    TITLE,
    CURRENCY,
    END,
    CLERK,
    ADMIT,
    CLOSE_DESK,
    OPEN_DESK,
    EDIT,
    REMOVE,
    REMOVE_BIDS,
    /** Any other word, which a sale rejects. */
    UNKNOWN;

    private final String word = Worded.super.word().replace('_', '-');

    @Override
    public String word() {
        return word;
    }

    /** Returns the action with this word, or {@link #UNKNOWN}. */
    public static SaleAction of(String word) {
        return Worded.findOr(SaleAction.class, word, UNKNOWN);
    }
}
