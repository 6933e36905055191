package org.gavel.node.server.auction;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.gavel.node.server.state.AuctionMachine;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.LogTail;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * Applies uncommitted entries to a copy of an auction's state, to learn which of them are bids. Every query of a paused
 * auction needs the result, so the copy is kept for as long as the log only grows.
 */
final class StatePreview {
    private final AuctionMachine committed;

    /** The indexes of the uncommitted entries that would place a bid or buy something. */
    private final Deque<Long> bids = new ArrayDeque<>();

    private ReportedOutcome lastBid;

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
            clear();
            ahead = copy();
        }
        while (!bids.isEmpty() && bids.getFirst() <= committedIndex) {
            bids.removeFirst();
        }
        for (long index = (continues ? applied.index() : committedIndex) + 1; index <= lastIndex; index++) {
            applied = log.apply(index);
            byte[] json = ahead.apply(applied);
            outcomes.accept(json);
            ReportedOutcome outcome = ReportedOutcome.of(json);
            if (outcome.isAccepted() && (outcome.isBid() || outcome.purchased() > 0)) {
                bids.addLast(index);
                lastBid = outcome;
            }
        }
        return ahead.state();
    }

    /** Describes the entries that {@link #after} has just applied. */
    LogTail tail(long committedIndex, long lastEpoch, long lastIndex) {
        List<Long> latest = bids.stream()
                .skip(Math.max(0, bids.size() - LogTail.INDEXES_MAX))
                .toList();
        return new LogTail(committedIndex, lastEpoch, lastIndex, bids.size(), latest, bids.isEmpty() ? null : last());
    }

    private LogTail.Bid last() {
        long cents = ahead.state()
                .history()
                .typedCents(lastBid.lot(), bids.getLast())
                .orElse(0);
        return new LogTail.Bid(Uid.parseHex(lastBid.by()), lastBid.name(), lastBid.lot(), cents);
    }

    void clear() {
        bids.clear();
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
