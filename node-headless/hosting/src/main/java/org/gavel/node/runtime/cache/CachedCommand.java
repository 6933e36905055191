package org.gavel.node.runtime.cache;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gavel.node.runtime.cache.ClassArchives.Kind;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.jline.utils.Signals;

/**
 * Runs a client command in a second JVM, with a class archive. A jar cannot name an archive, and two starts with one
 * are much quicker than one without. The second process has the streams of the first, and ends when the first does.
 *
 * <p>The user waits for everything that the first process does, so its usual path avoids lambdas and patterns.
 */
public final class CachedCommand {
    /** Says what a command means for the cache. */
    public enum Use {
        /** The command loads what most commands do, so the archive may be made from its run. */
        TYPICAL,
        /** The command is a prompt on a terminal, where Ctrl-C must not end the process. */
        PROMPT,
        OTHER
    }

    private static final String CACHE = "commands";
    /** This property is set only in the second process. It holds the process ID of the first. */
    private static final String FIRST = "gavel.firstProcess";
    /** A command whose first process was killed ends within this time, which grows as the command runs. */
    private static final long WATCH_MS = 50;
    /** An idle shell checks its first process this often. */
    private static final long WATCH_MS_MAX = 500;
    /** The exit code of a process that SIGKILL has ended. */
    private static final int KILLED = 137;
    /** A file in these folders is an open descriptor, as from a shell's {@code <(...)}, which Java does not pass on. */
    private static final List<String> DESCRIPTORS = List.of("/dev/fd/", "/proc/self/");

    private CachedCommand() {}

    /**
     * Runs the command in a second process if that is quicker, or helps to make later commands quicker.
     *
     * @param settings the files from which the command will read its settings
     * @return its exit code, or empty if the caller must run it
     */
    public static OptionalInt run(String[] args, List<Path> settings, Use use) {
        if (System.getProperty(FIRST) != null) {
            Receipt.accept();
            new Watch().start();
            return OptionalInt.empty();
        }
        Optional<Path> jar = CachedCopy.ownJar(System.getProperty("java.class.path"));
        if (jar.isEmpty()
                || namesDescriptor(List.of(args))
                || namesDescriptor(System.getenv().values())
                || mayNameDescriptor(settings)) {
            return OptionalInt.empty();
        }
        Optional<List<String>> properties = JvmFlags.onlyProperties();
        if (properties.isEmpty()) {
            return OptionalInt.empty();
        }
        Path cache = CachedCopy.cacheFolder(CACHE);
        try (CachedCopy copy = CachedCopy.find(jar.get(), cache).orElse(null)) {
            if (copy != null && copy.has(Kind.COMMAND.archive())) {
                return run(copy, new ClassArchives(copy, List.of(), Kind.COMMAND), properties.get(), args, use);
            }
        }
        return use == Use.TYPICAL && ArchiveMaker.beginAttempt(cache)
                ? runAndList(jar.get(), cache, properties.get(), args)
                : OptionalInt.empty();
    }

    /** Returns the ID of the process that the user started. */
    public static long startedPid() {
        return Long.getLong(FIRST, ProcessHandle.current().pid());
    }

    private static boolean namesDescriptor(Iterable<String> texts) {
        for (String text : texts) {
            for (String folder : DESCRIPTORS) {
                if (text.contains(folder)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean mayNameDescriptor(List<Path> settings) {
        try {
            for (Path file : settings) {
                // A pipe can be read only once.
                if (!Files.isRegularFile(file)
                        || namesDescriptor(List.of(Files.readString(file, StandardCharsets.ISO_8859_1)))) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    private static OptionalInt runAndList(Path jar, Path cache, List<String> properties, String[] args) {
        Optional<CachedCopy> opened = CachedCopy.open(jar, cache);
        if (opened.isEmpty()) {
            return OptionalInt.empty();
        }
        OptionalInt exitCode = OptionalInt.empty();
        try (CachedCopy copy = opened.get();
                ClassArchives archives = new ClassArchives(copy, List.of(), Kind.COMMAND)) {
            copy.keep();
            exitCode = run(copy, archives, properties, args, Use.TYPICAL);
            if (exitCode.isPresent() && exitCode.getAsInt() != 0) {
                ArchiveMaker.withdrawAttempt(cache); // A command that failed has loaded too little.
            } else if (exitCode.isPresent() && archives.keepList(Kind.COMMAND)) {
                ArchiveMaker.start(copy, cache);
            }
        } catch (IOException e) {
            // A later command tries again.
        }
        return exitCode;
    }

    private static OptionalInt run(
            CachedCopy copy, ClassArchives archives, List<String> properties, String[] args, Use use) {
        List<String> flags = new ArrayList<>(properties);
        flags.addAll(archives.flags(Kind.COMMAND));
        flags.add(JvmFlags.PRIVATE_JAR);
        flags.add("-D" + FIRST + "=" + ProcessHandle.current().pid());
        Stop stop = new Stop();
        try (Receipt receipt = new Receipt(copy)) {
            flags.add(receipt.flag());
            if (!ShutdownHooks.add(stop)) {
                return OptionalInt.of(KILLED);
            }
            Process second = stop.guard(JvmLauncher.of(copy.jar().toString())
                    .withFlags(flags)
                    .process(JvmFlags.COMMAND, List.of(JvmLauncher.arguments(args)))
                    .inheritIO());
            if (use == Use.PROMPT) {
                Signals.register("INT", () -> {}); // The terminal sends Ctrl-C to the second process too.
            }
            int exitCode = await(second);
            boolean isStopping = stop.getState() != Thread.State.NEW;
            return !isStopping && receipt.takeBack(exitCode) ? OptionalInt.empty() : OptionalInt.of(exitCode);
        } catch (IOException e) {
            return OptionalInt.empty();
        }
    }

    private static int await(Process second) {
        try {
            return second.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return KILLED;
        }
    }

    /** Passes a signal on to the second process, and lets it finish its output. */
    private static final class Stop extends Thread {
        private Process second;

        Stop() {
            super("stop-command");
        }

        /** Starts the process. A signal that arrives meanwhile waits for it. */
        synchronized Process guard(ProcessBuilder prepared) throws IOException {
            second = prepared.start();
            return second;
        }

        @Override
        public synchronized void run() {
            if (second != null) {
                letNoticeCtrlC();
                second.destroy();
                await(second);
            }
        }

        /** On Windows, Ctrl-C reaches both processes, and destroying the second would cut off its last notice. */
        private void letNoticeCtrlC() {
            try {
                if (!second.supportsNormalTermination()) {
                    second.waitFor(1, TimeUnit.SECONDS);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Ends the second process when the first was killed, so that a command that the user has killed places no bid. */
    private static final class Watch extends Thread {
        Watch() {
            super("end-with-the-first");
            setDaemon(true);
        }

        @Override
        public void run() {
            Optional<ProcessHandle> parent;
            long pauseMs = WATCH_MS;
            do {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMs));
                pauseMs = Math.min(WATCH_MS_MAX, pauseMs + 1);
                parent = ProcessHandle.current().parent();
            } while (parent.isPresent() && parent.get().pid() == startedPid());
            Runtime.getRuntime().halt(KILLED);
        }
    }
}
