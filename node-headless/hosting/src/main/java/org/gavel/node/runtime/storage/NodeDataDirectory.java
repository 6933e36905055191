package org.gavel.node.runtime.storage;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.runtime.identity.NodeIdentity;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.context.StoredDoubt;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.disk.Checkpoint;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.Fsync;
import org.gavel.protocol.host.disk.LeftoverFiles;
import org.gavel.protocol.host.disk.NewerFormatException;
import org.gavel.protocol.host.disk.StoreReplacedException;
import org.gavel.protocol.host.udp.DurableState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Trust;

/**
 * A node's data directory: its uid, the incarnation of its last start, and a number of its own (protocol.md section 1). Locked while the node runs, so that two
 * nodes never share one, and a later start here proves that the earlier ones have ended.
 */
public final class NodeDataDirectory implements AutoCloseable {
    /** The folder of the logs. */
    public static final String LOGS = "log";
    static final String LOCK = "node.lock";
    /** Earlier versions set the whole folder of logs aside under this name. */
    private static final String FORMER_LOGS = "log\\.former-[0-9]+";
    /** So many numbers a start, more than a process gives: what is left of 63 bits is enough for the ms of the wall clock. */
    private static final int NUMBERS_BITS = 20;

    /**
     * One start of a node.
     *
     * @param wanted  uid asked for, or null: the stored one, else {@code drawn}
     * @param drawn   number of a new directory, and its uid without a wanted one
     * @param nowMs   wall-clock time
     * @param machine see {@link FolderLocation#machine}
     * @param moved   the person says that no other node has this directory, or a copy of it
     * @param secured whether the node has a passphrase
     */
    public record Start(Uid wanted, Uid drawn, long nowMs, String machine, boolean moved, boolean secured) { }

    /** The directory is another node's. */
    static final class TakenException extends DataFolderException {
        private static final long serialVersionUID = 1;

        TakenException(String sentence) {
            super(sentence);
        }
    }

    /** The directory must not be used, and must not be passed over either, until a person has decided about it. */
    public static final class RefusedException extends DataFolderException {
        private static final long serialVersionUID = 1;

        /** Why the directory is refused. */
        public enum Reason { COPY, NEWER_FORMAT, FOREIGN_FILES, NO_PASSPHRASE }

        private final Reason reason;

        RefusedException(Reason reason, String sentence) {
            super(sentence);
            this.reason = reason;
        }

        public Reason reason() {
            return reason;
        }
    }

    private final Path directory;
    private final FileChannel lockFile;
    private final Fsync disk;
    private NodeIdentity identity;
    private final List<String> notices = new ArrayList<>();
    private boolean upgraded;
    private boolean secured;
    private FolderLocation here;
    private Checkpoint checkpoint;
    private FileStore store;
    private RunningMark running;

    private NodeDataDirectory(Path directory, FileChannel lockFile, Fsync disk) {
        this.directory = directory;
        this.lockFile = lockFile;
        this.disk = disk;
    }

    /**
     * Opens, or makes, the directory and writes down this start. If the {@link FolderCheck} finds it doubtful, it
     * sets unusable logs aside and stores the doubt.
     *
     * @throws TakenException if it is another node's: locked, another uid's, another machine's
     * @throws RefusedException if it is a copy, holds somebody else's {@code log}, is of a later version, or needs a passphrase
     * @throws DataFolderException with a sentence if it is unwritable
     */
    public static NodeDataDirectory open(Path directory, Start start) {
        return open(directory, start, Fsync.SYSTEM);
    }

    /** Opens the directory with the given disk operations, which lets tests interrupt it. */
    static NodeDataDirectory open(Path directory, Start start, Fsync disk) {
        try {
            refuseForeignLogs(directory);
            FolderPrivacy.createDataFolder(directory);
            FileChannel lockFile = FileChannel.open(directory.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            NodeDataDirectory opened = new NodeDataDirectory(directory, lockFile, disk);
            boolean done = false;
            try {
                opened.lock();
                opened.startOnce(start);
                done = true;
                return opened;
            } finally {
                if (!done) {
                    opened.close();
                }
            }
        } catch (IOException e) {
            throw new DataFolderException("the data folder " + SystemText.name(directory) + " cannot be used (" + FileTrouble.reason(e)
                    + "); " + DataFolderException.REMEDY, e);
        }
    }

    /** Runs before anything is created, so that a folder which was named by mistake stays as it is. */
    private static void refuseForeignLogs(Path directory) throws IOException {
        Path logs = directory.resolve(LOGS);
        if (!Files.exists(logs, LinkOption.NOFOLLOW_LINKS) || NodeFile.read(directory).isPresent()) {
            return;
        }
        boolean own = Files.exists(directory.resolve(LOCK)) && hasOnlyStoreNames(logs);
        if (!own && !FileStore.isStore(logs)) {
            throw new RefusedException(RefusedException.Reason.FOREIGN_FILES, SystemText.name(logs) + " was not written by Gavel, and a node needs that name "
                    + "for its own logs; nothing was changed. Give --data a new or empty folder");
        }
    }

    private static boolean hasOnlyStoreNames(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return false;
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.allMatch(LeftoverFiles::hasStoreName);
        }
    }

