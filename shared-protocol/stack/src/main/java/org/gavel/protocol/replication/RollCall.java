package org.gavel.protocol.replication;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.wire.Acceptor;

/**
 * Finds out whether a quorum of some acceptors is responding at present. The failure detector cannot tell, because a
 * machine that is gone counts as alive until its timeout has passed.
 */
final class RollCall {
    private final List<Acceptor> acceptors;
    private final Runnable onQuorum;
    private final Set<Long> answeredLogIds = new HashSet<>();

    RollCall(List<Acceptor> acceptors, long ownLogId, Runnable onQuorum) {
        this.acceptors = List.copyOf(acceptors);
        this.onQuorum = onQuorum;
        answeredLogIds.add(ownLogId);
    }

    void onAnswer(long logId) {
        answeredLogIds.add(logId);
    }

    boolean isComplete(Quorum quorum) {
        return quorum.isReached(acceptors, acceptor -> answeredLogIds.contains(acceptor.logId()));
    }

    void complete() {
        onQuorum.run();
    }
}
