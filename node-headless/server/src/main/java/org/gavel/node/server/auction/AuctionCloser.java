package org.gavel.node.server.auction;

import java.util.List;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionPhase;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.LogEntry;

/** Proposes the close of an auction or a lot when it is due, and gives a sale more time after an interruption. */
final class AuctionCloser {
    /** After this many silent heartbeat periods the failure detector has decided whether there is a quorum. */
    private static final int SILENCE_MAX_HEARTBEATS = 4;
    /** How often a close that is due checks again whether it must wait. */
    private static final int QUORUM_CHECK_MS = 50;
    /** How soon a close is checked again after it was proposed. */
    private static final int CLOSE_RETRY_MS = 200;

    private enum Timer {
        END
    }

    private final NodeContext context;
    private final AuctionReplica replica;
    private final StampedLog commands;
    private final ReplicatedGroup log;
    private final AuctionClock clock;
    private final Timers<Timer> timers;

    private boolean serving;
    private boolean proposedClose;
    /** Whether the lots' extension after an interruption has yet to be taken by the log. No lot closes before that. */
    private boolean owesExtension;
    /** The auction time at which the end timer fires. */
    private long endTimerAtMs;

    AuctionCloser(NodeContext context, AuctionReplica replica, StampedLog commands) {
        this.context = context;
        this.replica = replica;
        this.commands = commands;
        log = replica.log();
        clock = replica.clock();
        timers = new Timers<>(context.host(), timer -> closeIfDue());
    }

    /** Takes up the work at the start of an epoch. */
    void start() {
        serving = true;
        proposedClose = false;
        extendLotsAfterInterruption();
        setEndTimer();
    }

    void stop() {
        serving = false;
        timers.cancelAll();
    }

    /** Moves the timer if an entry has brought the next end forward. */
    void onApplied(LogEntry entry) {
        if (isRunning()) {
            boolean own =
                    entry.kind() == LogEntry.Kind.COMMAND && entry.client().isNobody();
            proposedClose &= !own;
            if (own || !proposedClose && state().dueAtMs() < endTimerAtMs) {
                setEndTimer(); // The next lot may end at the same time.
            }
        }
        if (entry.index() == replica.endIndex()) {
            timers.cancel(Timer.END);
        }
    }

    /** Proposes an extension again that found the queue full of commands that arrived during the interruption. */
    void retryExtension() {
        if (owesExtension) {
            extendLotsAfterInterruption();
        }
    }

    /**
     * Proposes the close once it is due. The state machine judges the entry by its timestamp, so an extension that is
     * earlier in the log wins (protocol.md section 9).
     */
    private void closeIfDue() {
        if (!serving || !isRunning() || replica.isPaused()) {
            return;
        }
        long leftMs = state().dueAtMs() - clock.nowMs();
        if (leftMs > 0) {
            setEndTimer();
        } else if (mustCloseWait(-leftMs)) {
            timers.set(Timer.END, QUORUM_CHECK_MS);
        } else if (!proposedClose) {
            proposedClose = commands.propose(AuctionCommand.close(), clock.nowMs()) >= 0;
            timers.set(Timer.END, CLOSE_RETRY_MS);
        }
    }

    /**
     * Returns true if a close could take effect after an interruption, however long nobody was able to bid. That would
     * happen to one that waits in the log for a silent quorum, or in the queue behind a change of acceptors.
     */
    private boolean mustCloseWait(long overdueMs) {
        long heartbeatMs = context.settings().heartbeatMs();
        return owesExtension
                || log.isReconfiguring()
                || quorumSilentMs() > heartbeatMs && overdueMs < SILENCE_MAX_HEARTBEATS * heartbeatMs;
    }

    /** Sets the end timer by auction time, which does not advance while the auction is paused. */
    void setEndTimer() {
        if (isRunning()) {
            endTimerAtMs = state().dueAtMs();
            if (!state().isInBreak()) {
                timers.set(Timer.END, Math.max(0, endTimerAtMs - clock.nowMs()));
            }
        }
    }

    /** Gives a sale's bidders time to return after a failover or a pause, during which they could not see the lots. */
    void extendLotsAfterInterruption() {
        owesExtension = false;
        if (isRunning() && state().isSale()) {
            owesExtension = commands.propose(state().goOnCommand(), clock.nowMs()) < 0;
        }
    }

    /**
     * Returns how long ago a majority of the acceptors was last heard from. If the quorum turns out to be lost, nothing
     * can have been committed since then.
     */
    long quorumSilentMs() {
        List<Acceptor> acceptors = log.committedConfiguration().acceptors();
        return acceptors.stream()
                .mapToLong(a -> context.isSelf(a.node()) ? 0 : silentMs(a.node().uid()))
                .sorted()
                .skip(Quorum.majorityOf(acceptors.size()) - 1)
                .findFirst()
                .orElse(0);
    }

    private long silentMs(Uid uid) {
        long agoMs = context.health().lastHeardAgoMs(uid);
        return agoMs < 0 ? Long.MAX_VALUE : agoMs;
    }

    private boolean isRunning() {
        return state().phase() == AuctionPhase.RUNNING;
    }

    private AuctionState state() {
        return replica.state();
    }
}
