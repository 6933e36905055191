package org.gavel.node.server.replication;

import java.util.List;
import java.util.Map;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Acceptor;

/**
 * Decides which replicas receive the leader's newest entries at once (protocol.md section 9, batching). The first entry
 * after an idle period goes to all. Entries that follow closely go only to a quorum, and the other replicas receive
 * them later in one message, with one fsync.
 */
final class AppendBatching {
    /** The most entries that are held back. A larger batch would delay the receiver's handling of the next entries. */
    static final int DEFERRED_ENTRIES_MAX = 512;
    /** A group that appends this many entries between two sends to all replicas is under heavy load. */
    static final int BUSY_ENTRIES = 8;
    /** Under heavy load, entries are held back this many times longer, which leaves the other replicas fewer fsyncs. */
    static final int BUSY_FACTOR = 5;

    private final Leadership leadership;
    private final Replica replica;
    private final Map<Uid, Cursor> cursors;
    /** The last log index at the time of the latest send to all replicas. */
    private long sentToAllIndex;

    AppendBatching(Leadership leadership, Replica replica, Map<Uid, Cursor> cursors) {
        this.leadership = leadership;
        this.replica = replica;
        this.cursors = cursors;
    }

    /**
     * Sends to all replicas and flushes the leader's own.
     *
     * @return the time for which the next entries go only to a quorum, which is 0 if the log has not grown
     */
    long toAll(long spareMs) {
        long before = sentToAllIndex;
        sentToAllIndex = replica.lastIndex();
        cursors.values().forEach(cursor -> cursor.spare = false);
        replica.flushAsLeader();
        leadership.sendAppends();
        if (sentToAllIndex == before) {
            return 0;
        }
        // A new leader's first send covers the whole log, which says nothing about the load.
        return before > 0 && sentToAllIndex - before >= BUSY_ENTRIES ? BUSY_FACTOR * spareMs : spareMs;
    }

    /** Sends to the most up-to-date acceptors that form a quorum. */
    void toQuorum() {
        List<Acceptor> acceptors = replica.configurations().committed().acceptors();
        for (Acceptor acceptor : acceptors) {
            Cursor cursor = cursors.get(acceptor.node().uid());
            if (cursor == null) {
                replica.flush(); // This acceptor is the leader itself.
            } else {
                cursor.spare = replica.lastIndex() - cursor.next < DEFERRED_ENTRIES_MAX
                        && leadership.quorum().reached(acceptors, other -> isAhead(other, acceptor));
            }
        }
        leadership.sendAppends();
    }

    private boolean isAhead(Acceptor one, Acceptor other) {
        long lead = leadership.heldBy(one) - leadership.heldBy(other);
        return lead > 0 || lead == 0 && one.logId() > other.logId();
    }
}
