package org.gavel.protocol.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.multicast.EntrySource;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * This node's replica: its promise, its log and its state machine. It sends nothing and has no role. An entry counts as stored once the store has
 * completed its write. All entries of one event-loop iteration are written together.
 */
final class Replica implements EntrySource {
    static final LazyOutcome EMPTY_OUTCOME = LazyOutcome.of("{\"type\":\"empty\"}".getBytes(java.nio.charset.StandardCharsets.UTF_8));
    private static final LazyOutcome NOTHING = LazyOutcome.of(new byte[0]);
    /**
     * A recovered log skips this many indexes. Clients may have seen entries that were lost, and so they find themselves behind, load a snapshot,
     * and turn away from an overruled leader.
     */
    static final long GENERATION_GAP = 1_000_000;

    private final long group;
    private final Host host;
    private final StateMachine machine;
    private final GroupListener listener;
    private final GroupSettings settings;
    private final ReplicaLog log = new ReplicaLog();
    private final ConfigurationHistory configurations = new ConfigurationHistory();
    private final SessionTable sessions;
    private final StoredLog stored;
    private final Runnable onStored;
    private final BiConsumer<LogEntry, LazyOutcome> onApplied;
    private long logId;
    private long promisedEpoch;
    private PeerId promisedTo = PeerId.UNKNOWN;
    private long commitIndex;
    /** The commit index that an earlier process has stored. */
    private long resumesAt;
    private boolean applying;
    private boolean closed;
    /** The snapshot after which the log begins. It is null in a joining node that has received none. */
    private SnapshotImage snapshot;
    private byte[] snapshotBytes;
    /** A newer snapshot. The log is cut back to it only when the one after it is due, so that lagging followers can still get entries. */
    private SnapshotImage nextSnapshot;

    /**
     * Creates a replica, which is empty until {@link #start}.
     *
     * @param logId the log's ID, or 0 to use the stored one or else a new one
     * @param onStored runs when a write has completed, so that {@link #storedIndex} may have grown
     * @param onApplied runs after each applied entry
     */
    Replica(long group, long logId, Host host, StateMachine machine, GroupListener listener, GroupSettings settings, Runnable onStored,
            BiConsumer<LogEntry, LazyOutcome> onApplied) {
        this.group = group;
        this.logId = logId != 0 ? logId : host.random() | 1;
        this.host = host;
        this.machine = machine;
        this.listener = listener;
        this.settings = settings;
        this.sessions = new SessionTable(settings);
        this.stored = new StoredLog(group, host.store(), log, this::written);
        this.onStored = onStored;
        this.onApplied = onApplied;
    }

    // ---------------------------------------------------------------- start

    /** Loads the stored log if it has the right log ID. Otherwise the log is empty, with the base configuration unless that is null. */
    void start(Configuration base, boolean ownLogIdKnown) {
        Optional<Store.Recovered> recovered = host.store().recover(group);
        if (recovered.isPresent() && recovered.get().snapshot() != null && (!ownLogIdKnown || recovered.get().logId() == logId)) {
            recover(recovered.get());
            return;
        }
        if (recovered.isPresent() && recovered.get().snapshot() != null) {
            host.store().setAside(group, recovered.get().logId(), () -> { });
        } else if (recovered.isPresent()) {
            host.store().drop(group, () -> { });
        }
        if (base != null) {
            configurations.reset(base);
            log.beginWith(base);
            keep(presentImage());
        }
        storePromise(() -> { });
    }

