package org.gavel.protocol.replication;

import java.util.List;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;

/** The leader of one epoch. It decides which entries are committed (protocol.md section 7, "Commit"). */
final class Leadership {
    private final long epoch;
    private final Replica replica;
    private final ReplicaTable replicas;
    private final Quorum quorum;
    private final GroupListener listener;
    private final LogSender sender;
    private final AppendBatching batching;
    private final Reconfiguration reconfiguration;

    /** The index of this leader's first entry. Inherited entries are committed together with it, never before. */
    private long noOpIndex;

    private String pauseReason = "";
    private boolean hasEnded;

    /** This is null unless a roll call is waiting for answers. */
    private RollCall rollCall;

    Leadership(
            long epoch,
            NodeRef self,
            Replica replica,
            ReplicaTable replicas,
            GroupLinks links,
            Quorum quorum,
            GroupListener listener,
            GroupSettings settings) {
        this.epoch = epoch;
        this.replica = replica;
        this.replicas = replicas;
        this.quorum = quorum;
        this.listener = listener;
        sender = new LogSender(epoch, self, replica, replicas, links, listener, settings);
        batching = new AppendBatching(sender, replica, replicas, quorum);
        reconfiguration = new Reconfiguration(epoch, replica, replicas, sender, quorum, settings);
    }

    /** Appends the no-op entry after the inherited ones. */
    void start() {
        noOpIndex = appendNoOp();
        sender.updateRecipients();
        updatePause();
    }

    /** Makes sure that a commit in progress appends nothing more, if the listener ends this epoch. */
    void end() {
        hasEnded = true;
        replicas.clearProgress();
    }

    long epoch() {
        return epoch;
    }

    Quorum quorum() {
        return quorum;
    }

    LogSender sender() {
        return sender;
    }

    AppendBatching batching() {
        return batching;
    }

    Reconfiguration reconfiguration() {
        return reconfiguration;
    }

    /** Returns true once the no-op entry is committed. */
    boolean isServing() {
        return noOpIndex > 0 && replica.committedIndex() >= noOpIndex;
    }

    /** Appends an entry that carries only the group's clock, and returns its index. */
    long appendNoOp() {
        return replica.sequence(epoch, listener.groupTimeMs(), LogEntry.Kind.EMPTY, Uid.NOBODY, 0, 0, 0, new byte[0])
                .index();
    }

    /** Handles an acknowledgement, and returns true if it may allow a commit. */
    boolean onHeld(PeerId from, Message.Held held) {
        if (!sender.onHeld(from, held)) {
            return false;
        }
        if (rollCall != null) {
            rollCall.onAnswer(held.logId());
        }
        sender.reportIfCaughtUp(replicas.progress(from));
        return true;
    }

    // ---------------------------------------------------------------- commit

    /** Commits and applies the entries that a quorum has stored. Returns false if there are no new ones. */
    boolean commit() {
        Configuration before = replica.configurations().committed();
        long index = committableIndex();
        if (index <= replica.committedIndex()) {
            return false;
        }
        replica.commitTo(index);
        listener.onCommitted();
        if (hasEnded) {
            return true;
        }
        if (replica.configurations().committed() != before) {
            reconfiguration.onCommitted(before);
            if (!replica.configurations().isPending()) {
                appendNoOp(); // Its commit shows that a quorum of the new acceptors knows of the change.
            }
            sender.updateRecipients();
            updatePause();
        }
        reconfiguration.releaseRemovedAcceptors();
        return true;
    }

    /**
     * An entry is committed by the acceptors of the last configuration before it, so this takes the log one
     * configuration at a time. A quorum counts only once it has stored the no-op entry too, as in Figure 8 of the Raft
     * paper.
     */
    private long committableIndex() {
        long index = replica.committedIndex();
        long last = replica.lastIndex();
        while (index < last) {
            Configuration deciding = replica.configurations().deciding(index + 1);
            long stored = quorum.storedIndex(deciding.acceptors(), replicas::matchIndex);
            long end = Math.min(last, replica.configurations().decidesUpTo(deciding));
            if (stored < noOpIndex) {
                return index;
            }
            if (stored < end) {
                return Math.max(index, stored);
            }
            index = end;
        }
        return index;
    }

    // ---------------------------------------------------------------- who responds

    /** Asks the acceptors for an answer, in place of any earlier roll call. Those that are behind owe one already. */
    void callRoll(List<Acceptor> acceptors, Runnable onQuorum) {
        rollCall = new RollCall(acceptors, replica.logId(), onQuorum);
        for (Acceptor acceptor : acceptors) {
            Progress peer = replicas.progress(acceptor.node().uid());
            if (peer != null && peer.matchIndex == replica.lastIndex()) {
                peer.probeFrom(peer.matchIndex + 1);
            }
        }
        completeRollCall();
    }

    void completeRollCall() {
        RollCall call = rollCall;
        if (call != null && call.isComplete(quorum)) {
            rollCall = null;
            call.complete();
        }
    }

    /** Tells the listener when the reachable acceptors have ceased to be a quorum, or are one again. */
    void updatePause() {
        List<Acceptor> acceptors = replica.configurations().committed().acceptors();
        Quorum.Tally<Acceptor> tally = quorum.tally(acceptors, replicas::isReachable);
        String count = tally.present().size() + " of " + acceptors.size() + " voters";
        String reason = tally.isReached() ? "" : "paused: " + count;
        if (!reason.equals(pauseReason)) {
            pauseReason = reason;
            listener.onPaused(!tally.isReached(), tally.isReached() ? "resumed: " + count : reason);
        }
    }

    /** Returns an empty string unless the group is paused. */
    String pauseReason() {
        return pauseReason;
    }
}
