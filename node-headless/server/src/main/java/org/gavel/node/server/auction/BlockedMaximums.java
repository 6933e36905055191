package org.gavel.node.server.auction;

import java.util.function.Supplier;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.auction.AuctionPhase;
import org.gavel.protocol.auction.EndMaximums;
import org.gavel.protocol.web.WebGuest;

/**
 * Ends the maxima of blocked guests for the auctioneer. It compares the auction's state with the ring's, so a successor
 * needs no handover, and a maximum that was still uncommitted at the time of the block is found by the next check.
 */
final class BlockedMaximums {
    private final AuctionReplica replica;
    /** Supplies the ring's last known state, or null if this node has not been a member yet. */
    private final Supplier<RingState> ringState;

    BlockedMaximums(AuctionReplica replica, Supplier<RingState> ringState) {
        this.replica = replica;
        this.ringState = ringState;
    }

    /**
     * Proposes a command for each blocked guest who holds a maximum. A repeated command changes nothing, and a paused
     * auction gets none, because they would pile up in its log.
     */
    void check() {
        RingState ring = ringState.get();
        boolean runs = replica.state().phase() == AuctionPhase.RUNNING && !replica.isPaused();
        if (!runs || ring == null || !ring.event().web().hasGuests()) {
            return;
        }
        replica.state().maximumHolders().stream()
                .filter(holder -> ring.event()
                        .web()
                        .guest(holder)
                        .filter(WebGuest::blocked)
                        .isPresent())
                .map(holder -> new EndMaximums(holder).toBytes())
                .forEach(command ->
                        replica.log().propose(command, replica.clock().nowMs()));
    }
}
