package org.gavel.protocol.replication;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * A stored log that was applied outside a running node. Every entry counts as committed, as it does for a group's only
 * acceptor.
 *
 * @param end the state after the last entry
 * @param isShared whether this replica is one of several acceptors in the last configuration
 */
public record ReplayedLog(SnapshotImage end, boolean isShared) {

    /** Applies a group's log to a new state machine. Returns nothing if not even the log's beginning is stored. */
    public static Optional<ReplayedLog> replay(Store store, long group, StateMachine machine)
            throws MalformedException {
        Store.Recovered log = store.recover(group).orElse(null);
        return log == null ? Optional.empty() : replay(log, machine, (entry, outcome) -> {});
    }

    /** Applies a log up to its first damage, and passes each entry with its outcome to the consumer. */
    public static Optional<ReplayedLog> replay(
            Store.Recovered log, StateMachine machine, BiConsumer<LogEntry, LazyOutcome> applied)
            throws MalformedException {
        if (log.snapshot() == null) {
            return Optional.empty();
        }
        SnapshotImage start = SnapshotImage.decode(log.snapshot());
        machine.restore(start.machine());
        SessionTable sessions = new SessionTable(GroupSettings.defaults());
        sessions.decode(start.sessions());
        Configuration configuration = start.configuration();
        LogEntry last = null;
        for (byte[] bytes : log.entries()) {
            LogEntry entry = readAfter(last == null ? start.checksum() : last.checksum(), bytes);
            if (entry == null) {
                break;
            }
            applied.accept(entry, apply(entry, machine, sessions));
            configuration = entry.kind() == LogEntry.Kind.CONFIG ? Configuration.of(entry) : configuration;
            last = entry;
        }
        SnapshotImage end = last == null
                ? start
                : new SnapshotImage(
                        last.index(),
                        last.epoch(),
                        last.checksum(),
                        last.timeMs(),
                        configuration,
                        machine.snapshot(),
                        sessions.encode());
        List<Acceptor> acceptors = configuration.acceptors();
        boolean votes = acceptors.stream().anyMatch(acceptor -> acceptor.logId() == log.logId());
        return Optional.of(new ReplayedLog(end, votes && acceptors.size() > 1));
    }

    /** Returns null for an entry that a crash has torn, or has left behind a snapshot that replaced it. */
    private static LogEntry readAfter(long checksum, byte[] bytes) {
        try {
            LogEntry entry = LogEntry.read(bytes, 0, bytes.length);
            return entry.follows(checksum) ? entry : null;
        } catch (MalformedException e) {
            return null;
        }
    }

    private static LazyOutcome apply(LogEntry entry, StateMachine machine, SessionTable sessions) {
        if (entry.kind() == LogEntry.Kind.EMPTY) {
            return Replica.EMPTY_OUTCOME;
        }
        LazyOutcome outcome = machine.applyLazily(entry);
        if (entry.kind() == LogEntry.Kind.COMMAND && !entry.client().isNobody()) {
            sessions.record(entry, outcome);
        }
        return outcome;
    }
}
