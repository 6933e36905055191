package org.gavel.protocol.replication;

import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.wire.Acceptor;

/**
 * Records how much of the leader's log one other node has, and what to send it next. It is Raft's state per follower.
 */
final class Progress {
    /** How the leader sends to the node. */
    enum Mode {
        /** The leader does not know where the logs match. It sends one append, and waits for the answer. */
        PROBE,
        /** The logs match, and appends follow each other without waiting. */
        STREAM,
        /** A snapshot is being sent, and nothing else until it is acknowledged. */
        SNAPSHOT
    }

    private static final long NEVER = Long.MAX_VALUE;
    private static final long NOT_CHECKED = -2;

    final NodeRef node;
    Mode mode = Mode.PROBE;

    /** The index of the next entry to send. */
    long nextIndex;

    /** The highest index that the node has acknowledged, or -1. */
    long matchIndex = -1;

    /** The log ID of that acknowledgement, or 0 while it is unknown. */
    long logId;

    /** The match index at the last check for a stall. */
    long checkedIndex = NOT_CHECKED;

    long sentCommitIndex = -1;
    boolean isProbeInFlight;

    /** Whether the link's window is full, or the node is down. */
    boolean isBlocked;

    /** Whether the newest entries are held back for a batch, because no commit waits for this node. */
    boolean isDeferred;

    /** Whether it is a learner whose catching up has yet to be reported. */
    boolean isCatchingUp;

    /** The index of the configuration entry that has removed the node, which is the last entry that it gets. */
    long removalIndex = NEVER;

    /** Whether the node may learn that its removal is committed, and so discard its log. */
    boolean isReleased;

    /** This is null outside the mode {@link Mode#SNAPSHOT}. */
    SnapshotSender snapshot;

    Progress(NodeRef node, long nextIndex) {
        this.node = node;
        this.nextIndex = nextIndex;
    }

    /** Returns true unless this is known to be the progress of another replica. */
    boolean mayBeOf(Acceptor replica) {
        return logId == 0 ? node.sameStart(replica.node()) : logId == replica.logId();
    }

    /** Returns true if an append may be sent to the node. */
    boolean isReady(long lastIndex) {
        return !isBlocked
                && switch (mode) {
                    case PROBE -> !isProbeInFlight;
                    case STREAM -> !isDeferred && nextIndex <= Math.min(lastIndex, removalIndex);
                    case SNAPSHOT -> false;
                };
    }

    void probeFrom(long index) {
        mode = Mode.PROBE;
        isProbeInFlight = false;
        snapshot = null;
        nextIndex = index;
    }

    /** Makes the node a learner. If it has a new log, its earlier acknowledgements no longer count. */
    void beginCatchingUp(long learnerLogId) {
        isCatchingUp = true;
        if (logId != learnerLogId) {
            matchIndex = -1;
            checkedIndex = NOT_CHECKED;
            logId = learnerLogId;
            probeFrom(nextIndex);
        }
    }

    void onAcknowledged(long index, long ofLogId) {
        matchIndex = Math.max(ofLogId == logId ? matchIndex : -1, index);
        logId = ofLogId;
        if (mode == Mode.PROBE || mode == Mode.SNAPSHOT && index >= snapshot.index()) {
            mode = Mode.STREAM;
            isProbeInFlight = false;
            snapshot = null;
            nextIndex = matchIndex + 1;
        }
    }

    boolean isRemoved() {
        return removalIndex != NEVER;
    }

    void cancelRemoval() {
        removalIndex = NEVER;
        isReleased = false;
    }

    boolean knowsItsRemoval() {
        return sentCommitIndex >= removalIndex && matchIndex >= removalIndex;
    }

    /** Returns the commit index that the node may be told. */
    long visibleCommitIndex(long commitIndex) {
        return isRemoved() && !isReleased ? Math.min(commitIndex, removalIndex - 1) : commitIndex;
    }
}
