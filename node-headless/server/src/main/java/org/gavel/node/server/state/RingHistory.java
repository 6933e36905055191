package org.gavel.node.server.state;

import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.ViewId;

/** Compares two states of an event's ring. */
public final class RingHistory {
    private RingHistory() {}

    /** Returns true if one state has grown out of the other. A restore and giving up computers both break that line. */
    public static boolean continues(RingState later, RingState earlier) {
        ViewId now = later.view().id();
        ViewId then = earlier.view().id();
        int entries = earlier.event().ledger().size();
        return now.foundation() == then.foundation()
                && EpochGeneration.of(now.epoch()) == EpochGeneration.of(then.epoch())
                && later.event()
                        .ledger()
                        .requestOf(entries)
                        .equals(earlier.event().ledger().requestOf(entries))
                && later.event().web().version() >= earlier.event().web().version()
                && later.event().paddles().containsAll(earlier.event().paddles())
                && earlier.directory().auctions().stream().allMatch(sale -> later.directory()
                        .auctionOfRequest(sale.assignment().requestId())
                        .filter(same -> sale.lacksLots() || !same.lacksLots())
                        .filter(same -> !sale.stage().isOver() || same.stage() == sale.stage())
                        .isPresent());
    }
}
