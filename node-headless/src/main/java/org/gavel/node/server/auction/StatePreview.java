package org.gavel.node.server.auction;

import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.gavel.node.server.state.AuctionMachine;
import org.gavel.protocol.auction.AuctionState;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * Applies uncommitted entries to a copy of an auction's state. Every query of a paused auction needs the result, so the
 * copy is kept for as long as the log only grows.
 */
final class StatePreview {
    private final AuctionMachine committed;
    private AuctionMachine ahead;
    /** The last entry that the copy has applied. Its checksum covers all earlier ones. */
    private LogEntry applied;

    StatePreview(AuctionMachine committed) {
        this.committed = committed;
    }

    /** Returns the state after the last entry, and reports the outcomes of those entries that the copy lacked. */
    AuctionState after(long committedIndex, long lastIndex, LongFunction<LogEntry> log, Consumer<byte[]> outcomes) {
        if (committedIndex == lastIndex) {
            clear();
            return committed.state();
        }
        boolean continues = applied != null
                && applied.index() > committedIndex
                && applied.index() <= lastIndex
                && log.apply(applied.index()).checksum() == applied.checksum();
        if (!continues) {
            ahead = copy();
        }
        for (long index = (continues ? applied.index() : committedIndex) + 1; index <= lastIndex; index++) {
            applied = log.apply(index);
            outcomes.accept(ahead.apply(applied));
        }
        return ahead.state();
    }

    void clear() {
        ahead = null;
        applied = null;
    }

    private AuctionMachine copy() {
        AuctionMachine copy = new AuctionMachine();
        try {
            copy.restore(committed.snapshot());
        } catch (MalformedException e) {
            throw new IllegalStateException("an auction's state cannot be read back: " + e.getMessage(), e);
        }
        return copy;
    }
}
