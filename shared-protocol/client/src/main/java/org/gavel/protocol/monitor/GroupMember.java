package org.gavel.protocol.monitor;

import java.util.Optional;
import org.gavel.protocol.identity.Uid;

/**
 * One replica in a {@link GroupAccount}.
 *
 * @param log the end of its log at its last report; empty if it has not reported one of this group
 * @param seenMsAgo the age of that report
 */
public record GroupMember(
        Uid uid, String name, Vote vote, NodePresence presence, Optional<NodeStatus.LogStatus> log, long seenMsAgo) {
    /** A replica's part in its group's quorum. */
    public enum Vote {
        VOTES,
        /** It is a voter, but its data was moved or damaged, and counts only once it is refilled. */
        DOUBTFUL,
        /** It is a voter whose log no longer exists. */
        LOST,
        /** It is no voter, and lacks committed entries. */
        CATCHING_UP,
        /** It leads, or stores the log, without being a voter. */
        NONE
    }

    /** Returns whether it is one of those of which a quorum is needed. */
    public boolean isVoter() {
        return vote != Vote.CATCHING_UP && vote != Vote.NONE;
    }

    /** Returns whether its vote is available now. */
    public boolean counts() {
        return vote == Vote.VOTES && presence == NodePresence.RESPONDING;
    }
}
