package org.gavel.protocol.replication;

import java.util.List;
import java.util.stream.LongStream;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.WordedWithFallback;

/**
 * Describes one node's replica for watchers (protocol.md section 11).
 *
 * @param epoch the epoch that the node leads, is a candidate for, or follows
 * @param leader {@link Uid#NOBODY} if the node knows none
 * @param lastEntries the last eight entries, oldest first
 * @param holders the progress of each node to which a leader sends
 * @param paused why a leader cannot commit, or an empty string
 */
public record GroupStatus(
        Role role,
        long epoch,
        long promisedEpoch,
        Uid leader,
        long firstIndex,
        long committedIndex,
        long lastIndex,
        List<Entry> lastEntries,
        List<Holder> holders,
        String paused) {
    private static final int LAST_ENTRIES = 8;

    /** A node's role in its group. */
    public enum Role implements WordedWithFallback {
        /** It stores what a leader sends, or waits for one. */
        FOLLOWER,
        /** It has been nominated, and runs a failover. */
        CANDIDATE,
        /** It has won, but its no-op entry is not committed yet. */
        LEADER,
        /** It leads, and takes commands. */
        SERVING,
        /** It has left the group. */
        CLOSED;

        @Override
        public Role fallback() {
            return FOLLOWER;
        }
    }

    /**
     * One entry of the log.
     *
     * @param held whether it is on this node's disk
     */
    public record Entry(long index, long epoch, LogEntry.Kind kind, boolean held, boolean committed) {}

    /**
     * One node's progress.
     *
     * @param heldIndex the highest index that it has acknowledged, or -1
     * @param lag how many entries it lacks
     */
    public record Holder(NodeRef node, boolean acceptor, boolean up, long heldIndex, long lag) {}

    static GroupStatus of(GroupRoles roles) {
        Replica replica = roles.replica();
        long last = replica.lastIndex();
        List<Entry> entries = LongStream.rangeClosed(Math.max(replica.firstIndex(), last - LAST_ENTRIES + 1), last)
                .mapToObj(replica::entry)
                .map(entry -> new Entry(
                        entry.index(),
                        entry.epoch(),
                        entry.kind(),
                        entry.index() <= replica.storedIndex(),
                        entry.index() <= replica.committedIndex()))
                .toList();
        List<Holder> holders = roles.replicas().progress().stream()
                .map(peer -> new Holder(
                        peer.node,
                        replica.configurations().latest().contains(peer.node.uid()),
                        roles.replicas().isUp(peer.node),
                        peer.matchIndex,
                        last - Math.max(0, peer.matchIndex)))
                .toList();
        return new GroupStatus(
                roles.role(),
                roles.epoch(),
                replica.promisedEpoch(),
                roles.leader(),
                replica.firstIndex(),
                replica.committedIndex(),
                last,
                entries,
                holders,
                roles.leadership() == null ? "" : roles.leadership().pauseReason());
    }
}
