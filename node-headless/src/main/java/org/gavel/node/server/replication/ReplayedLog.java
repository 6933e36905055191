package org.gavel.node.server.replication;

import java.util.List;
import java.util.Optional;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * The end of a stored log that was applied outside a running node. Every entry counts as committed, as it does for a
 * group's only acceptor.
 *
 * @param isShared whether this replica is one of several acceptors in the last configuration
 */
public record ReplayedLog(long index, long timeMs, boolean isShared) {
    /** Applies a group's log to a new state machine. Returns nothing if not even the log's beginning is stored. */
    public static Optional<ReplayedLog> replay(Store store, long group, StateMachine machine)
            throws MalformedException {
        Store.Recovered log = store.recover(group).orElse(null);
        if (log == null || log.snapshot() == null) {
            return Optional.empty();
        }
        SnapshotImage image = SnapshotImage.decode(log.snapshot());
        machine.restore(image.machine());
        Configuration configuration = image.configuration();
        long index = image.index();
        long timeMs = image.timeMs();
        long checksum = image.checksum();
        for (byte[] bytes : log.entries()) {
            LogEntry entry = LogEntry.read(bytes, 0, bytes.length);
            if (!entry.follows(checksum)) {
                break; // A crash has left these behind a snapshot that replaced them.
            }
            machine.apply(entry);
            configuration = entry.kind() == LogEntry.Kind.CONFIG ? Configuration.of(entry) : configuration;
            index = entry.index();
            timeMs = entry.timeMs();
            checksum = entry.checksum();
        }
        List<Acceptor> acceptors = configuration.acceptors();
        boolean votes = acceptors.stream().anyMatch(acceptor -> acceptor.logId() == log.logId());
        return Optional.of(new ReplayedLog(index, timeMs, votes && acceptors.size() > 1));
    }
}
