package org.gavel.node.server.auction;

import java.util.function.Consumer;
import org.gavel.node.server.state.AuctionMachine;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.messages.LogTail;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.GroupListener;
import org.gavel.protocol.replication.GroupSettings;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.LogEntry;

/**
 * This node's replica of one auction: the replicated log, the state machine that applies it, and the auction clock. It
 * holds data only and knows nothing of the classes that act on it.
 */
final class AuctionReplica {
    /** The longest command of a single auction, a bid with the longest note in escapes, is shorter. */
    private static final int COMMAND_BYTES_MAX = 4 << 10;

    private final long number;
    private final AuctionTerms terms;
    private final AuctionMachine machine = new AuctionMachine();
    private final AuctionClock clock;
    private final ReplicatedGroup log;

    private final StatePreview preview = new StatePreview(machine);

    private long endIndex;
    private String pauseReason = "";

    /**
     * Creates the replica, or opens the one that is stored under this group number.
     *
     * @param base the group's first configuration, or null if the node joins a running group or has a stored log
     */
    AuctionReplica(
            NodeContext context,
            long number,
            AuctionTerms terms,
            long logId,
            Configuration base,
            GroupListener listener) {
        this.number = number;
        this.terms = terms;
        clock = new AuctionClock(context.host());
        GroupSettings settings = terms.item().sale() == null
                ? GroupSettings.ofStreams(COMMAND_BYTES_MAX)
                : GroupSettings.ofStreams(SaleWord.LIST_BYTES_MAX);
        log = new ReplicatedGroup(
                number, context.self(), logId, base, context.host(), context.links(), machine, listener, settings);
    }

    /** Returns the number that identifies the auction's group on the wire. */
    long number() {
        return number;
    }

    String auctionId() {
        return terms.auctionId();
    }

    AuctionTerms terms() {
        return terms;
    }

    ReplicatedGroup log() {
        return log;
    }

    AuctionMachine machine() {
        return machine;
    }

    AuctionClock clock() {
        return clock;
    }

    /** Returns the state after all entries that are known to be committed. */
    AuctionState state() {
        return machine.state();
    }

    /** Returns the state after all entries of the log, committed or not. Nobody may be shown its price or leader. */
    AuctionState stateWithUncommitted() {
        return preview.after(log.committedIndex(), log.lastIndex(), log::entry, outcome -> {});
    }

    /** Does the same, and passes the outcome of each uncommitted entry to the consumer. */
    AuctionState stateWithUncommitted(Consumer<byte[]> outcomes) {
        return new StatePreview(machine).after(log.committedIndex(), log.lastIndex(), log::entry, outcomes);
    }

    /** Returns the bids that may or may not be committed, which after a restart can be all of them. */
    LogTail tail() {
        stateWithUncommitted();
        return preview.tail(log.committedIndex(), log.lastEpoch(), log.lastIndex());
    }

    boolean isOver() {
        return state().phase().isOver();
    }

    /** Returns the index of the entry that ended the auction, or 0 if it has not ended. */
    long endIndex() {
        return endIndex;
    }

    void onApplied(LogEntry entry) {
        clock.heard(entry.epoch(), entry.timeMs());
        if (endIndex == 0 && isOver()) {
            endIndex = entry.index();
        }
    }

    void onRestored(long index) {
        endIndex = isOver() ? index : 0;
    }

    /** Returns true if this node has found that the log cannot commit. */
    boolean isPaused() {
        return !pauseReason.isEmpty();
    }

    /** Returns why the auction is paused, or an empty string if it is not. */
    String pauseReason() {
        return pauseReason;
    }

    void pause(String reason) {
        pauseReason = reason;
    }

    void unpause() {
        preview.clear();
        pauseReason = "";
    }
}
