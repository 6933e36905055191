package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Keeps the file that a log had before its last rewrite, so that the next rewrite can reuse its blocks. Overwriting
 * blocks costs a fraction of allocating them.
 *
 * <p>A crash can leave the spare file as a second name of the log itself. A store therefore deletes all spare files
 * when it opens.
 */
final class SpareFile {
    static final String SUFFIX = ".spare";

    private final Path log;
    private final Path path;

    SpareFile(Path log) {
        this.log = log;
        path = log.resolveSibling(log.getFileName() + SUFFIX);
    }

    /** Gives the log a second name, so that its file survives being replaced. */
    void keep() {
        try {
            Files.createLink(path, log);
        } catch (IOException | UnsupportedOperationException e) {
            return; // Some file systems have no hard links. The next rewrite then allocates a new file.
        }
    }

    /** Renames the spare file, and returns false if there is none. */
    boolean moveTo(Path target, Fsync disk) throws IOException {
        boolean exists = Files.exists(path);
        if (exists) {
            FileNames.rename(path, target, disk);
        }
        return exists;
    }

    void delete() throws IOException {
        FileNames.delete(path);
    }
}
