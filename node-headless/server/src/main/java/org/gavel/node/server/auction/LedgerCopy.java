package org.gavel.node.server.auction;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.event.LedgerEntries;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.sale.Amendments;
import org.gavel.protocol.ledger.Bidder;

/**
 * Copies the ledger's corrected purchases and merged bills into a running sale's log, for the auctioneer. It compares
 * the two states, so a successor needs no handover.
 */
final class LedgerCopy {
    /** The beginnings of the outcomes that start the bidding, or that may give a paddle to another guest. */
    private static final List<byte[]> URGENT = Stream.of(SaleAction.BEGIN, SaleAction.PADDLE)
            .map(action -> ("{\"type\":\"" + action.word() + "\"").getBytes(StandardCharsets.US_ASCII))
            .toList();

    private final AuctionReplica replica;
    private final DirectoryView directory;
    /** Supplies the ring's state, or null outside the ring, where it may be older than what the sale has. */
    private final Supplier<RingState> ringState;

    private LedgerEntries ledger;
    private int ledgerSize;
    private List<Bidder> bidders = List.of();
    private Amendments wanted = Amendments.NONE;

    LedgerCopy(AuctionReplica replica, DirectoryView directory, Supplier<RingState> ringState) {
        this.replica = replica;
        this.directory = directory;
        this.ringState = ringState;
    }

    /** Checks at once if the next bid should not have to wait for a heartbeat to find the right bills. */
    void onOutcome(byte[] outcome) {
        for (byte[] start : URGENT) {
            if (Arrays.mismatch(outcome, start) == start.length) {
                check();
            }
        }
    }

    /** A paused sale gets no command, because it could be out of date by the time that it is committed. */
    void check() {
        RingState ring = ringState.get();
        if (ring == null || !replica.state().isSale() || replica.isPaused() || mayLag()) {
            return;
        }
        List<Bidder> present = replica.state().participants().stream()
                .map(one -> new Bidder(replica.auctionId(), one.uid(), one.paddle(), one.name()))
                .toList();
        if (ring.event().ledger() != ledger || ledger.size() != ledgerSize || !present.equals(bidders)) {
            ledger = ring.event().ledger();
            ledgerSize = ledger.size();
            bidders = present;
            wanted = ledger.amendmentsOf(replica.auctionId(), bidders);
        }
        if (replica.state().lacks(wanted)) {
            replica.log().propose(wanted.toBytes(), replica.clock().nowMs());
        }
    }

    /**
     * Returns true if this node may lack a ledger entry that a predecessor has copied. The ring records an election
     * after all such entries, so a node that has applied the record of its own election has them all. The first epoch
     * has no predecessor.
     */
    private boolean mayLag() {
        long epoch = replica.log().epoch();
        return epoch > 1 && directory.epoch() < epoch;
    }
}
