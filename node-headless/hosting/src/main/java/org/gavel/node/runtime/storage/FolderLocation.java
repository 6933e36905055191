package org.gavel.node.runtime.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.gavel.node.files.AtomicFile;
import org.gavel.node.system.SystemText;

/**
 * Records where a data folder was last used, in order to detect copies. A copy is in another place or consists of other
 * files. If both were used, two nodes would share one persistent state, and each would break the other's promises.
 *
 * @param machine identifies the machine; empty if it has no ID
 * @param path the folder's path on that machine
 * @param madeUs the change time of the lock file, which no copying program can set, or 0 if the file system does not
 *     keep it exactly. A change of owner or permissions also updates it.
 */
public record FolderLocation(String machine, String path, long madeUs) {
    public static final String MACHINE_FILE = "machine-id";
    static final String RESTORED = "its files were restored, for example from a backup";
    static final String RESTORED_OR_TOUCHED = "it was restored from a backup, or its owner or permissions were "
            + "changed; this system cannot tell which";
    private static final List<Path> MACHINE_IDS =
            List.of(Path.of("/etc/machine-id"), Path.of("/var/lib/dbus/machine-id"));

    /** Returns the present location. The lock file is created once and is never written or replaced. */
    static FolderLocation of(Path directory, Path lockFile, String machine) throws IOException {
        return new FolderLocation(machine, directory.toRealPath().toString(), madeUs(lockFile));
    }

    private static long madeUs(Path lockFile) throws IOException {
        return Evidence.at(lockFile) == Evidence.INODES
                ? ((FileTime) Files.getAttribute(lockFile, "unix:ctime")).to(TimeUnit.MICROSECONDS)
                : 0;
    }

    /**
     * Returns this machine's ID. It is derived from the system's ID, or else chosen at random once and stored. It is
     * empty if it cannot be stored.
     *
     * @param folder the user's folder for Gavel's state
     */
    public static String machine(Path folder) {
        String id = systemId();
        return id.isEmpty() ? storedId(folder, MacHardware.id()) : id;
    }

    /** Returns this machine's ID if the system has one, and otherwise an empty string. It writes no file. */
    public static String systemId() {
        for (Path file : MACHINE_IDS) {
            Optional<String> id = read(file);
            if (id.isPresent()) {
                return UUID.nameUUIDFromBytes(("gavel " + id.get()).getBytes(StandardCharsets.UTF_8))
                        .toString(); // hashed, because the system's ID is confidential
            }
        }
        return "";
    }

    /** Returns whether machines that were cloned from one image, with its system ID, may share this folder. */
    public static boolean maySeeClones(Path folder) {
        return Evidence.isOnNetwork(folder) && !systemId().isEmpty();
    }

    /**
     * Returns the ID of a machine whose system has none. Macs may share a home folder, so the stored ID is only that of
     * the first one to read it. The others are known by their hardware.
     *
     * @param hardware an ID of the hardware, or an empty string
     */
    static String storedId(Path folder, String hardware) {
        Path own = folder.resolve(MACHINE_FILE);
        if (!own.isAbsolute()) {
            return "";
        }
        Path owner = own.resolveSibling(MACHINE_FILE + ".hardware");
        if (!hardware.isEmpty()
                && !read(owner).or(() -> create(owner, hardware)).equals(Optional.of(hardware))) {
            return hardware;
        }
        return read(own).or(() -> create(own, UUID.randomUUID().toString())).orElse("");
    }

    private static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file).strip()).filter(id -> !id.isEmpty());
        } catch (IOException e) {
            return Optional.empty(); // this system has no such file
        }
    }

    /** Creates the ID under a file lock, because the nodes of one machine start together and must get the same one. */
    private static synchronized Optional<String> create(Path file, String id) {
        try {
            Files.createDirectories(file.getParent());
            try (FileChannel channel = FileChannel.open(
                            file.resolveSibling(MACHINE_FILE + ".lock"),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE);
                    FileLock lock = channel.lock()) {
                if (lock.isValid() && read(file).isEmpty()) {
                    AtomicFile.write(file, id + "\n");
                }
                return read(file);
            }
        } catch (IOException e) {
            return Optional.empty(); // an ID that cannot be stored would change at the next start
        }
    }

    boolean isOnAnotherMachineThan(String other) {
        return !machine.isEmpty() && !other.isEmpty() && !machine.equals(other);
    }

    /** Returns whether the lock file's change time is known both times, and differs. */
    boolean lockChanged(FolderLocation now) {
        return madeUs != 0 && now.madeUs != 0 && madeUs != now.madeUs;
    }

    /**
     * Returns why the directory, at another path than before, may be a copy. A mere rename is no reason.
     *
     * @param sameFiles whether the files appear to be the ones that were used last
     */
    Optional<String> pathDifferenceTo(FolderLocation now, boolean sameFiles) throws IOException {
        boolean same = path.equals(now.path) || sameFiles && !hasAnotherFolderThan(now);
        return same ? Optional.empty() : Optional.of("it was last used in " + path);
    }

    /** The former path still leads to a renamed folder if only the case has changed, or a link was left there. */
    private boolean hasAnotherFolderThan(FolderLocation now) throws IOException {
        Path former = SystemText.path(path);
        return Files.exists(former) && !Files.isSameFile(former, SystemText.path(now.path));
    }
}
