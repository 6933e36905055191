package org.gavel.protocol.replication;

import java.util.List;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.wire.Acceptor;

/**
 * Decides which replicas receive the leader's newest entries at once. The first entry after an idle period goes to all.
 * Entries that follow closely go only to a quorum, and the other replicas receive them later in one message, with one
 * fsync.
 *
 * <p>If a member of that quorum stops responding, commits are delayed once, by up to a period of 5 ms, or 25 ms under
 * heavy load. Batching is suspended while the acceptors change.
 */
final class AppendBatching {
    /** The most entries that are held back. A larger batch would delay the receiver's handling of the next entries. */
    static final int DEFERRED_ENTRIES_MAX = 512;
    /** A group that appends this many entries between two sends to all replicas is under heavy load. */
    static final int BUSY_ENTRIES = 8;
    /** Under heavy load, entries are held back this many times longer, which leaves the other replicas fewer fsyncs. */
    static final int BUSY_FACTOR = 5;

    private final LogSender sender;
    private final Replica replica;
    private final ReplicaTable replicas;
    private final Quorum quorum;
    /** The last log index at the time of the latest send to all replicas. */
    private long sentToAllIndex;

    AppendBatching(LogSender sender, Replica replica, ReplicaTable replicas, Quorum quorum) {
        this.sender = sender;
        this.replica = replica;
        this.replicas = replicas;
        this.quorum = quorum;
    }

    /**
     * Sends to all replicas and flushes the leader's own.
     *
     * @return the time for which the next entries go only to a quorum, which is 0 if the log has not grown
     */
    long toAll(long deferMs) {
        long before = sentToAllIndex;
        sentToAllIndex = replica.lastIndex();
        replicas.progress().forEach(peer -> peer.isDeferred = false);
        replica.flushAsLeader();
        sender.sendAppends();
        if (sentToAllIndex == before) {
            return 0;
        }
        // A new leader's first send covers the whole log, which says nothing about the load.
        return before > 0 && sentToAllIndex - before >= BUSY_ENTRIES ? BUSY_FACTOR * deferMs : deferMs;
    }

    /** Sends to the most up-to-date acceptors that form a quorum. */
    void toQuorum() {
        List<Acceptor> acceptors = replica.configurations().committed().acceptors();
        for (Acceptor acceptor : acceptors) {
            Progress peer = replicas.progress(acceptor.node().uid());
            if (peer == null) {
                replica.flush(); // This acceptor is the leader itself.
            } else {
                peer.isDeferred = replica.lastIndex() - peer.nextIndex < DEFERRED_ENTRIES_MAX
                        && quorum.isReached(acceptors, other -> isAhead(other, acceptor));
            }
        }
        sender.sendAppends();
    }

    private boolean isAhead(Acceptor one, Acceptor other) {
        long lead = replicas.matchIndex(one) - replicas.matchIndex(other);
        return lead > 0 || lead == 0 && one.logId() > other.logId();
    }
}
