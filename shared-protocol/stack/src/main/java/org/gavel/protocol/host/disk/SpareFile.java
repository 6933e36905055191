package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * Keeps the file that a log had before its last rewrite, so that the next rewrite can reuse its blocks. Overwriting
 * blocks costs a fraction of allocating them.
 *
 * <p>A crash can leave the spare file as a second name of the log itself. A store therefore deletes all spare files
 * when it opens. A spare file that cannot be used is no failure: the rewrite then allocates a new file.
 */
final class SpareFile {
    static final String SUFFIX = ".spare";

    private final Path log;
    private final Path path;
    /** Whether this process made the spare file. Any other one may be the log itself, and is never overwritten. */
    private boolean kept;

    SpareFile(Path log) {
        this.log = log;
        path = log.resolveSibling(log.getFileName() + SUFFIX);
    }

    /** Gives the log a second name, so that its file survives being replaced. */
    void keep() {
        try {
            Files.createLink(path, log);
            kept = true;
        } catch (IOException | UnsupportedOperationException e) {
            kept = false; // Some file systems have no hard links. The next rewrite then allocates a new file.
        }
    }

    /** Renames the spare file, and returns false if there is none that can be used. */
    boolean moveTo(Path target, Fsync disk) throws IOException {
        boolean moved = kept && Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS) && tryMoveTo(target, disk);
        delete();
        return moved;
    }

    private boolean tryMoveTo(Path target, Fsync disk) throws IOException {
        try {
            FileNames.open(path).close();
            FileNames.rename(path, target, disk);
            return true;
        } catch (FileSystemException e) {
            return false;
        }
    }

    void delete() throws IOException {
        kept = false;
        tryDelete(path);
    }

    /** Deletes a spare file if the system allows it. Every rewrite and every start tries again. */
    static void tryDelete(Path spare) throws IOException {
        try {
            FileNames.delete(spare);
        } catch (FileSystemException e) {
            return; // The log does not depend on this file.
        }
    }
}
