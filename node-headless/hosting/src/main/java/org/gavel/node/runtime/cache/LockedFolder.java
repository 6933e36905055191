package org.gavel.node.runtime.cache;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A folder on which the programs that use it hold a lock, so that a later run can recognise and delete one that nobody
 * uses any more, such as a temporary folder that a killed process left behind.
 */
public final class LockedFolder implements AutoCloseable {
    private static final String LOCK = "lock";
    /** A folder younger than this may belong to a process that is about to lock it. */
    private static final long MIN_AGE_MS = TimeUnit.MINUTES.toMillis(1);

    private final Path path;
    private final FileChannel lock;

    private LockedFolder(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    /**
     * Creates and locks a folder, after deleting abandoned folders with the same prefix.
     *
     * @throws IOException if the folder cannot be created
     */
    public static LockedFolder create(Path temporary, String prefix) throws IOException {
        removeAbandoned(temporary, prefix, null);
        Path path = Files.createTempDirectory(temporary, prefix);
        FileChannel lock = FileChannel.open(Files.createFile(path.resolve(LOCK)));
        lock.lock(0, Long.MAX_VALUE, true);
        return new LockedFolder(path, lock);
    }

    /** Locks a folder that another process has created and may still use. It is empty if that is being deleted. */
    public static Optional<LockedFolder> share(Path path) {
        try {
            FileChannel lock = FileChannel.open(path.resolve(LOCK));
            if (lock.tryLock(0, Long.MAX_VALUE, true) != null && Files.exists(path.resolve(LOCK))) {
                return Optional.of(new LockedFolder(path, lock));
            }
            lock.close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    public Path path() {
        return path;
    }

    /** Lists the folder without its lock file. A process loses its lock when it opens and closes that file. */
    public List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(file -> !file.endsWith(LOCK)).toList();
        }
    }

    /** Returns false if the disk is mounted so that no program or native library on it can run. */
    public boolean allowsPrograms() {
        Path probe = path.resolve(LOCK);
        return probe.toFile().setExecutable(true) && Files.isExecutable(probe);
    }

    /** Deletes the abandoned folders beside this one whose names have the prefix. */
    public void removeAbandonedSiblings(String prefix) throws IOException {
        removeAbandoned(path.getParent(), prefix, path);
    }

    /** Gives up the lock and leaves the folder in place. */
    public void release() {
        try {
            lock.close();
        } catch (IOException e) {
            // The lock ends with this process.
        }
    }

    /** Deletes the folder. */
    @Override
    public void close() {
        release();
        try {
            remove(path);
        } catch (IOException e) {
            // Windows cannot delete files that are in use. The next run removes them.
        }
    }

    private static void removeAbandoned(Path parent, String prefix, Path own) throws IOException {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(parent, prefix + "*")) {
            for (Path folder : folders) {
                if (!folder.equals(own)) {
                    removeIfAbandoned(folder);
                }
            }
        } catch (AccessDeniedException e) {
            // Users may create folders in the temporary folder of Windows, but may not list it.
        }
    }

    private static void removeIfAbandoned(Path folder) {
        try {
            if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                    && Files.getLastModifiedTime(folder).toMillis() < System.currentTimeMillis() - MIN_AGE_MS
                    && withdraw(folder)) {
                remove(folder);
            }
        } catch (IOException | OverlappingFileLockException e) {
            // The folder belongs to another user or to this process, or another process is deleting it.
        }
    }

    /** Returns whether nobody uses the folder, and then deletes its lock file so that nobody begins to. */
    private static boolean withdraw(Path folder) throws IOException {
        try (FileChannel channel =
                FileChannel.open(folder.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            return channel.tryLock() != null && Files.deleteIfExists(folder.resolve(LOCK));
        }
    }

    /** Deletes a file, or a folder with everything in it. */
    public static void remove(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
                for (Path child : children) {
                    remove(child);
                }
            }
        }
        Files.deleteIfExists(path);
    }
}
