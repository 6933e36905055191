package org.gavel.node.server.auction;

import java.util.function.Supplier;
import org.gavel.node.server.state.LedgerEntries;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.auction.Amendments;

/**
 * Copies the ledger's corrected purchases and merged bills into a running sale's log, for the auctioneer. It compares
 * the two states, so a successor needs no handover.
 */
final class LedgerCopy {
    private final AuctionReplica replica;
    /** Supplies the ring's state, or null outside the ring, where it may be older than what the sale has. */
    private final Supplier<RingState> ringState;

    private LedgerEntries ledger;
    private int ledgerSize;
    private Amendments wanted = Amendments.NONE;

    LedgerCopy(AuctionReplica replica, Supplier<RingState> ringState) {
        this.replica = replica;
        this.ringState = ringState;
    }

    /** A repeated command changes nothing, and a paused sale gets none, because they would pile up in its log. */
    void check() {
        RingState ring = ringState.get();
        if (ring == null || !replica.state().isSale() || replica.isPaused()) {
            return;
        }
        if (ring.ledger() != ledger || ledger.size() != ledgerSize) {
            ledger = ring.ledger();
            ledgerSize = ledger.size();
            wanted = ledger.amendmentsOf(replica.auctionId());
        }
        if (replica.state().lacks(wanted)) {
            replica.log().propose(wanted.toBytes(), replica.clock().nowMs());
        }
    }
}
