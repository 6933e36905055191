package org.gavel.node.event;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.credentials.Passphrases;
import org.gavel.node.files.AtomicFile;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.files.SavedJson;
import org.gavel.node.files.SavedText;
import org.gavel.node.runtime.storage.FolderLocation;
import org.gavel.node.runtime.storage.FolderPrivacy;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.host.disk.FileNames;
import org.gavel.protocol.host.disk.Fsync;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Reads and writes the files of one event (docs/reference/storage-formats.md). Only their owner can read them. */
public final class EventFolder {
    /** A process loses its lock on a file when it closes any channel to it, so one thread at a time may look. */
    private static final Object LOCK_TEST = new Object();

    /** Follows the event's name in the name of a further computer's folder. No event's name contains it. */
    static final String COMPUTER_SEPARATOR = "@";

    private final Path path;
    private final SavedEvents siblings;

    EventFolder(Path path, SavedEvents siblings) {
        this.path = path;
        this.siblings = siblings;
    }

    Path path() {
        return path;
    }

    /** Returns the event's name, even if its file cannot be read. */
    public String name() {
        return path.getFileName().toString().split(COMPUTER_SEPARATOR, -1)[0];
    }

    /** Returns all events of this user, including this one. */
    SavedEvents siblings() {
        return siblings;
    }

    private Path ownerFile() {
        return path.resolve("owner.json");
    }

    /** A folder of an earlier version has no owner's file, and belongs to the machine on which its node ran last. */
    private CopyOwner owner() {
        return CopyOwner.read(ownerFile())
                .orElseGet(() -> new CopyOwner(NodeDataDirectory.lastMachine(nodeData()), ""));
    }

    /**
     * Returns true if this is the copy of another computer, which shares the home folder or from which it was moved.
     */
    boolean isOfAnotherComputer() {
        return Files.isDirectory(path)
                && owner().isAnotherThan(
                                CopyOwner.thisComputer(siblings.machine()), () -> FolderLocation.maySeeClones(path));
    }

    /** Names the computer of such a copy, as in "another computer (pc-12)". */
    public String otherComputer() {
        return owner().description();
    }

