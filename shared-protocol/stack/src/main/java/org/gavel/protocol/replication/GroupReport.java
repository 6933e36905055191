package org.gavel.protocol.replication;

import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;

/**
 * What one node believes about a replicated group (protocol.md section 11).
 *
 * @param leader NOBODY if the node knows none, or has lost it
 * @param epoch the epoch that the node leads, is a candidate for, or has followed last
 * @param replicas null if the node knows no voters, and in the status of a follower that has a leader
 */
public record GroupReport(State state, Uid leader, long epoch, long commitIndex, Replicas replicas) {
    /** The reporting node's part in the group. */
    public enum State {
        FOLLOWING,
        /** It waits for an election. */
        LEADERLESS,
        /** It has been nominated, and asks for promises. */
        CANDIDATE,
        /** It has won, but its first entry is not committed yet. */
        RECOVERING,
        SERVING,
        /** It leads, but reaches no quorum. */
        PAUSED
    }

    /** Returns whether the node holds the office, with or without a quorum. */
    public boolean leads() {
        return state == State.SERVING || state == State.PAUSED;
    }

    public boolean isPaused() {
        return state == State.PAUSED;
    }

    /** Returns whether the node has no working leader, and reaches too few voters to get one. */
    public boolean lacksQuorum() {
        return state != State.SERVING
                && state != State.FOLLOWING
                && replicas != null
                && replicas.present() < replicas.needed();
    }

    /** A candidate's epoch has no leader yet, so it deposes nobody. */
    public long ledEpoch() {
        return state == State.CANDIDATE ? 0 : epoch;
    }

    public Stream<Replicas.Row> rows() {
        return replicas == null ? Stream.empty() : replicas.rows().stream();
    }
}
