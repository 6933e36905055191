package org.gavel.node.runtime.storage;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gavel.node.runtime.identity.NodeIdentity;
import org.gavel.node.text.AtomicFile;
import org.gavel.node.text.FileTrouble;
import org.gavel.node.text.SavedJson;
import org.gavel.node.text.SavedText;
import org.gavel.node.text.SystemText;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.disk.Checkpoint;
import org.gavel.protocol.host.disk.FileNames;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.Fsync;
import org.gavel.protocol.host.disk.NewerFormatException;
import org.gavel.protocol.host.disk.StoreReplacedException;
import org.gavel.protocol.host.udp.DurableState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * A node's data directory: its uid, the incarnation of its last start, and a number of its own (protocol.md section 1). Locked while the node runs, so that two
 * nodes never share one, and a later start here proves that the earlier ones have ended.
 */
public final class NodeDataDirectory implements AutoCloseable {
    /** The folder of the logs. */
    public static final String LOGS = "log";
    private static final String LOCK = "node.lock";
    private static final String NODE_FILE = "node.json";
    /** The format of {@code node.json}. Format 2 adds the fingerprint. A file without a number has format 1. */
    private static final int FORMAT = 2;
    /** So many numbers a start, more than a process gives: what is left of 63 bits is enough for the ms of the wall clock. */
    private static final int NUMBERS_BITS = 20;
    private static final int MARK_CHARS_MAX = 200;
    private static final int PATH_CHARS_MAX = 10_000;
    private static final Gson GSON = new Gson();

    /** What {@code node.json} holds. */
    private record Stored(long format, String uid, long incarnation, long home, FolderLocation lastUsed,
            Fingerprint fingerprint) { }

    /**
     * One start of a node.
     *
     * @param wanted  uid asked for, or null: the stored one, else {@code drawn}
     * @param drawn   number of a new directory, and its uid without a wanted one
     * @param nowMs   wall-clock time
     * @param machine see {@link FolderLocation#machine}
     * @param moved   the person says that no other node has this directory, or a copy of it
     */
    public record Start(Uid wanted, Uid drawn, long nowMs, String machine, boolean moved) { }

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
        public enum Reason { COPY, NEWER_FORMAT, FOREIGN_FILES }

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
    private NodeIdentity identity;
    private final List<String> notices = new ArrayList<>();
    private boolean upgraded;
    private FolderLocation here;
    private Checkpoint checkpoint;
    private FileStore store;

    private NodeDataDirectory(Path directory, FileChannel lockFile) {
        this.directory = directory;
        this.lockFile = lockFile;
    }

    /**
     * Opens, or makes, the directory and writes down this start.
     *
     * @throws TakenException if it is another node's: locked, another uid's, another machine's
     * @throws RefusedException if it is a copy, holds somebody else's {@code log}, or is of a later version
     * @throws DataFolderException with a sentence if it is unwritable or damaged
     */
    public static NodeDataDirectory open(Path directory, Start start) {
        try {
            refuseForeignLogs(directory);
            Files.createDirectories(directory);
            FileChannel lockFile = FileChannel.open(directory.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            NodeDataDirectory opened = new NodeDataDirectory(directory, lockFile);
            boolean done = false;
            try {
                opened.lock();
                opened.startOnce(start);
                done = true;
                return opened;
            } finally {
                if (!done) {
                    lockFile.close();
                }
            }
        } catch (IOException e) {
            throw new DataFolderException("the data folder " + SystemText.name(directory) + " cannot be used (" + FileTrouble.reason(e)
                    + "); give --data a writable folder", e);
        }
    }

    /** Runs before anything is created, so that a folder which was named by mistake stays as it is. */
    private static void refuseForeignLogs(Path directory) throws IOException {
        Path logs = directory.resolve(LOGS);
        if (!Files.exists(logs, LinkOption.NOFOLLOW_LINKS) || Files.exists(directory.resolve(NODE_FILE))) {
            return;
        }
        boolean unused = Files.exists(directory.resolve(LOCK)) && isEmptyDirectory(logs);
        if (!unused && !FileStore.isStore(logs)) {
            throw new RefusedException(RefusedException.Reason.FOREIGN_FILES, SystemText.name(logs) + " was not written by Gavel, and a node needs that name "
                    + "for its own logs; nothing was changed. Give --data a new or empty folder");
        }
    }

    private static boolean isEmptyDirectory(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return false;
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.findAny().isEmpty();
        }
    }

