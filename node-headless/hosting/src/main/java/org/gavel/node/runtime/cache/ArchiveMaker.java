package org.gavel.node.runtime.cache;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.gavel.node.runtime.cache.ClassArchives.Kind;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.protocol.host.disk.FileNames;

/** Makes the archive of commands in a process of its own, because that takes longer than a command runs. */
final class ArchiveMaker {
    /** The age of this file in the cache folder says when the last attempt began. */
    private static final String ATTEMPT = "attempt";
    /** Attempts are this far apart, so that they cost little where they fail, or where two versions take turns. */
    private static final long PAUSE_MS = TimeUnit.MINUTES.toMillis(5);

    private ArchiveMaker() {}

    /** Returns whether this process may make the next attempt. Of several that start together, only one may. */
    static boolean beginAttempt(Path cache) {
        Path attempt = cache.resolve(ATTEMPT);
        try {
            if (CachedCopy.prepare(cache).isEmpty()) {
                return false;
            }
            if (Math.abs(System.currentTimeMillis() - attempt.toFile().lastModified()) > PAUSE_MS
                    && Files.exists(attempt)) {
                withdrawAttempt(cache);
            }
            Files.createFile(attempt);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Lets the next command make an attempt at once. */
    static void withdrawAttempt(Path cache) throws IOException {
        FileNames.delete(cache.resolve(ATTEMPT));
    }

    /** Starts the process, which outlives this one and holds none of its streams open. */
    static void start(CachedCopy copy, Path cache) throws IOException {
        new JvmLauncher(copy.jar().toString(), ArchiveMaker.class.getName(), List.of())
                .detached(JvmFlags.COMMAND, List.of(cache.toString()), cache)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD)
                .start();
    }

    /** Takes the cache folder as its argument. */
    public static void main(String[] args) throws IOException {
        Optional<CachedCopy> found =
                CachedCopy.find(Path.of(JvmLauncher.current().classPath()), Path.of(JvmLauncher.arguments(args)[0]));
        if (found.isPresent()) {
            try (CachedCopy copy = found.get();
                    ClassArchives archives = new ClassArchives(copy, List.of(), Kind.COMMAND)) {
                archives.makeWithKeptList(Kind.COMMAND);
            }
        }
    }
}
