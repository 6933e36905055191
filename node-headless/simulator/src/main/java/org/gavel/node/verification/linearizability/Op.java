package org.gavel.node.verification.linearizability;

import java.util.Locale;
import org.gavel.protocol.auction.BidKind;

/** The kinds of operation that histories know. */
public enum Op {
    /** Offers an amount. */
    BID,
    /** Sets, raises or lowers the amount up to which the auction bids for the client. */
    MAXIMUM,
    /** Buys at the buy-now price. */
    BUY_NOW,
    /** Takes part. */
    JOIN,
    /** Takes part no longer. */
    LEAVE,
    /** Is told how the auction ended: called when a client begins to listen, answered by the close. */
    RESULT,
    /** The client is a guest whom a clerk blocks. From then on, each of its maxima may end at any time. */
    BLOCK,
    /** The ledger has changed what this lot does, by a corrected purchase or a merged bill. The lot is not checked. */
    AMEND,
    /** To a sale: these lots, or other words and prices for them. */
    LOTS,
    /** A lot is deleted before the sale begins. */
    REMOVE,
    /** The first lot comes; of a silent sale all. */
    BEGIN,
    /** A lot comes. */
    NEXT,
    /** The hammer falls. */
    SOLD,
    /** Nobody gets it. */
    PASSED,
    /** The hammer, or the highest bid, is taken back. */
    UNDO,
    /** It is taken out of the sale. */
    WITHDRAW,
    /** The lot is sold to its high bidder, whatever its reserve. */
    ACCEPT,
    /** A sold or passed lot is put up again without its bids. */
    REOFFER,
    /** A withdrawn lot comes back. */
    RESTORE,
    /** Nobody can bid for anything. */
    PAUSE,
    RESUME,
    REMOVE_BIDS,
    /** The auction's time is over. Nobody calls it; it may happen once, at any time. */
    END;

    /** Returns the operation for a kind of bid. */
    public static Op of(BidKind kind) {
        return ofWord(kind.type());
    }

    /** Returns the kind of bid, or null if this is another operation. */
    BidKind bidKind() {
        return switch (this) {
            case BID -> BidKind.BID;
            case MAXIMUM -> BidKind.MAXIMUM;
            case BUY_NOW -> BidKind.BUY_NOW;
            default -> null;
        };
    }

    /** Returns true for a bid of any kind. */
    boolean isBid() {
        return bidKind() != null;
    }

    /** What a clerk says to a sale of many lots. */
    boolean isClerks() {
        return compareTo(LOTS) >= 0 && this != END;
    }

    /** As in JSON. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The kind of a {@link #word} that a history may hold; null if there is none. */
    static Op ofWord(String word) {
        for (Op op : values()) {
            if (op != END && op.word().equals(word)) {
                return op;
            }
        }
        return null;
    }
}
