package org.gavel.protocol.client.session;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.Recomputed;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * A client's replica of an auction or a sale. It applies the same entries with the same rules as the nodes, so the
 * client can show hundreds of lots, quote prices and relay bids without asking. The first outcome that differs from the
 * nodes' reveals a divergence.
 */
public final class LogReplica {
    private enum Status {
        /** No snapshot has arrived, or the last one came from another version and could not be read. */
        EMPTY,
        CURRENT,
        DIVERGED
    }

    private final AuctionState state = AuctionState.withoutHistory();
    private final byte[] outcomeBuffer = new byte[512];
    private Status status = Status.EMPTY;
    private long index;
    private long commandIndex;

    /** Restores the replica from the JSON of a snapshot, which replaces all entries up to its index. */
    public void restore(long snapshotIndex, String json) {
        try {
            state.restore(AuctionSnapshot.fromBytes(json.getBytes(StandardCharsets.UTF_8)));
        } catch (MalformedException e) {
            status = Status.EMPTY;
            return;
        }
        status = Status.CURRENT;
        index = snapshotIndex;
        commandIndex = snapshotIndex;
    }

    /**
     * Applies an entry.
     *
     * @param expected the nodes' outcome of it
     * @return the outcome, or null if the entry is no command or the replica is not current
     */
    Outcome apply(LogEntry entry, byte[] expected) {
        if (status != Status.CURRENT) {
            return null;
        }
        if (entry.kind() != LogEntry.Kind.COMMAND) {
            index = entry.index();
            return null;
        }
        Outcome outcome = state.follow(entry, expected);
        if (!Arrays.equals(outcome.toJson(outcomeBuffer), Recomputed.detachedFrom(expected))) {
            status = Status.DIVERGED;
            return null;
        }
        index = entry.index();
        commandIndex = index;
        return outcome;
    }

    /** Returns the state, which callers must not change. */
    public AuctionState state() {
        return state;
    }

    /** Returns true if the state is that of the nodes after the entry at {@link #index}. */
    public boolean isCurrent() {
        return status == Status.CURRENT;
    }

    boolean hasDiverged() {
        return status == Status.DIVERGED;
    }

    public long index() {
        return index;
    }

    /** Returns the index of the last entry that could change the state. */
    long commandIndex() {
        return commandIndex;
    }
}
