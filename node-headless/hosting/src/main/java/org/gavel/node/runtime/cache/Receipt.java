package org.gavel.node.runtime.cache;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.gavel.node.runtime.launcher.JvmLauncher;

/**
 * Tells a first process whether its second one, which starts from the cache, has begun the work. Only if it certainly
 * has not may the first do the work itself.
 *
 * <p>The second process writes a byte to an empty file before it begins, and ends if it cannot. The first holds that
 * file open, so it learns the truth even if the cache has been deleted meanwhile.
 */
public final class Receipt implements AutoCloseable {
    private static final String FILE = "gavel.receipt";
    /** The exit codes after SIGHUP, SIGINT, SIGKILL and SIGTERM, and after Ctrl-C on Windows. */
    private static final Set<Integer> STOPPED = Set.of(129, 130, 137, 143, 0xC000013A);

    private final CachedCopy copy;
    private final Path file;
    private final FileChannel channel;

    /** Prepares the start of one process from this copy. */
    public Receipt(CachedCopy copy) throws IOException {
        this.copy = copy;
        file = copy.cache().resolve("receipt-" + ProcessHandle.current().pid() + "-" + System.nanoTime());
        channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /** Returns the option for the second process. */
    public String flag() {
        return "-D" + FILE + "=" + JvmLauncher.encode(file.toString());
    }

    /** Call this in the second process before anything that has an effect. It does nothing in other processes. */
    public static void accept() {
        String name = System.clearProperty(FILE);
        try {
            if (name != null) {
                Files.write(
                        Path.of(JvmLauncher.decode(name)),
                        new byte[1],
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
            }
        } catch (IOException e) {
            Runtime.getRuntime().halt(1);
        }
    }

    /**
     * Discards the copy if the second process has failed before it began, unless somebody stopped it.
     *
     * @return whether it did, in which case the caller must do the work without the cache
     */
    public boolean takeBack(int exitCode) {
        try {
            if (exitCode == 0 || STOPPED.contains(exitCode) || channel.size() > 0) {
                return false;
            }
        } catch (IOException e) {
            return false; // The process may have begun.
        }
        copy.discard();
        return true;
    }

    @Override
    public void close() {
        try {
            channel.close();
            LockedFolder.remove(file);
        } catch (IOException e) {
            // An empty file does no harm.
        }
    }
}
