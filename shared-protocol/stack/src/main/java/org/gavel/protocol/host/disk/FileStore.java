package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.protocol.host.MemoryStore;
import org.gavel.protocol.host.SetAsideLog;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.wire.Trust;

/**
 * A {@link Store} on disk. All methods except {@link #close} must be called on the host's thread. A failed write is
 * never retried, because the operating system may have dropped the data. The store reports the failure to its owner,
 * which must terminate the process.
 */
public final class FileStore implements Store, AutoCloseable {
    /** Once this many bytes have been appended to a file, the next snapshot rewrites the file. */
    static final long REWRITE_BYTES = 16 << 20;
    /** A commit index waits at most this long to share the fsync of another write. */
    private static final long COMMIT_INDEX_DELAY_MS = 100;
    /** Lazily stored entries wait at most this long. A longer delay would occupy the disk with one large write. */
    private static final long LAZY_ENTRIES_DELAY_MS = 25;
    /** A store that is being written verifies its files, and takes a checkpoint, once in this period. */
    private static final long BUSY_CHECK_MS = 250;
    /** An idle store verifies its files once in this period. */
    private static final long IDLE_CHECK_MS = 1_000;
    /** The host's thread writes only while the disk needs less than this for a write. */
    private static final long QUICK_WRITE_NS = 1_000_000;
    /** Larger writes show a busy host, which gains more from working while the writer thread waits for the disk. */
    private static final int QUICK_WRITE_BYTES_MAX = 16 << 10;
    /** The key of the fact that holds the count of the {@link Checkpoint}. Only the store itself uses it. */
    static final String CHECKPOINT = "checkpoint";
    /** The pseudo-group of the facts, which belong to no group. Protocols number their groups from 1. */
    public static final long FACTS = 0;

    public static final String FACTS_FILE = "node.log";
    static final Pattern NAME = Pattern.compile("(?:group-([0-9a-f]{1,16})|node)\\.log");

    /** Work on the files, such as what follows a rewrite or precedes an append. */
    private interface FollowUp {
        FollowUp NONE = () -> {};

        void run() throws IOException;
    }

    /** What a write does to its file. Each names a method of {@link Journal}. */
    private enum Mode {
        APPEND,
        REWRITE,
        REWRITE_INTO_SPARE,
        DELETE
    }

    /** A queued write, which may wait {@code delayMs} for others. */
    private record Write(
            long group, Mode mode, List<JournalChange> changes, Runnable onStored, long delayMs, FollowUp followUp) {
        static Write of(long group, Mode mode, List<JournalChange> changes, Runnable onStored) {
            return new Write(group, mode, changes, onStored, 0, FollowUp.NONE);
        }

        boolean staysInItsGroup() {
            return group != FACTS && mode == Mode.APPEND && followUp == FollowUp.NONE;
        }
    }

    private final Path directory;
    private final Fsync disk;
    private final Executor hostThread;
    private final Consumer<IOException> onFailure;
    /** Mirrors what the files will contain once all queued writes are complete. */
    private final MemoryStore.Disk mirror = new MemoryStore.Disk();

    private final MemoryStore memory = new MemoryStore(mirror, Runnable::run);

    private final Map<String, String> facts = new LinkedHashMap<>();
    private final Map<Long, Long> addedBytes = new HashMap<>();
    /**
     * The thread that writes holds this. After a failure the writer thread keeps it, so that nothing more is written.
     */
    private final Semaphore turn = new Semaphore(1);
    /**
     * Guards {@code node.log} and the checkpoint. The writer thread takes a checkpoint with only this lock, so that the
     * host's thread can append to the groups' files meanwhile. Nobody waits for the {@link #turn} while holding it.
     */
    private final Object factsLock = new Object();
    /** The writing thread owns this map once the store is open. */
    private final Map<Long, Journal> journals = new HashMap<>();

    private final WriteQueue<Write> writes = new WriteQueue<>();
    private final Thread writer = new Thread(this::write, "gavel-store");
    /** Once the store has started over, it ignores writes, so that the former logs stay as they are. */
    private boolean startedOver;

    /** Lends the host's thread for quick writes. It is null if the host does not. */
    private Consumer<Runnable> lender;

    private final Runnable quickWrite = this::writeQuickly;
    private volatile boolean isDiskQuick;
    private volatile boolean closed;
    private volatile long writeInProgress;
    private volatile long checkpointInProgress;
    private volatile DiskMeter meter = DiskMeter.NONE;
    /** See {@link JournalHeader#store}. */
    private long number = randomNumber();
    /** Null if restored logs are not to be detected. The writing thread owns this field and the following ones. */
    private final Checkpoint checkpoint;

