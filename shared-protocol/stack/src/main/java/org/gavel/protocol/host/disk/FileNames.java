package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Renames and deletes files, and makes their names durable, on every operating system.
 *
 * <p>On Windows these operations fail while a virus scanner or an indexer holds the file open, so they are retried for
 * about a second. An fsync is never retried, because the system may have dropped the data after the first failure.
 */
public final class FileNames {
    /** The pauses double from 1 ms to this value, which makes 1,023 ms in all. */
    private static final long PAUSE_MS_MAX = 512;

    private interface Operation<T> {
        T run() throws IOException;
    }

    private FileNames() {}

    /** Renames a file atomically, replacing any file of that name. {@link #force} makes the result durable. */
    public static void rename(Path from, Path to, Fsync disk) throws IOException {
        retry(() -> {
            disk.move(from, to);
            return to;
        });
    }

    /**
     * Makes the name of a file durable by fsyncing its directory. Windows cannot open a directory and does not write a
     * rename through, so there the file itself is fsynced, which also writes its metadata.
     */
    public static void force(Path file, Fsync disk) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (disk.canForce(directory)) {
            forceDirectory(directory, disk);
        } else {
            try (FileChannel channel = open(file)) {
                disk.force(file, channel, true);
            }
        }
    }

    /** Makes all names in a directory durable, where the system can do that. */
    static void forceDirectory(Path directory, Fsync disk) throws IOException {
        if (disk.canForce(directory)) {
            try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
                disk.force(directory, names, true);
            }
        }
    }

    static FileChannel open(Path file) throws IOException {
        return retry(() -> FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE));
    }

    /** Deletes a file or an empty directory, and returns false if there was none. */
    public static boolean delete(Path file) throws IOException {
        return retry(() -> Files.deleteIfExists(file));
    }

    private static <T> T retry(Operation<T> operation) throws IOException {
        for (long pauseMs = 1; ; pauseMs *= 2) {
            try {
                return operation.run();
            } catch (FileSystemException e) {
                if (!mayBeHeldOpen(e) || pauseMs > PAUSE_MS_MAX || !pause(pauseMs)) {
                    throw e;
                }
            }
        }
    }

    /** Java reports a sharing violation as a plain FileSystemException, and a target in use as denied access. */
    private static boolean mayBeHeldOpen(FileSystemException failure) {
        return failure instanceof AccessDeniedException || failure.getClass() == FileSystemException.class;
    }

    /** Returns false if the thread was interrupted. */
    private static boolean pause(long ms) {
        try {
            Thread.sleep(ms);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