    private void lock() throws IOException {
        FileLock lock;
        try {
            lock = lockFile.tryLock();
        } catch (OverlappingFileLockException e) {
            lock = null;
        } catch (IOException e) {
            throw new DataFolderException("the data folder " + SystemText.name(directory) + " is on a file system without locks (" + FileTrouble.reason(e)
                    + "), so two nodes could use it at once; " + DataFolderException.REMEDY, e);
        }
        if (lock == null) {
            throw inUse();
        }
    }

    private TakenException inUse() {
        return new TakenException("another node is using the data folder " + SystemText.name(directory) + "; stop it, or give --data another one");
    }

    private void startOnce(Start start) throws IOException {
        NodeFile stored = NodeFile.read(directory).orElse(null);
        Uid known = stored == null ? null : Uid.parseHex(stored.uid());
        if (start.wanted() != null && known != null && !start.wanted().equals(known)) {
            throw new TakenException("the data folder " + SystemText.name(directory) + " belongs to node ID " + known + ", not " + start.wanted()
                    + "; leave --uid out, or give --data another one");
        }
        if (stored != null && !start.moved() && stored.isOfAnotherMachineThan(start.machine())) {
            throw new TakenException(withAdvice(FolderCheck.copy(directory, CopyCheck.OTHER_MACHINE)));
        }
        if (stored != null && stored.secured() && !start.secured()) {
            throw new RefusedException(RefusedException.Reason.NO_PASSPHRASE, "the data folder " + SystemText.name(directory) + " belongs to a secured cluster, "
                    + "and this node has no passphrase; give it with --passphrase-file FILE. For an open cluster, choose another --cluster name or --data folder");
        }
        secured = start.secured();
        running = RunningMark.take(directory).orElseThrow(this::inUse);
        FolderCheck check = check(start);
        Trust trust = stored == null ? Trust.TRUSTED : trustIn(check, start.moved());
        DoubtMarker marker = DoubtMarker.in(directory);
        if (trust != Trust.TRUSTED) {
            marker.write(trust); // Everything below destroys evidence.
        }
        here = FolderLocation.of(directory, directory.resolve(LOCK), start.machine());
        checkpoint = Checkpoint.open(directory, List.of(directory.resolve(NodeFile.NAME), directory.resolve(LOCK)), disk);
        if (stored == null && !check.isTrusted()) {
            setLogsAside();
        } else if (check.hasSenselessFacts()) {
            LeftoverFiles.setAsideAll(directory.resolve(LOGS), disk);
        }
        if (stored == null || start.moved()) {
            checkpoint.reset();
        }
        upgraded = stored != null && stored.format() == 1;
        identity = stored == null ? NodeIdentity.first(start.wanted(), start.drawn(), start.nowMs())
                : new NodeIdentity(known, stored.incarnation(), stored.home()).restarted(start.drawn(), start.nowMs());
        save();
        gatherFormerLogs();
        if (trust != Trust.TRUSTED) {
            storeDoubt(trust);
        }
        marker.delete(disk);
    }

    /** Makes the next start behave as with {@code --moved}, even if the one that the user has asked for fails. No node may be using the folder. */
    public static void declareRestored(Path directory) throws IOException {
        if (hasIdentity(directory)) {
            DoubtMarker.in(directory).write(Trust.CONFIRMED);
        }
    }

    /** Checks the folder, and throws if the node must not use it. */
    private FolderCheck check(Start start) {
        FolderCheck check;
        try {
            check = FolderCheck.of(directory, start.machine());
        } catch (NewerFormatException e) {
            throw new RefusedException(RefusedException.Reason.NEWER_FORMAT, e.getMessage());
        } catch (IOException e) {
            throw new DataFolderException(unusableLogs(e), e);
        }
        for (FolderCheck.Finding finding : check.findings()) {
            if (finding.kind() == FolderCheck.Kind.COPY && !start.moved()) {
                throw new RefusedException(RefusedException.Reason.COPY, withAdvice(finding));
            }
            notices.add(finding.sentence());
        }
        return check;
    }

    /** Returns the doubt that this start must raise, or {@link Trust#TRUSTED} if there is none. */
    private Trust trustIn(FolderCheck check, boolean moved) throws IOException {
        if (check.logs().isEmpty()) {
            return Trust.TRUSTED;
        }
        if (moved || DoubtMarker.in(directory).read() == Trust.CONFIRMED) {
            return Trust.CONFIRMED;
        }
        boolean nothingNew = check.findings().stream().allMatch(found -> found.kind() == FolderCheck.Kind.STORED_DOUBT);
        return nothingNew ? Trust.TRUSTED : Trust.DOUBTFUL;
    }

