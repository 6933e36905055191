package org.gavel.node.verification.simulation;

import org.gavel.protocol.auction.SaleWord;

/**
 * One call of one client, from its invocation on.
 *
 * @param id          counts all operations of a world, from 1
 * @param process     the client's name; it may have several operations under way
 * @param kind        what is asked
 * @param auctionId   which auction; of a start: the item, until it is answered; of a sale's start its name
 * @param amountCents of a bid, else 0
 * @param note        of a bid: unique in the world, it stands in the entry; else empty
 * @param invokedNs   simulated time since the world's begin
 * @param word        what is said to a sale of many lots, a bid for one of them included; else null
 */
public record Operation(long id, String process, Kind kind, String auctionId, long amountCents, String note, long invokedNs, SaleWord word) {
    /** What a client asks for. */
    public enum Kind {
        /** An auction of one item. */
        START,
        JOIN,
        BID,
        LEAVE,
        /** The start of a sale of many lots. */
        SALE,
        /** A word to such a sale. */
        SAY
    }
}
