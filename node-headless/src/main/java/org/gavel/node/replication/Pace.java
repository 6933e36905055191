package org.gavel.node.replication;

import java.util.List;
import org.gavel.protocol.wire.Acceptor;

/**
 * Which copies get a leader's newest entries now (protocol.md section 9, pace). One after a quiet moment goes to all; those that follow closely cost the copies that no
 * commit waits for one message and one force together.
 */
final class Pace {
    private final Replica replica;
    /** The last entry when all copies were last given what they lacked. */
    private long givenToAll;

    Pace(Replica replica) {
        this.replica = replica;
    }

    /** The leader's own copy among them. True if the log has grown since the last time. */
    boolean toAll(Leadership leadership) {
        long before = givenToAll;
        givenToAll = replica.lastIndex();
        leadership.cursors().values().forEach(cursor -> cursor.spare = false);
        replica.flush();
        leadership.sendAppends();
        return givenToAll != before;
    }

    /** As many of the acceptors as are enough, those that hold most. */
    void toQuorum(Leadership leadership) {
        List<Acceptor> acceptors = replica.configurations().committed().acceptors();
        for (Acceptor acceptor : acceptors) {
            Cursor cursor = leadership.cursors().get(acceptor.node().uid());
            if (cursor == null) {
                replica.flush(); // the leader itself
            } else {
                cursor.spare = leadership.quorum().reached(acceptors, other -> isAhead(leadership, other, acceptor));
            }
        }
        leadership.sendAppends();
    }

    private static boolean isAhead(Leadership leadership, Acceptor one, Acceptor other) {
        long lead = leadership.heldBy(one) - leadership.heldBy(other);
        return lead > 0 || lead == 0 && one.logId() > other.logId();
    }
}
