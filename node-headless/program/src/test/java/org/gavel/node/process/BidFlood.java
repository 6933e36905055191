package org.gavel.node.process;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.gavel.node.tools.demo.BidLedger;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.identity.Uid;

/** A bidder who follows every answer with a higher bid, so that the number of bids in flight stays the same. */
final class BidFlood {
    /** This is more than the other bidders' increment, so that they do not get these bids rejected. */
    private static final long RAISE_CENTS = 10_00;

    private final String bidder;
    private final BidLedger ledger;
    private final LongFunction<CompletableFuture<BidResult>> placeBid;
    private long lastCents;
    private volatile boolean stopped;

    BidFlood(Uid bidder, BidLedger ledger, long startCents, LongFunction<CompletableFuture<BidResult>> placeBid) {
        this.bidder = bidder.toString();
        this.ledger = ledger;
        this.lastCents = startCents;
        this.placeBid = placeBid;
    }

    /** Puts one more bid in flight. */
    synchronized void bid() {
        lastCents += RAISE_CENTS;
        long amountCents = lastCents;
        ledger.sent(bidder, amountCents);
        placeBid.apply(amountCents).whenComplete((result, failure) -> {
            if (failure != null) {
                ledger.failed();
                return;
            }
            ledger.answered(bidder, amountCents, result.accepted(), result.seq());
            if (!stopped) {
                bid();
            }
        });
    }

    /** Makes no further bids. Those in flight still get their answers. */
    void stop() {
        stopped = true;
    }
}