    private LogLengths lengths = new LogLengths();
    private long checkpointCount;
    private volatile boolean writtenSinceCheckpoint;
    private boolean isCheckpointDue;
    /** The groups whose files have to be preallocated. */
    private final Set<Long> shortOfSpace = new HashSet<>();
    /** The failure of a quick write or a checkpoint, which the writer thread reports in its next turn. */
    private volatile IOException failure;

    private long batches;
    private long verifiedAtNanos = System.nanoTime();

    private FileStore(
            Path directory, Checkpoint checkpoint, Fsync disk, Executor hostThread, Consumer<IOException> onFailure) {
        this.directory = directory;
        this.checkpoint = checkpoint;
        this.disk = disk;
        this.hostThread = hostThread;
        this.onFailure = onFailure;
    }

    /**
     * Opens a store that detects logs restored from a backup.
     *
     * @param checkpoint is kept outside the directory; with null, restored logs are not detected
     * @param onFailure also receives a {@link StoreReplacedException} if files are taken away while the store is open
     * @throws StoreReplacedException if the logs are older than the checkpoint, or belong to another store
     */
    public static FileStore open(
            Path directory,
            Checkpoint checkpoint,
            Fsync disk,
            Executor hostThread,
            Consumer<String> onDamage,
            Consumer<IOException> onFailure)
            throws IOException {
        return open(directory, checkpoint, Trust.TRUSTED, disk, hostThread, onDamage, onFailure);
    }

    /**
     * Opens a store whose owner has durably recorded how far it trusts the files. A doubtful store accepts a
     * {@code node.log} that is behind the checkpoint. A confirmed one also keeps logs in use that are cut short or
     * outdated.
     */
    public static FileStore open(
            Path directory,
            Checkpoint checkpoint,
            Trust trust,
            Fsync disk,
            Executor hostThread,
            Consumer<String> onDamage,
            Consumer<IOException> onFailure)
            throws IOException {
        FileStore store = new FileStore(directory, checkpoint, disk, hostThread, onFailure);
        Files.createDirectories(directory);
        try {
            store.load(trust, onDamage);
        } catch (IOException e) {
            store.closeJournals();
            throw e;
        }
        store.writer.setDaemon(true);
        store.writer.setUncaughtExceptionHandler((thread, cause) -> onFailure.accept(asFailure(cause)));
        store.writer.start();
        return store;
    }

    private static IOException asFailure(Throwable cause) {
        return cause instanceof IOException failure ? failure : new IOException(cause.toString(), cause);
    }

    /** Reports all further writes to this meter. */
    public void measure(DiskMeter newMeter) {
        meter = newMeter;
    }