    /** Makes this the folder of this computer. */
    void takeOver() {
        try {
            CopyOwner.thisComputer(siblings.machine()).write(ownerFile());
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    public Path passphraseFile() {
        return path.resolve("passphrase.txt");
    }

    /** Returns the file that receives the messages of the service and its nodes. */
    public Path log() {
        return path.resolve("service.log");
    }

    Path nodeData() {
        return path.resolve("nodes");
    }

    private Path eventFile() {
        return path.resolve("event.json");
    }

    private Path stateFile() {
        return path.resolve("service.json");
    }

    private Path stopFile() {
        return path.resolve("service.stop");
    }

    boolean exists() {
        return Files.exists(eventFile());
    }

    /** Returns what this computer remembers about the event. */
    public SavedEvent read() {
        try {
            return SavedEvent.fromJson(JsonFields.ofFile(SavedJson.parse(SavedText.read(eventFile())), "the event"));
        } catch (IOException e) {
            throw unreadable(FileTrouble.reason(e), e);
        } catch (MalformedException | IllegalArgumentException e) {
            throw unreadable(e.getMessage(), e);
        }
    }

    private EventException unreadable(String reason, Exception cause) {
        return new EventException(
                EventException.Kind.LOCAL,
                "The event in " + SystemText.name(eventFile()) + " cannot be read (" + reason
                        + "). Use the newest version of Gavel, or join the event again from another of its computers.",
                cause);
    }

    public Phrase passphrase() {
        try {
            return Passphrases.read(passphraseFile()).phrase();
        } catch (IllegalArgumentException e) {
            throw unreadable(e.getMessage(), e);
        }
    }

    /** Writes the passphrase first, because the event exists as soon as its own file does. */
    void create(SavedEvent event, Phrase passphrase) {
        try {
            createDirectory();
            setListed(false);
            AtomicFile.write(passphraseFile(), passphrase + "\n");
        } catch (IOException e) {
            throw unwritable(e);
        }
        write(event);
    }

    void declareRestored() {
        try {
            NodeDataDirectory.declareRestored(nodeData());
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    void createDirectory() throws IOException {
        FolderPrivacy.create(path);
        claim();
    }

    private void claim() {
        if (isOfAnotherComputer()) {
            throw new EventException(
                    EventException.Kind.LOCAL,
                    "The folder " + SystemText.name(path) + " has just been taken by " + otherComputer()
                            + " with the same home folder. Try again.");
        }
        if (CopyOwner.read(ownerFile())
                .filter(owner -> !owner.machine().isEmpty())
                .isEmpty()) {
            takeOver();
        }
    }

    void write(SavedEvent event) {
        claim();
        try {
            AtomicFile.write(eventFile(), event.toJson() + "\n");
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    EventException unwritable(IOException cause) {
        return new EventException(
                EventException.Kind.LOCAL,
                "Gavel cannot save the event in " + SystemText.name(path) + " (" + FileTrouble.reason(cause)
                        + "). Free some disk space or allow writing to that folder, and try again.",
                cause);
    }

    /** Opens the file that the service keeps locked. The system releases the lock however the service ends. */
    FileChannel openLock() throws IOException {
        return FileChannel.open(
                path.resolve("service.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE);
    }

    /** Returns true if the event's service runs on this computer. The service itself must not call this. */
    public boolean isRunning() {
        synchronized (LOCK_TEST) {
            try (FileChannel channel = openLock();
                    FileLock lock = channel.tryLock(0, Long.MAX_VALUE, true)) {
                return lock == null;
            } catch (OverlappingFileLockException e) {
                return true;
            } catch (IOException e) {
                return false; // No service can have opened the file either.
            }
        }
    }

    /** Returns the service's latest report, or nothing if it is not running or has not reported yet. */
    public Optional<ServiceState> state() {
        try {
            return isRunning()
                    ? Optional.of(ServiceState.fromJson(JsonFields.parse(Files.readAllBytes(stateFile()), "the state")))
                    : Optional.empty();
        } catch (IOException | MalformedException e) {
            return Optional.empty();
        }
    }

    /** Returns true if an earlier version of Gavel runs the event here, as it does right after an upgrade. */
    boolean runsEarlierVersion() {
        try {
            return isRunning()
                    && ServiceState.isOutdated(JsonFields.parse(Files.readAllBytes(stateFile()), "the state"));
        } catch (IOException | MalformedException e) {
            return false; // The service has only just started.
        }
    }

    void report(ServiceState state) throws IOException {
        AtomicFile.write(stateFile(), state.toJson() + "\n");
    }

    /** Returns the network on which this computer's programs find the event, in the form of {@code --bind}. */
    public String bind() {
        return state().map(ServiceState::bind).orElseGet(() -> read().network().availableBind());
    }

    /** Windows has no signal that asks a process to end, so the request is a file on every system. */
    void requestStop() throws IOException {
        Files.write(stopFile(), new byte[0]);
    }

    boolean isStopRequested() {
        return Files.exists(stopFile());
    }

    private Path noticesFile() {
        return path.resolve("service.notices");
    }

    /** Returns what was found when the event last started here. */
    public List<String> notices() {
        try {
            return Files.readAllLines(noticesFile());
        } catch (IOException e) {
            return List.of();
        }
    }

    void addNotice(String notice) {
        try {
            AtomicFile.write(
                    noticesFile(),
                    Stream.concat(notices().stream(), Stream.of(notice))
                            .distinct()
                            .collect(Collectors.joining("\n")));
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Returns true if the event has listed this computer, which is still joining. */
    boolean isListed() {
        return Files.exists(listedFile());
    }

    void setListed(boolean listed) {
        try {
            if (listed && !isListed()) {
                AtomicFile.write(listedFile(), "");
            } else if (!listed && isListed()) {
                FileNames.delete(listedFile());
            }
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private Path listedFile() {
        return path.resolve("listed");
    }

    void clearNotices() {
        try {
            FileNames.delete(noticesFile());
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Returns true if this computer has left the event without deleting its copies. */
    public boolean hasOldCopies() {
        return !read().runsNodes() && hasCopies();
    }

    boolean hasCopies() {
        return Files.exists(nodeData()) || Files.exists(doomedData());
    }

    /** Moves the logs of an older event's extra nodes to those that are compared with the event. */
    void gatherExtraNodes() {
        try {
            new ExtraNodeFolders(nodeData()).retireWithLogs();
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Makes the next node that starts here a new one, which sets the logs aside. */
    void forgetNodeIdentity() {
        gatherExtraNodes();
        try {
            FileNames.delete(nodeData().resolve("node.json"));
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Returns the file that lists what the user has already been told about this computer's unused logs. */
    Path comparedFile() {
        return path.resolve("compared");
    }

    private Path doomedData() {
        return path.resolve("nodes.deleted");
    }

    /** Deletes the nodes' data. It is renamed first, so that no node can start on a part of it. */
    void deleteCopies() {
        Path doomed = doomedData();
        try {
            deleteTree(doomed);
            if (Files.exists(nodeData())) {
                FileNames.rename(nodeData(), doomed, Fsync.SYSTEM);
            }
            deleteTree(doomed);
        } catch (IOException e) {
            throw undeletable(e);
        }
    }

    /** Deletes the event. Its own file goes last, so that an interrupted deletion can be repeated. */
    void delete() {
        deleteCopies();
        try {
            FileNames.delete(passphraseFile());
            FileNames.delete(eventFile());
        } catch (IOException e) {
            throw undeletable(e);
        }
        try {
            deleteTree(path);
        } catch (IOException e) {
            // Windows keeps the log and the lock of a service that deletes its own folder. They name no guest.
        }
    }

    static void deleteTree(Path root) throws IOException {
        if (Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
            try (Stream<Path> tree = Files.walk(root)) {
                for (Path file : tree.sorted(Comparator.reverseOrder()).toList()) {
                    FileNames.delete(file);
                }
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }
    }

    EventException undeletable(IOException cause) {
        return new EventException(
                EventException.Kind.LOCAL,
                "Gavel cannot delete everything in " + SystemText.name(path) + " (" + FileTrouble.reason(cause)
                        + "). Close the programs that use that folder, and try again.",
                cause);
    }

    /** Deletes what an earlier service has left behind. */
    void resetService() throws IOException {
        FileNames.delete(stopFile());
        FileNames.delete(stateFile());
    }
}