    private void lock() throws IOException {
        FileLock lock;
        try {
            lock = lockFile.tryLock();
        } catch (OverlappingFileLockException e) {
            lock = null;
        }
        if (lock == null) {
            throw new TakenException("another node is using the data folder " + SystemText.name(directory) + "; stop it, or give --data another one");
        }
    }

    private void startOnce(Start start) throws IOException {
        Path file = directory.resolve(NODE_FILE);
        Stored stored = Files.exists(file) ? read(file) : null;
        Uid known = stored == null ? null : Uid.parseHex(stored.uid());
        if (start.wanted() != null && known != null && !start.wanted().equals(known)) {
            throw new TakenException("the data folder " + SystemText.name(directory) + " belongs to node ID " + known + ", not " + start.wanted()
                    + "; leave --uid out, or give --data another one");
        }
        here = FolderLocation.of(directory, directory.resolve(LOCK), start.machine());
        boolean checked = stored != null && stored.lastUsed() != null && !start.moved();
        if (checked && stored.lastUsed().isOnAnotherMachineThan(here)) {
            throw new TakenException(mayBeACopy("another machine has used it last"));
        }
        checkpoint = Checkpoint.open(directory, List.of(file, directory.resolve(LOCK)), Fsync.SYSTEM);
        if (checked) {
            refuseCopy(stored);
        }
        if (stored == null) {
            setLogsAside(start.nowMs());
        }
        if (stored == null || start.moved()) {
            checkpoint.reset();
        }
        upgraded = stored != null && stored.format() < FORMAT;
        identity = stored == null ? NodeIdentity.first(start.wanted(), start.drawn(), start.nowMs())
                : new NodeIdentity(known, stored.incarnation(), stored.home()).restarted(start.drawn(), start.nowMs());
        save();
    }

    private void save() throws IOException {
        Stored stored = new Stored(FORMAT, uid().toString(), incarnation(), home(), here, fingerprint());
        AtomicFile.write(directory.resolve(NODE_FILE), GSON.toJson(stored) + "\n");
    }

    private Fingerprint fingerprint() throws IOException {
        return Fingerprint.of(directory, checkpoint.file(), directory.resolve(LOGS), directory.resolve(LOCK));
    }

    /** Without node.json this is another node: the copies of the former one are not its own. */
    private void setLogsAside(long nowMs) throws IOException {
        Path logs = directory.resolve(LOGS);
        if (Files.exists(logs)) {
            Path aside = directory.resolve(LOGS + ".former-" + nowMs);
            FileNames.rename(logs, aside, Fsync.SYSTEM);
            notices.add(SystemText.name(directory.resolve(NODE_FILE)) + " is missing, so this node starts as a new "
                    + "one; the earlier logs are kept in " + SystemText.name(aside));
        }
    }

    private void refuseCopy(Stored stored) throws IOException {
        FolderLocation last = stored.lastUsed();
        Fingerprint now = fingerprint();
        Optional<String> files = now == null ? Optional.empty() : fileDifference(stored, now);
        boolean sameFiles = now != null && last.madeUs() != 0 && files.isEmpty();
        Optional<String> difference = last.pathDifferenceTo(here, sameFiles).or(() -> files);
        if (difference.isPresent()) {
            throw new RefusedException(RefusedException.Reason.COPY, mayBeACopy(difference.get()));
        }
    }