    /** Returns the files of a store, sorted by name. */
    public static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(
                            file -> NAME.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        }
    }

    /** Returns whether this is a directory with at least one file that a store wrote, whatever its version. */
    public static boolean isStore(Path directory) throws IOException {
        for (Path file : Files.isDirectory(directory) ? files(directory) : List.<Path>of()) {
            if (Files.isRegularFile(file)) {
                try (JournalReader reader = JournalReader.open(file)) {
                    if (reader.store() != 0) {
                        return true;
                    }
                } catch (NewerFormatException e) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the number of the group that a store file belongs to, or 0 for the node's own file. */
    public static long groupOf(Path file) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        return name.lookingAt() && name.group(1) != null ? Long.parseUnsignedLong(name.group(1), 16) : FACTS;
    }

    /** Returns a random number that is never 0. */
    static long randomNumber() {
        return new SecureRandom().nextLong() | 1;
    }

    private Path fileOf(long group) {
        return fileOf(directory, group);
    }

    static Path fileOf(Path directory, long group) {
        return directory.resolve(group == FACTS ? FACTS_FILE : "group-" + Long.toHexString(group) + ".log");
    }

    /**
     * Fsyncs the directory and its ancestors. Their names, and file names created just now or by a killed process, may
     * exist only in the page cache.
     */
    private void forceNames() throws IOException {
        Path real = directory.toRealPath();
        FileNames.forceDirectory(real, disk);
        for (Path above = real.getParent(); above != null; above = above.getParent()) {
            try {
                FileNames.forceDirectory(above, disk);
            } catch (IOException e) {
                return; // This ancestor is unreadable or read-only, so no node created it.
            }
        }
    }

    private void load(Trust trust, Consumer<String> onDamage) throws IOException {
        StoreSwap.finish(directory, checkpoint, disk);
        StoreCheck check = StoreCheck.of(directory, checkpoint == null ? List.of() : checkpoint.marks());
        boolean admitted = check.checkpoint() == Checkpoint.Relation.ADMITS;
        if (!admitted && trust == Trust.TRUSTED) {
            throw new StoreReplacedException(
                    "its logs are not the ones that this node wrote last; they may have been restored from a backup");
        }
        loadFacts(check, onDamage);
        for (LogReport report : check.logs()) {
            if (report.group() != FACTS && report.verdict() != LogReport.Verdict.MISSING) {
                loadLog(report, check.replay(report.group()).orElseThrow(), trust, onDamage);
            }
        }
        LeftoverFiles.deleteTemporary(directory, disk);
        forceNames();
        prepareCheckpoint().run();
        if (!admitted) {
            FileNames.force(checkpoint.file(), disk); // The count went down, so its former name must not come back.
        }
    }

    /**
     * Loads the facts, which determine which replicas are valid. Without them this becomes a new store, because the
     * remaining files may lack promises that the node made later.
     */
    private void loadFacts(StoreCheck check, Consumer<String> onDamage) throws IOException {
        LogReplay stored = check.usableFacts().orElse(null);
        if (stored == null) {
            if (check.replay(FACTS).isPresent()) {
                setAsideDamaged(check.report(FACTS).orElseThrow(), onDamage);
            }
            if (checkpoint != null) {
                checkpoint.reset(); // This comes first, or a crash would leave the new store with the old checkpoint.
            }
            journals.put(FACTS, Journal.create(fileOf(FACTS), number, disk));
            return;
        }
        number = stored.reader().store();
        checkpointCount = stored.checkpointCount();
        lengths = stored.lengths();
        facts.putAll(stored.facts());
        openJournal(FACTS, stored);
    }

    private void loadLog(LogReport report, LogReplay stored, Trust trust, Consumer<String> onDamage)
            throws IOException {
        if (trust == Trust.CONFIRMED && report.verdict().isEarlierState()) {
            onDamage.accept(report.file() + " " + report.description() + ": it stays in use because of --moved");
        } else if (!report.verdict().isIntact()) {
            setAsideDamaged(report, onDamage);
            return;
        }
        stored.log().ifPresent(log -> mirror.put(report.group(), log));
        openJournal(report.group(), stored);
    }

    private void openJournal(long group, LogReplay stored) throws IOException {
        journals.put(group, Journal.open(fileOf(group), stored.reader(), disk));
        if (stored.reader().isOfEarlierFormat()) {
            replace(Write.of(group, Mode.REWRITE, whole(group), null));
        }
    }

    private void setAsideDamaged(LogReport report, Consumer<String> onDamage) throws IOException {
        Path aside = LeftoverFiles.setAsideDamaged(report.file(), disk);
        onDamage.accept(report.file() + " " + report.description()
                + ": this node recovers its data from the other nodes; the file is kept as " + aside.getFileName());
    }

    // ---------------------------------------------------------------- Store

    @Override
    public void storePromise(long group, long promisedEpoch, long logId, Runnable onStored) {
        memory.storePromise(group, promisedEpoch, logId, () -> {});
        add(group, JournalChange.promise(promisedEpoch, logId), onStored);
    }

    @Override
    public void storeEntries(long group, long firstIndex, List<byte[]> entries, Runnable onStored) {
        JournalChange change = cacheEntries(group, firstIndex, entries);
        if (lender != null && isDiskQuick && change.length() <= QUICK_WRITE_BYTES_MAX && !startedOver) {
            writes.addUnscheduled(append(group, change, onStored, 0));
            lender.accept(quickWrite);
        } else {
            add(group, change, onStored);
        }
    }

    @Override
    public void storeEntriesLazily(long group, long firstIndex, List<byte[]> entries, Runnable onStored) {
        enqueue(append(group, cacheEntries(group, firstIndex, entries), onStored, LAZY_ENTRIES_DELAY_MS));
    }

    private JournalChange cacheEntries(long group, long firstIndex, List<byte[]> entries) {
        List<byte[]> kept = List.copyOf(entries);
        memory.storeEntries(group, firstIndex, kept, () -> {});
        return JournalChange.entries(firstIndex, kept);
    }

    @Override
    public void storeSnapshot(long group, long index, byte[] snapshot, Runnable onStored) {
        memory.storeSnapshot(group, index, snapshot, () -> {});
        if (addedBytes.getOrDefault(group, 0L) < REWRITE_BYTES) {
            add(group, JournalChange.snapshot(index, snapshot), onStored);
            return;
        }
        addedBytes.remove(group);
        enqueue(Write.of(group, Mode.REWRITE_INTO_SPARE, whole(group), onStored));
    }

    /** Returns the records that reproduce a group's complete state. */
    private List<JournalChange> whole(long group) {
        return group == FACTS
                ? whole(facts)
                : memory.recover(group).map(FileStore::whole).orElse(List.of());
    }

    private static List<JournalChange> whole(Map<String, String> facts) {
        return facts.entrySet().stream()
                .map(fact -> JournalChange.fact(fact.getKey(), fact.getValue()))
                .toList();
    }

    private static List<JournalChange> whole(Recovered state) {
        List<JournalChange> changes = new ArrayList<>();
        changes.add(JournalChange.promise(state.promisedEpoch(), state.logId()));
        if (state.snapshot() != null) {
            changes.add(JournalChange.snapshot(state.snapshotIndex(), state.snapshot()));
        }
        changes.add(JournalChange.entries(state.firstIndex(), state.entries()));
        changes.add(JournalChange.committed(state.committedIndex()));
        return changes;
    }

    @Override
    public void storeFact(String key, String value, Runnable onStored) {
        cacheFact(key, value);
        if (addedBytes.getOrDefault(FACTS, 0L) < REWRITE_BYTES) {
            add(FACTS, JournalChange.fact(key, value), onStored);
        } else {
            addedBytes.remove(FACTS);
            enqueue(Write.of(FACTS, Mode.REWRITE, whole(FACTS), onStored));
        }
    }

    private void cacheFact(String key, String value) {
        if (value == null) {
            facts.remove(key);
        } else {
            facts.put(key, value);
        }
    }

    @Override
    public Optional<String> fact(String key) {
        return Optional.ofNullable(facts.get(key));
    }

    /** Stores the commit index lazily. It is written with the next write, or after a short delay. */
    @Override
    public void storeCommitted(long group, long index) {
        memory.storeCommitted(group, index);
        enqueue(new Write(
                group,
                Mode.APPEND,
                List.of(JournalChange.committed(index)),
                null,
                COMMIT_INDEX_DELAY_MS,
                FollowUp.NONE));
    }

    @Override
    public void drop(long group, Runnable onStored) {
        memory.drop(group, () -> {});
        addedBytes.remove(group);
        enqueue(Write.of(group, Mode.DELETE, List.of(), onStored));
    }

    @Override
    public void setAside(long group, long lineage, Runnable onStored) {
        memory.recover(group).ifPresent(log -> {
            SetAsideLog id = SetAsideLog.of(group, lineage, log);
            enqueue(new Write(group, Mode.REWRITE, whole(log), null, 0, () -> {
                journals.remove(group).close();
                LeftoverFiles.setAsideReplaced(fileOf(group), id, log.committedIndex(), disk);
            }));
        });
        drop(group, onStored);
    }

    @Override
    public void copyAside(long group) {
        memory.recover(group)
                .ifPresent(log -> enqueue(new Write(
                        group, Mode.REWRITE, whole(log), null, 0, () -> LeftoverFiles.keepCopy(fileOf(group), disk))));
    }

    @Override
    public void startOver(Consumer<Store> content, Runnable onStored) {
        MemoryStore.Disk next = new MemoryStore.Disk();
        Store written = new MemoryStore(next, Runnable::run);
        content.accept(written);
        Map<Long, List<JournalChange>> files = new HashMap<>();
        next.groups()
                .forEach(group -> files.put(group, whole(written.recover(group).orElseThrow())));
        files.put(FACTS, whole(next.facts()));
        enqueue(new Write(FACTS, Mode.APPEND, List.of(), onStored, 0, () -> StoreSwap.commit(directory, files, disk)));
        startedOver = true;
    }

    /** Reads the files as they are. A log is among them once the callback of {@link #setAside} has run. */
    @Override
    public List<KeptLog> readSetAside() {
        try {
            return StoreContents.readSetAside(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void deleteSetAside() {
        enqueue(new Write(
                FACTS, Mode.REWRITE, whole(FACTS), null, 0, () -> LeftoverFiles.deleteSetAside(directory, disk)));
    }

    /** Rewrites every file that is kept, and deletes the others. */
    @Override
    public void purge(Set<Long> keptGroups, Runnable onStored) {
        for (long group : mirror.groups()) {
            if (keptGroups.contains(group)) {
                enqueue(Write.of(group, Mode.REWRITE, whole(group), null));
            } else {
                drop(group, null);
            }
        }
        addedBytes.clear();
        enqueue(new Write(
                FACTS, Mode.REWRITE, whole(FACTS), onStored, 0, () -> LeftoverFiles.deleteSpares(directory, disk)));
    }

    @Override
    public void borrow(Consumer<Runnable> lentThread) {
        lender = lentThread;
    }

    @Override
    public long writeInProgress() {
        long write = writeInProgress;
        return write != 0 ? write : checkpointInProgress;
    }

    @Override
    public Set<Long> groups() {
        return mirror.groups();
    }

    @Override
    public Optional<Recovered> recover(long group) {
        return memory.recover(group);
    }

    private void enqueue(Write write) {
        if (!startedOver) {
            writes.add(write, write.delayMs);
        }
    }

    private void add(long group, JournalChange change, Runnable onStored) {
        enqueue(append(group, change, onStored, 0));
    }

    private Write append(long group, JournalChange change, Runnable onStored, long delayMs) {
        addedBytes.merge(group, (long) change.length(), Long::sum);
        return new Write(group, Mode.APPEND, List.of(change), onStored, delayMs, FollowUp.NONE);
    }

    // ---------------------------------------------------------------- writing

    /** Runs on the writer thread. */
    private void write() {
        try {
            while (!closed || !writes.isEmpty()) {
                awaitWork();
                turn.acquire();
                if (failure != null) {
                    throw failure;
                }
                writeInProgress = ++batches;
                complete(writes.isDue() ? writes.takeAll() : List.of());
                maintainAndEndTurn();
            }
            withFacts(FollowUp.NONE); // The last checkpoint may have failed.
        } catch (IOException e) {
            onFailure.accept(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The store is closed and has nothing left to write.
        }
    }

    /** Waits until a write is due, or until it is time to verify the files of an idle store. */
    private void awaitWork() throws InterruptedException {
        // The first wait is short, so that a busy store's lazy writes need not wake this thread.
        if (!writtenSinceCheckpoint || !writes.awaitDue(LAZY_ENTRIES_DELAY_MS)) {
            writes.awaitDue(writtenSinceCheckpoint ? BUSY_CHECK_MS : IDLE_CHECK_MS);
        }
    }

    /** Runs on the host's thread, and leaves to the writer thread whatever takes longer than one small write. */
    private void writeQuickly() {
        if (closed || writes.isDue() || !turn.tryAcquire()) {
            writes.schedule(0);
            return;
        }
        boolean wasIdle = !writtenSinceCheckpoint;
        try {
            if (failure == null) {
                writeInProgress = ++batches;
                complete(writes.takeAll());
                writeInProgress = 0;
            }
        } catch (IOException | RuntimeException | Error e) {
            failure = asFailure(e);
        }
        boolean needsWriter = wasIdle || isCheckpointDue || !shortOfSpace.isEmpty() || failure != null;
        turn.release();
        if (needsWriter) {
            writes.schedule(0);
        }
    }

    /** Writes and acknowledges a batch, which is empty when the store is idle. A check that is due comes first. */
    private void complete(List<Write> batch) throws IOException {
        long startNanos = System.nanoTime();
        if (closed || startNanos - verifiedAtNanos >= TimeUnit.MILLISECONDS.toNanos(BUSY_CHECK_MS)) {
            withFacts(this::verify);
            isCheckpointDue = true;
            startNanos = System.nanoTime();
        }
        if (!batch.isEmpty()) {
            if (batch.stream().allMatch(Write::staysInItsGroup)) {
                write(batch);
            } else {
                withFacts(() -> write(batch));
            }
            writtenSinceCheckpoint = true;
            isDiskQuick = System.nanoTime() - startNanos < QUICK_WRITE_NS;
            runCallbacks(batch);
        }
    }

    /** Waits for a checkpoint in progress, and then does the work unless that has failed. */
    private void withFacts(FollowUp work) throws IOException {
        synchronized (factsLock) {
            if (failure != null) {
                throw failure;
            }
            work.run();
        }
    }

    /** Does what no write waits for. It follows the acknowledgements, because the disk is idle while they travel. */
    private void maintainAndEndTurn() throws IOException {
        for (long group : shortOfSpace) {
            if (journals.containsKey(group)) {
                journal(group).preallocate(meter);
            }
        }
        shortOfSpace.clear();
        FollowUp storing = isCheckpointDue && writtenSinceCheckpoint ? prepareCheckpoint() : FollowUp.NONE;
        isCheckpointDue = false;
        synchronized (factsLock) {
            checkpointInProgress = writeInProgress;
            writeInProgress = 0;
            turn.release();
            try {
                storing.run();
            } catch (IOException | RuntimeException | Error e) {
                failure = asFailure(e);
                writes.schedule(0);
            }
            checkpointInProgress = 0;
        }
    }

    private void verify() throws IOException {
        verifiedAtNanos = System.nanoTime();
        for (Journal journal : journals.values()) {
            journal.verify();
        }
        if (checkpoint != null) {
            checkpoint.verify();
        }
    }

    /** Notes where the files end, and returns the work that stores this. */
    private FollowUp prepareCheckpoint() throws IOException {
        writtenSinceCheckpoint = false;
        if (checkpoint == null) {
            return FollowUp.NONE;
        }
        checkpointCount++;
        List<JournalChange> changes = lengths.update(journals);
        changes.add(checkpointFact());
        Journal file = journal(FACTS);
        return () -> {
            file.append(changes);
            checkpoint.advance(number, checkpointCount);
            file.preallocate(meter);
        };
    }

    private JournalChange checkpointFact() {
        return JournalChange.fact(CHECKPOINT, Long.toString(checkpointCount));
    }

    private void write(List<Write> batch) throws IOException {
        Map<Long, List<JournalChange>> added = new LinkedHashMap<>();
        for (Write write : batch) {
            if (write.mode != Mode.APPEND) {
                added.remove(write.group); // The rewrite or deletion supersedes earlier appends.
                replace(write);
            } else {
                added.computeIfAbsent(write.group, group -> new ArrayList<>()).addAll(write.changes);
            }
            write.followUp.run();
        }
        for (Map.Entry<Long, List<JournalChange>> one : added.entrySet()) {
            meter.onWriteStarted();
            Journal journal = journal(one.getKey());
            journal.append(one.getValue());
            meter.onFsynced();
            if (journal.needsSpace()) {
                shortOfSpace.add(one.getKey());
            }
        }
    }

    private void runCallbacks(List<Write> batch) {
        List<Runnable> stored = new ArrayList<>();
        for (Write write : batch) {
            if (write.onStored != null) {
                stored.add(write.onStored);
            }
        }
        if (stored.isEmpty()) {
            return;
        }
        try {
            hostThread.execute(() -> stored.forEach(Runnable::run));
        } catch (RejectedExecutionException e) {
            closed = true; // The host has closed, so nobody waits for the callbacks.
        }
    }

    /** Must precede the rewrite or deletion of a file, so that a crash afterwards does not look like damage. */
    private void forgetLength(long group) throws IOException {
        List<JournalChange> changes = lengths.forget(group);
        if (group == FACTS) {
            lengths.clear();
        } else if (!changes.isEmpty()) {
            journal(FACTS).append(changes);
        }
    }

    private void replace(Write write) throws IOException {
        forgetLength(write.group);
        if (write.mode != Mode.DELETE) {
            List<JournalChange> changes = new ArrayList<>(write.changes);
            if (write.group == FACTS && checkpointCount > 0) {
                changes.add(checkpointFact());
            }
            Journal journal = journal(write.group);
            journal.verify(); // A rewrite would hide that the file was replaced.
            meter.onWriteStarted();
            if (write.mode == Mode.REWRITE_INTO_SPARE) {
                journal.rewriteIntoSpare(changes);
            } else {
                journal.rewrite(changes);
            }
            meter.onFsynced();
            return;
        }
        Journal removed = journals.remove(write.group);
        if (removed != null) {
            removed.delete();
        }
    }

    private Journal journal(long group) throws IOException {
        Journal journal = journals.get(group);
        if (journal == null) {
            journal = Journal.create(fileOf(group), number, disk);
            journals.put(group, journal);
        }
        return journal;
    }

    /** Closes the store after all queued writes are complete. */
    @Override
    public void close() throws IOException {
        closed = true;
        writes.add(Write.of(FACTS, Mode.APPEND, List.of(), null), 0);
        boolean interrupted = Thread.interrupted(); // An earlier interrupt must not cut the last writes short.
        try {
            writer.join();
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        closeJournals();
    }

    private void closeJournals() throws IOException {
        for (Journal journal : journals.values()) {
            journal.close();
        }
    }
}
