package org.gavel.node.server.replication;

import java.util.List;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.wire.Acceptor;

/**
 * The log of a new group that begins with a given state and a single acceptor.
 *
 * @param payload the state machine's part of the first configuration
 * @param index the last entry that the state included in the group from which it was taken
 */
public record InitialLog(Acceptor acceptor, String payload, long index, long timeMs, byte[] state) {
    /** The epoch of the log. The group's first election has a higher one. */
    public static final long EPOCH = 1;

    /** The log skips this many indexes, so that a joining node does not count as caught up while it has nothing. */
    private static final long GAP = 1_000;

    /** Writes the log for a node that is not running. The node resumes from it as it would after a restart. */
    public void write(Store store, long group) {
        long last = index + GAP;
        SnapshotImage image = new SnapshotImage(
                last,
                EPOCH,
                acceptor.logId(), // Any random number can begin the chain of checksums.
                timeMs,
                new Configuration(last, EPOCH, List.of(acceptor), payload),
                state,
                new SessionTable(GroupSettings.defaults()).encode());
        store.storePromise(group, EPOCH, acceptor.logId(), () -> {});
        store.storeSnapshot(group, last, image.encode(), () -> {});
    }
}
