package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * Behaves like a disk under Windows: it cannot fsync a directory or rename an open file, and a scanner makes the first
 * attempts at a rename fail.
 */
final class WindowsDisk implements Fsync {
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final int failuresPerMove;
    private int failures;

    WindowsDisk(int failuresPerMove) {
        this.failuresPerMove = failuresPerMove;
    }

    /** Returns "move NAME" and "force NAME" for each operation that succeeded, in order. */
    List<String> events() {
        return events;
    }

    @Override
    public void force(Path path, FileChannel channel, boolean withLength) {
        events.add("force " + path.getFileName());
    }

    @Override
    public void move(Path from, Path to) throws IOException {
        if (failures++ < failuresPerMove) {
            throw failures % 2 == 0
                    ? new AccessDeniedException(to.toString())
                    : new FileSystemException(from.toString(), to.toString(), "used by another process");
        }
        failures = 0;
        if (isOpen(from) || isOpen(to)) {
            throw new AccessDeniedException(to.toString());
        }
        Fsync.super.move(from, to);
        events.add("move " + to.getFileName());
    }

    /** Only Linux lists this process's open files. Windows itself refuses the rename. */
    private static boolean isOpen(Path file) throws IOException {
        Path descriptors = Path.of("/proc/self/fd");
        if (!Files.isDirectory(descriptors)) {
            return false;
        }
        try (Stream<Path> open = Files.list(descriptors)) {
            return open.anyMatch(descriptor -> isSameFile(descriptor, file));
        }
    }

    private static boolean isSameFile(Path descriptor, Path file) {
        try {
            return Files.isSameFile(descriptor, file);
        } catch (IOException e) {
            return false; // The descriptor was closed meanwhile, or the file does not exist yet.
        }
    }

    @Override
    public boolean canForce(Path directory) {
        return false;
    }
}
