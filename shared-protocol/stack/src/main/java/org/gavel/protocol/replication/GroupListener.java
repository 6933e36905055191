package org.gavel.protocol.replication;

import java.util.Optional;
import org.gavel.protocol.heartbeat.PeerHealth;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Succession;
import org.gavel.protocol.wire.Trust;

/**
 * Receives what happens in a {@link ReplicatedGroup}, and answers its questions. All calls come on the host's thread,
 * and none comes from within {@link ReplicatedGroup#takeOver}.
 */
public interface GroupListener {
    /** This node's no-op entry is committed, so it takes commands as the leader of that epoch. */
    void onServing(long epoch);

    /** This node follows that leader. */
    void onLeader(long epoch, Uid leader);

    /** This node was the leader or a candidate, and has learnt of a higher epoch. */
    void onDeposed(long epoch, long higherEpoch);

    /** This node's failover has failed, so another election is due. */
    void onTakeOverFailed(long epoch, String reason);

    /** An entry is committed and applied. Every replica gets these calls in log order. */
    void onApplied(LogEntry entry, LazyOutcome outcome);

    /** The leader has applied all entries that one acknowledgement has committed. */
    default void onCommitted() {}

    /** A snapshot has replaced the state. There are no calls for the entries up to that index. */
    void onRestored(long index);

    /** A configuration has entered this node's log, or is now known to be committed. */
    void onConfiguration(Configuration configuration, boolean committed);

    /** A learner has nearly the whole log of this leader, and may become an acceptor. */
    void onCaughtUp(NodeRef learner);

    /** This leader has lost or regained its quorum. Commands that are in the log may still be committed. */
    void onPaused(boolean paused, String description);

    /** An entry or a snapshot is damaged, and is not acknowledged. */
    void onCorruption(String description);

    /** An operator has continued the group from another log, so this node's replica no longer counts. */
    default void onOverruled() {}

    /** A change of acceptors was cancelled, because a new acceptor did not catch up in time. */
    default void onReconfigurationFailed(String reason) {}

    /** A doubtful replica has stored everything that its group has committed, and is trusted from now on. */
    default void onRefilled() {}

    /** Adds the election to the record of a failover that this node has won. A group without elections keeps none. */
    default Optional<Succession> complete(Succession draft) {
        return Optional.empty();
    }

    /** This node has won a failover, and should continue the group's clock from that time. */
    default void onGroupTime(long epoch, long timeMs) {}

    /** Returns the group's clock, as far as this node knows. It may be paused while the group has no leader. */
    default long groupTimeMs() {
        return 0;
    }

    /** Returns how much longer than usual the next promise of so many voters may take, because this machine is slow. */
    default long graceMs(int voters) {
        return 0;
    }

    /** Returns true if one of two acceptors may continue alone once the other has reported the loss of its log. */
    default boolean survivesLostLog() {
        return false;
    }

    /**
     * Returns true if disks may have been rolled back unnoticed. Even commands that seem uncommitted may then have been
     * acknowledged, so a copy of the log is set aside before a leader replaces them.
     */
    default boolean expectsRollbacks() {
        return false;
    }

    /** Says whether this replica is known to have all that it has promised and acknowledged. */
    default Trust trust() {
        return Trust.TRUSTED;
    }

    /** Returns the table that says which peers are dead. */
    default PeerHealth health() {
        return PeerHealth.ALL_ALIVE;
    }
}