    private Optional<String> fileDifference(Stored stored, Fingerprint now) throws IOException {
        boolean lockChanged = stored.lastUsed().lockChanged(here);
        if (stored.fingerprint() != null) {
            return stored.fingerprint().differenceTo(now, lockChanged);
        }
        if (!lockChanged) {
            return Optional.empty();
        }
        if (!now.hasCreationTimes()) {
            return Optional.of(FolderLocation.RESTORED_OR_TOUCHED);
        }
        // Format 1 has only the lock file's change time. The original files are no younger than that, and a copy is.
        Path lock = directory.resolve(LOCK);
        long youngestUs = Math.max(now.directory().createdUs(), Fingerprint.createdUs(lock));
        long modifiedUs = Files.getLastModifiedTime(lock).to(TimeUnit.MICROSECONDS);
        boolean original = Math.max(youngestUs, modifiedUs) <= stored.lastUsed().madeUs();
        return original ? Optional.empty() : Optional.of(FolderLocation.RESTORED);
    }

    private String mayBeACopy(String reason) {
        return "the data folder " + SystemText.name(directory) + " may be a copy (" + reason + "). A node loses "
                + "bids if it runs on outdated data, or on the same data as another node. If the other nodes still "
                + "have their data, move the folder away, and this node catches up from them. If it was moved here "
                + "whole and no node uses the original, or if this backup is all that is left, add --moved once";
    }

    /** Returns false if {@code node.json} is missing or damaged, so that no node could use the logs in this directory. */
    public static boolean hasIdentity(Path directory) {
        try {
            read(directory.resolve(NODE_FILE));
            return true;
        } catch (RefusedException e) {
            return true; // A later version can read it.
        } catch (IOException | DataFolderException e) {
            return false;
        }
    }

    private static Stored read(Path file) throws IOException {
        try {
            JsonFields in = JsonFields.ofFile(SavedJson.parse(SavedText.read(file)), "its text");
            long format = in.numberOr("format", 1L);
            if (format > FORMAT) {
                throw new RefusedException(RefusedException.Reason.NEWER_FORMAT, SystemText.name(file) + " was written by a later version of Gavel (its "
                        + "format is " + format + ", and this version reads up to " + FORMAT + "); use that version");
            }
            Stored stored = new Stored(format, in.uid("uid").toString(), in.number("incarnation"),
                    in.numberOr("home", 0L), lastUsed(in),
                    in.has("fingerprint") ? Fingerprint.read(in.object("fingerprint", "fingerprint")) : null);
            if (stored.incarnation() > 0 && !in.uid("uid").isNobody()) {
                return stored;
            }
            throw new MalformedException("uid or incarnation is 0");
        } catch (MalformedException | CharacterCodingException e) {
            String cause = e instanceof IOException trouble ? FileTrouble.reason(trouble) : e.getMessage();
            throw new DataFolderException(SystemText.name(file) + " is damaged (" + cause + "); repair it, or remove it to start the node with a new node ID", e);
        }
    }

    private static FolderLocation lastUsed(JsonFields in) throws MalformedException {
        if (!in.has("lastUsed")) {
            return null;
        }
        JsonFields used = in.object("lastUsed", "lastUsed");
        return new FolderLocation(used.textOr("machine", MARK_CHARS_MAX, ""), used.text("path", PATH_CHARS_MAX), used.numberOr("madeUs", 0L));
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
        Path logs = directory.resolve(LOGS);
        try {
            if (!Files.exists(logs)) {
                Files.createDirectory(logs);
                save(); // the fingerprint covers the new directory
            }
            store = FileStore.open(logs, checkpoint, Fsync.SYSTEM, hostThread, onDamage, onFailure);
            return store;
        } catch (StoreReplacedException e) {
            throw new IOException(mayBeACopy(e.getMessage()), e);
        } catch (NewerFormatException e) {
            throw e; // says all that there is to say
        } catch (IOException e) {
            throw new IOException("this node's logs in " + SystemText.name(logs) + " cannot be read or written (" + FileTrouble.reason(e) + "); fix that, or give --data another folder", e);
        }
    }

    /** Returns what the user must be told about the opening of this directory. */
    public List<String> notices() {
        return List.copyOf(notices);
    }

    /** Returns whether the previous start was one of a version that wrote an earlier format. */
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
        try (lockFile) {
            if (store != null) {
                store.close();
            }
        }
    }
}
