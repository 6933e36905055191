package org.gavel.node.verification.linearizability;

import java.util.List;

/**
 * Everything that clients asked of one auction.
 *
 * @param terms      null if the history does not name them
 * @param operations in the order of their calls, those that certainly did not take effect left out
 * @param notes      for sentences
 * @param sale       of a lot of a sale: how it goes; else null
 * @param unchecked  in a sale's own history, one sentence for each lot that cannot be checked in full
 */
record AuctionHistory(String auction, Terms terms, List<Operation> operations, LineDetails notes, SaleRules sale, List<String> unchecked) {

    /** The sale whose lot has this id; the id itself where it is no lot's. */
    static String saleOf(String auction) {
        int slash = auction.lastIndexOf('/');
        return slash < 0 ? auction : auction.substring(0, slash);
    }

    AuctionHistory with(List<Operation> others) {
        return new AuctionHistory(auction, terms, others, notes, sale, unchecked);
    }

    /** What was known at an earlier line. */
    AuctionHistory asOf(int line) {
        return with(operations.stream().filter(o -> o.invokedAt() <= line).map(o -> o.asOf(line))
            .filter(o -> o.op() != Op.RESULT || o.isAnswered()).toList());
    }
}
