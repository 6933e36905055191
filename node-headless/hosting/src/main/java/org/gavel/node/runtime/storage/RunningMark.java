package org.gavel.node.runtime.storage;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.gavel.protocol.host.disk.FileNames;
import org.slf4j.LoggerFactory;

/**
 * Shows other machines that a node is running on a folder. A network drive may grant each machine its own lock, so the
 * node keeps rewriting a small file there. A file that no longer changes was left by a crash. On a file system that is
 * known to be local, the lock is enough and nothing is written.
 */
final class RunningMark implements Closeable {
    static final String NAME = "node.running";

    private static final long PERIOD_MS = 1_000;
    /** A running node may miss a few writes on a busy network. */
    private static final long WATCH_MS = 4 * PERIOD_MS;

    private static final long LOOK_MS = 100;

    private final Path file;
    /** Is null on a local file system. */
    private final ScheduledExecutorService writer;

    private RunningMark(Path file, ScheduledExecutorService writer) {
        this.file = file;
        this.writer = writer;
    }

    /** Marks the folder, or returns nothing if a node on another machine is running on it. */
    static Optional<RunningMark> take(Path folder) throws IOException {
        Path file = folder.resolve(NAME);
        boolean mayBeShared = Evidence.at(folder) == Evidence.HINTS;
        // The file server itself sees a local file system, on which one of its clients may be running.
        if (!(mayBeShared && create(file)) && isRenewed(folder)) {
            return Optional.empty();
        }
        if (!mayBeShared) {
            FileNames.delete(file);
            return Optional.of(new RunningMark(file, null));
        }
        Files.writeString(file, UUID.randomUUID().toString());
        RunningMark mark = new RunningMark(file, Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, "node-running-mark");
            thread.setDaemon(true);
            return thread;
        }));
        mark.writer.scheduleWithFixedDelay(mark::rewrite, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
        return Optional.of(mark);
    }

    /** Of two machines that start at once, only one creates the file. */
    private static boolean create(Path file) throws IOException {
        try {
            Files.createFile(file);
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        }
    }

    /** Watches the folder's mark for a few seconds, if it has one, and returns true as soon as it changes. */
    static boolean isRenewed(Path folder) throws IOException {
        Path file = folder.resolve(NAME);
        try {
            byte[] first = Files.readAllBytes(file);
            for (long ms = 0; ms < WATCH_MS; ms += LOOK_MS) {
                Thread.sleep(LOOK_MS);
                if (!Arrays.equals(first, Files.readAllBytes(file))) {
                    return true;
                }
            }
            return false;
        } catch (NoSuchFileException e) {
            return false; // No node has marked the folder, or it has just stopped.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the start was interrupted");
        }
    }

    /** It never creates the file, which {@link #close} may just have deleted. */
    private void rewrite() {
        try {
            Files.writeString(file, UUID.randomUUID().toString(), StandardOpenOption.WRITE);
        } catch (IOException e) {
            // If the folder has failed, the logs find that out too, and stop the node.
            LoggerFactory.getLogger(RunningMark.class).debug("{} cannot be written", file, e);
        }
    }

    @Override
    public void close() throws IOException {
        if (writer != null) {
            writer.shutdown();
            FileNames.delete(file);
        }
    }
}
