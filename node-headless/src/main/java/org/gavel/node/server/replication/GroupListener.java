package org.gavel.node.server.replication;

import org.gavel.protocol.heartbeat.PeerHealth;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Trust;

/** What a replicated group tells its node. All calls come on the host's thread, never from within a call into the group's own {@code takeOver}. */
public interface GroupListener {
    /** This node's own empty entry of {@code epoch} is committed: it is the serving leader and may propose. */
    void onServing(long epoch);

    /** A leader of a new, higher epoch was accepted (its first append arrived), or serves here no longer unknown. */
    void onLeader(long epoch, Uid leader);

    /** This node led or asked for {@code epoch} and has learnt of {@code higherEpoch}: it leads no more. */
    void onDeposed(long epoch, long higherEpoch);

    /** A take-over did not reach its promises in time, or its log source died; another election is due. */
    void onTakeOverFailed(long epoch, String reason);

    /** An entry was committed and applied here, in log order, on every replica. */
    void onApplied(LogEntry entry, LazyOutcome outcome);

    /** Leader only: all entries that one word of an acceptor committed have been applied. */
    default void onCommitted() { }

    /** The state was replaced by a snapshot at {@code index}; nothing is called for the entries up to it. */
    void onRestored(long index);

    /** A configuration came into this node's log, or ({@code committed}) became known committed. */
    void onConfiguration(Configuration configuration, boolean committed);

    /** Leader only: a learner now holds the whole log. */
    void onCaughtUp(NodeRef learner);

    /** Leader only: 'paused: 1 of 3 acceptors' or, with {@code paused} false, going on. A notice, never an answer. */
    void onPaused(boolean paused, String sentence);

    /** Two copies disagree, or a copy's own checksum is wrong: reported, the copy counts as not held. */
    void onCorruption(String sentence);

    /** The group goes on by an operator's word ({@link org.gavel.protocol.identity.EpochGeneration}), from another log than this node's: its copy counts nowhere any more. */
    default void onOverruled() { }

    /** Returns how much longer than usual a failover may take, because this machine is slow. */
    default long graceMs() {
        return 0;
    }

    /** How late it is for this group, as far as this node was told; goes with each promise. */
    default long groupTimeMs() {
        return 0;
    }

    /** Candidate only, before it serves: by those who promised it is so late, whatever this node was told itself. */
    default void onGroupTime(long epoch, long timeMs) { }

    /** Leader only: a change of acceptors that waited for its newcomers was given up, nothing is changed. */
    default void onReconfigurationFailed(String reason) { }

    /** Returns true if one of two acceptors may continue alone once the other has reported the loss of its log. */
    default boolean survivesLostLog() {
        return false;
    }

    /**
     * Returns true if a copy of the log is set aside before a leader replaces commands in it. After a rollback that nobody noticed, they may have been
     * acknowledged.
     */
    default boolean keepsReplacedCommands() {
        return false;
    }

    /** Says whether this replica is known to have all that it has promised and acknowledged. */
    default Trust trust() {
        return Trust.TRUSTED;
    }

    /** A doubtful replica has stored everything that its group has committed, and is trusted from now on. */
    default void onRefilled() { }

    /** Returns the table that says which peers are dead. */
    default PeerHealth health() {
        return PeerHealth.ALL_ALIVE;
    }
}
