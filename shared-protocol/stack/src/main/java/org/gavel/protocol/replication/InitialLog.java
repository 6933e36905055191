package org.gavel.protocol.replication;

import java.util.List;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.wire.Acceptor;

/**
 * The beginning of a log that has a given state and a single acceptor.
 *
 * @param sessions the encoded table of the clients' sessions
 */
public record InitialLog(long index, long epoch, long checksum, byte[] sessions) {

    /** The epoch of a new group's log. The group's first election has a higher one. */
    public static final long EPOCH = 1;

    /** The log skips this many indexes, so that a joining node does not count as caught up while it has nothing. */
    private static final long GAP = 1_000;

    /**
     * Begins the log of a new group.
     *
     * @param index the last entry that the state included in the group from which it was taken
     * @param random any number, which begins the chain of checksums
     */
    public static InitialLog ofNewGroup(long index, long epoch, long random) {
        return new InitialLog(index + GAP, epoch, random, new SessionTable(GroupSettings.defaults()).encode());
    }

    /** Continues a group's log in a new generation, so that its clients can continue too. */
    public static InitialLog after(SnapshotImage end, long epoch) {
        return new InitialLog(end.index() + Replica.GENERATION_GAP, epoch, end.checksum(), end.sessions());
    }

    /**
     * Writes the log for a node that is not running. The node resumes from it as it would after a restart.
     *
     * @param payload the state machine's part of the first configuration
     */
    public void write(Store store, long group, Acceptor acceptor, String payload, long timeMs, byte[] state) {
        Configuration configuration = new Configuration(index, epoch, List.of(acceptor), payload);
        SnapshotImage image = new SnapshotImage(index, epoch, checksum, timeMs, configuration, state, sessions);
        store.storePromise(group, epoch, acceptor.logId(), () -> {});
        store.storeSnapshot(group, index, image.encode(), () -> {});
    }
}