    private void recover(Store.Recovered kept) {
        try {
            logId = kept.logId();
            promisedEpoch = kept.promisedEpoch();
            SnapshotImage image = SnapshotImage.decode(kept.snapshot());
            adopt(image, false);
            snapshot = image;
            snapshotBytes = kept.snapshot();
            recoverEntries(kept.entries());
            stored.recovered();
            resumesAt = kept.committedIndex();
        } catch (MalformedException e) {
            throw new IllegalStateException("the stored log of group " + group + " cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * A damaged last entry is a torn write, which was never acknowledged. Damage before it loses acknowledged entries, so the rest of the log continues
     * under a new log ID, which no configuration counts. A real store sets such a file aside before it gets here.
     */
    private void recoverEntries(List<byte[]> kept) throws MalformedException {
        for (int i = 0; i < kept.size(); i++) {
            LogEntry entry = wholeEntry(kept.get(i));
            if (entry == null && i < kept.size() - 1) {
                listener.onCorruption("stored entry " + (log.last() + 1) + " does not match its checksum; the log ends before it");
                logId = host.random() | 1;
                storePromise(() -> { });
            }
            if (entry == null) {
                return;
            }
            append(entry);
        }
    }

    /** Returns the entry if it is intact and continues the log, or else null. */
    private LogEntry wholeEntry(byte[] bytes) {
        try {
            LogEntry entry = LogEntry.read(bytes, 0, bytes.length);
            return entry.index() == log.last() + 1 && entry.follows(log.lastChecksum()) ? entry : null;
        } catch (MalformedException e) {
            return null; // Even its length is incomplete.
        }
    }

    // ---------------------------------------------------------------- promise

    /** Records a promise. The callback runs once the promise and the whole log are stored. */
    void promise(long epoch, PeerId to, Runnable onPromiseStored) {
        promisedEpoch = epoch;
        promisedTo = to;
        flush();
        storePromise(onPromiseStored);
    }

    private void storePromise(Runnable done) {
        host.store().storePromise(group, promisedEpoch, logId, () -> {
            if (!closed) {
                done.run();
            }
        });
    }

    // ---------------------------------------------------------------- log

    /** Creates the next entry, on the leader. */
    LogEntry sequence(long epoch, long timeMs, LogEntry.Kind kind, Uid client, long session, long sequence, long lowestUnanswered, byte[] body) {
        LogEntry entry = LogEntry.create(log.lastChecksum(), epoch, log.last() + 1, Math.max(timeMs, log.lastTimeMs()), kind, client, session,
                sequence, lowestUnanswered, body);
        try {
            append(entry);
        } catch (MalformedException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        return entry;
    }

    /** Adds an entry whose checksum is right. A configuration governs the entries after it, which can commit only once it has. */
    void append(LogEntry entry) throws MalformedException {
        Configuration configuration = entry.kind() == LogEntry.Kind.CONFIG ? Configuration.of(entry) : null;
        log.append(entry);
        if (configuration != null) {
            configurations.append(configuration);
            listener.onConfiguration(configuration, false);
        }
    }

    /** Removes the uncommitted entries from this index on. */
    void truncateFrom(long index) {
        if (index <= commitIndex) {
            throw new InvariantViolation(InvariantViolation.COMMITTED_AGREE,
                    "group " + group + ": entry " + index + " is committed (commit index " + commitIndex + ") and was about to be replaced");
        }
        keepCopyIfCommandsFrom(index);
        log.truncateFrom(index);
        configurations.truncateFrom(index);
        stored.truncateFrom(index);
    }

    /** The snapshot, which ends at the log's base, is assumed to contain commands. */
    private void keepCopyIfCommandsFrom(long index) {
        if (listener.expectsRollbacks()
                && LongStream.rangeClosed(index, log.last()).anyMatch(i -> i == log.base() || log.entry(i).kind() == LogEntry.Kind.COMMAND)) {
            host.store().copyAside(group);
        }
    }

    /** Passes the new entries to the store. */
    void flush() {
        if (!closed) {
            stored.flush();
        }
    }

    /** Flushes a leader's log. Unless the leader is an acceptor, no commit waits for that, and the store may take its time. */
    void flushAsLeader() {
        if (configurations.all().stream().flatMap(c -> c.acceptors().stream()).anyMatch(a -> a.logId() == logId)) {
            flush();
        } else if (!closed) {
            stored.flushLazily();
        }
    }

    private void written() {
        if (!closed) {
            stored.markCommitted(commitIndex);
            onStored.run();
        }
    }

    // ---------------------------------------------------------------- commit

    /** Applies the entries that an earlier process knew to be committed. This is separate from {@link #start}, because it calls the listener. */
    void resume() {
        commitTo(resumesAt);
    }

    /**
     * Runs the action once the commit index is on disk. The first write waits for the entries. The commit index is written after them, without an fsync of
     * its own, so a second write makes it durable.
     */
    void whenAppliedIsStored(Runnable done) {
        flush();
        storePromise(() -> storePromise(done));
    }

    /** Applies the entries up to this index, which is committed. */
    void commitTo(long index) {
        long target = Math.min(index, log.last());
        if (applying) {
            return;
        }
        applying = true;
        try {
            while (commitIndex < target && !closed) {
                apply(log.entry(commitIndex + 1));
            }
        } finally {
            applying = false;
        }
        if (!closed) {
            stored.markCommitted(commitIndex);
        }
    }

    private void apply(LogEntry entry) {
        LazyOutcome outcome = outcomeOf(entry);
        commitIndex = entry.index();
        log.setOutcome(entry.index(), outcome);
        if (entry.kind() == LogEntry.Kind.CONFIG) {
            configurations.committed(entry.index());
            listener.onConfiguration(configurations.committed(), true);
        }
        onApplied.accept(entry, outcome);
        long newest = nextSnapshot != null ? nextSnapshot.index() : snapshot.index();
        if (commitIndex - newest >= settings.snapshotEveryEntries()) {
            takeSnapshot();
        }
    }

    private LazyOutcome outcomeOf(LogEntry entry) {
        if (entry.kind() == LogEntry.Kind.EMPTY) {
            return EMPTY_OUTCOME;
        }
        if (entry.kind() == LogEntry.Kind.CONFIG || entry.client().isNobody()) {
            return machine.applyLazily(entry);
        }
        if (sessions.isRepeat(entry)) {
            // No correct leader appends a command twice; were it to happen, every replica would skip it alike.
            listener.onCorruption("entry " + entry.index() + " repeats command " + entry.sequence() + " of its session");
            SessionTable.Answer answer = sessions.answer(SessionTable.key(entry), entry.sequence());
            return answer == null ? NOTHING : answer.outcome();
        }
        LazyOutcome outcome = machine.applyLazily(entry);
        sessions.record(entry, outcome);
        return outcome;
    }

    // ---------------------------------------------------------------- snapshot

    /** Takes a snapshot, and drops the entries up to the previous one. */
    private void takeSnapshot() {
        if (nextSnapshot != null) {
            flush(); // Entries that are about to be dropped may not have been written yet.
            keep(nextSnapshot);
            log.compactTo(snapshot.index());
        }
        nextSnapshot = presentImage();
    }

    /** Replaces all committed entries with a snapshot of the present state. */
    void compact() {
        flush();
        keep(presentImage());
        log.compactTo(commitIndex);
        nextSnapshot = null;
    }

    /** Takes the whole log as committed, and replaces it with a snapshot that has this epoch and these acceptors. That is a single write. */
    void beginGeneration(long epoch, List<Acceptor> acceptors, String payload) {
        commitTo(log.last());
        flush();
        long index = commitIndex + GENERATION_GAP;
        try {
            install(new SnapshotImage(index, epoch, log.lastChecksum(), log.lastTimeMs(), new Configuration(index, epoch, acceptors, payload),
                    machine.snapshot(), sessions.encode()));
        } catch (MalformedException e) {
            throw new IllegalStateException("the state of group " + group + " cannot be read back: " + e.getMessage(), e);
        }
    }

    /** Returns a snapshot of the committed state. */
    SnapshotImage presentImage() {
        return new SnapshotImage(commitIndex, log.epochAt(commitIndex), log.checksumAt(commitIndex), log.timeAt(commitIndex),
                configurations.committed(), machine.snapshot(), sessions.encode());
    }

    private void keep(SnapshotImage image) {
        snapshot = image;
        snapshotBytes = image.encode();
        host.store().storeSnapshot(group, image.index(), snapshotBytes, () -> { });
    }

    /**
     * Replaces the state with a received snapshot, unless this replica has committed as much. Later entries that continue the snapshot are kept, because
     * they may have been acknowledged.
     *
     * @throws MalformedException if the snapshot cannot be read; nothing has changed then
     */
    void install(SnapshotImage image) throws MalformedException {
        if (knowsConfiguration() && image.index() <= commitIndex) {
            return;
        }
        boolean tailFits = image.index() <= log.last() && image.index() >= log.base()
                && log.checksumAt(image.index()) == image.checksum() && knowsConfiguration();
        List<LogEntry> tail = new ArrayList<>();
        for (long i = image.index() + 1; tailFits && i <= log.last(); i++) {
            tail.add(log.entry(i));
        }
        if (!tailFits && knowsConfiguration()) {
            keepCopyIfCommandsFrom(Math.max(1, log.base()));
        }
        adopt(image, true);
        keep(image);
        nextSnapshot = null;
        for (LogEntry entry : tail) {
            try {
                append(entry);
            } catch (MalformedException e) {
                throw new IllegalStateException("entry " + entry.index() + " is in the log but cannot be read: " + e.getMessage(), e);
            }
        }
        stored.replaceAfter(image.index());
        listener.onRestored(image.index());
    }

    private void adopt(SnapshotImage image, boolean announce) throws MalformedException {
        SessionTable.check(image.sessions());
        machine.restore(image.machine());
        sessions.decode(image.sessions());
        log.reset(image.index(), image.epoch(), image.checksum(), image.timeMs());
        log.beginWith(image.configuration());
        configurations.reset(image.configuration());
        commitIndex = image.index();
        if (announce) {
            listener.onConfiguration(image.configuration(), true);
        }
    }

    // ---------------------------------------------------------------- what is there

    void close() {
        closed = true;
    }

    boolean knowsConfiguration() {
        return !configurations.isEmpty();
    }

    long logId() {
        return logId;
    }

    long promisedEpoch() {
        return promisedEpoch;
    }

    PeerId promisedTo() {
        return promisedTo;
    }

    /** Returns the highest index up to which the whole log is stored. */
    long storedIndex() {
        return stored.lastIndex();
    }

    ReplicaLog log() {
        return log;
    }

    ConfigurationHistory configurations() {
        return configurations;
    }

    SessionTable sessions() {
        return sessions;
    }

    /** Returns the snapshot after which the log begins. */
    SnapshotImage snapshot() {
        return snapshot;
    }

    byte[] snapshotBytes() {
        return snapshotBytes;
    }

    @Override
    public long firstIndex() {
        return log.base() + 1;
    }

    @Override
    public long committedIndex() {
        return commitIndex;
    }

    /** Returns the index of the last entry, committed or not. */
    long lastIndex() {
        return log.last();
    }

    @Override
    public LogEntry entry(long index) {
        return index <= log.base() || index > log.last() ? null : log.entry(index);
    }

    @Override
    public byte[] outcome(long index) {
        return index > commitIndex ? null : log.outcome(index);
    }
}
