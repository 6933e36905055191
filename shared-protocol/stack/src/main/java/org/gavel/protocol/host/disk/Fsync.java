package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Flushes a file's data, or a directory's entries, to disk. A test implementation can track what would survive a power
 * cut.
 */
public interface Fsync {
    Fsync SYSTEM = (path, channel, withLength) -> channel.force(withLength);

    void force(Path path, FileChannel channel, boolean withLength) throws IOException;

    /** Makes one attempt at an atomic rename. Callers use {@link FileNames#rename}, which retries. */
    default void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Returns whether this directory can be opened and fsynced. On Windows it cannot. */
    default boolean canForce(Path directory) {
        return directory.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