    /** Sets unusable logs aside, and returns once the doubt about the remaining replicas is durable. */
    private void storeDoubt(Trust trust) throws IOException {
        List<IOException> failures = new ArrayList<>();
        Path logs = createLogs();
        try (FileStore opened = FileStore.open(logs, checkpoint, trust, disk, Runnable::run, notices::add, failures::add)) {
            if (FileStore.files(logs).stream().anyMatch(file -> FileStore.groupOf(file) != FileStore.FACTS)) {
                StoredDoubt.raise(opened, trust == Trust.CONFIRMED, () -> { });
                notices.add("this node's data may be outdated, so it votes again once it has caught up from a majority"
                        + (trust == Trust.CONFIRMED ? ", or once all nodes are running" : ""));
            }
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
        // An interrupt ends the wait for the last writes, and the marker must then stay.
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the start was interrupted");
        }
    }

    private void save() throws IOException {
        Fingerprint fingerprint = Fingerprint.of(directory, checkpoint.file(), directory.resolve(LOGS), directory.resolve(LOCK));
        new NodeFile(NodeFile.FORMAT, uid().toString(), incarnation(), home(), here, fingerprint, secured).write(directory);
    }

    private Path createLogs() throws IOException {
        Path logs = directory.resolve(LOGS);
        if (!Files.exists(logs)) {
            FolderPrivacy.create(logs);
            save(); // The fingerprint covers the new directory.
        }
        return logs;
    }

    /** Without node.json this is another node, which must not use the replicas of the former one. */
    private void setLogsAside() throws IOException {
        Path logs = directory.resolve(LOGS);
        if (Files.isDirectory(logs)) {
            LeftoverFiles.setAsideAll(logs, disk);
            notices.add("this node starts as a new one; the earlier logs are set aside in " + SystemText.name(logs));
        } else {
            notices.add("this node starts as a new one");
        }
    }

    /** Moves what earlier versions set aside into the folder of the logs, where erasing names covers it. */
    private void gatherFormerLogs() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path former : files.toList()) {
                if (former.getFileName().toString().matches(FORMER_LOGS) && Files.isDirectory(former)) {
                    LeftoverFiles.keepAll(former, createLogs(), disk);
                }
            }
        }
    }

    private static String withAdvice(FolderCheck.Finding copy) {
        return copy.sentence() + ". A node loses bids if it runs on outdated data, or on the same data as another "
                + "node. If the other nodes still have their data, move the folder away, and this node catches up from "
                + "them. If it was moved here and no node uses the original, or if this backup is all that is left, add "
                + "--moved once. The node then votes again once it has caught up from a majority, or once all nodes "
                + "are running";
    }

    private String unusableLogs(IOException cause) {
        return "this node's logs in " + SystemText.name(directory.resolve(LOGS)) + " cannot be read or written ("
                + FileTrouble.reason(cause) + "); fix that, or " + DataFolderException.REMEDY;
    }

    /** Returns true if a node is running on the folder over a network drive, whose locks this machine may not see. It can take seconds. */
    public static boolean isRunningElsewhere(Path directory) {
        try {
            return RunningMark.isRenewed(directory);
        } catch (IOException e) {
            return false; // The node that starts here next reports that.
        }
    }

    /** Returns the ID of the machine that has used this folder last, or an empty string if that is unknown. */
    public static String lastMachine(Path directory) {
        try {
            return NodeFile.read(directory).map(NodeFile::lastUsed).map(FolderLocation::machine).orElse("");
        } catch (RefusedException | IOException e) {
            return "";
        }
    }

    /** Returns false if {@code node.json} is missing or damaged, so that no node could use the logs in this directory. */
    public static boolean hasIdentity(Path directory) {
        try {
            return NodeFile.read(directory).isPresent();
        } catch (RefusedException e) {
            return true; // A later version can read it.
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * What the node's earlier processes stored here.
     *
     * @param onDamage  gets a sentence for each log that was set aside
     * @param onFailure gets the write that failed
     */
    public DurableState lasting(Consumer<String> onDamage, Consumer<IOException> onFailure) {
        return new DurableState(hostThread -> openLogs(hostThread, onDamage, onFailure), incarnation() << NUMBERS_BITS);
    }

    private Store openLogs(Executor hostThread, Consumer<String> onDamage, Consumer<IOException> onFailure) throws IOException {
        try {
            store = FileStore.open(createLogs(), checkpoint, disk, hostThread, onDamage, onFailure);
            return store;
        } catch (StoreReplacedException e) {
            throw new IOException(withAdvice(FolderCheck.copy(directory, e.getMessage())), e);
        } catch (NewerFormatException e) {
            throw e; // says all that there is to say
        } catch (IOException e) {
            throw new IOException(unusableLogs(e), e);
        }
    }

    /** Returns what the user must be told about the opening of this directory. */
    public List<String> notices() {
        return List.copyOf(notices);
    }

    /** Returns whether the previous start was one of a version that wrote format 1. */
    boolean wasUpgraded() {
        return upgraded;
    }

    public Path path() {
        return directory;
    }

    public NodeIdentity identity() {
        return identity;
    }

    public Uid uid() {
        return identity.uid();
    }

    public long incarnation() {
        return identity.incarnation();
    }

    /** Tells this directory from all others. */
    public long home() {
        return identity.folderId();
    }

    @Override
    public void close() throws IOException {
        RunningMark mark = running;
        try (lockFile; mark) {
            if (store != null) {
                store.close();
            }
        }
    }
}
