package org.gavel.desktop.launch;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javafx.application.Platform;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.runtime.cache.CachedCopy;
import org.gavel.node.runtime.cache.ClassArchives;
import org.gavel.node.runtime.cache.ClassArchives.Kind;
import org.gavel.node.runtime.cache.Receipt;
import org.gavel.node.runtime.cache.ShutdownHooks;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.system.NativePaths;

/**
 * Restarts the program in a second JVM and waits for it, because a jar cannot set JVM options but a command line can.
 *
 * <p>The second process has a memory limit ({@link JvmFlags#window}) and runs from a copy of the jar: a
 * {@link CachedCopy} with its {@link ClassArchives} if possible, and otherwise a temporary {@link PrivateCopy}. When
 * either process exits, for whatever reason, so does the other.
 */
public final class SecondProcess {
    /** Without a limit in this variable, each thread would keep a reserve of memory outside the heap. */
    public static final String ARENAS = "MALLOC_ARENA_MAX";

    /** This property is set only in the second process. It holds the class path of the first, encoded. */
    private static final String ORIGINAL = "gavel.original";

    private static final String CACHE = "app";
    private static final String ASCII = "ANSI_X3.4-1968";
    /** The process exits anyway if JavaFX has not shut down within this time. */
    private static final long END_MS = 5_000;
    /**
     * From this Java version on, JavaFX's use of {@code Unsafe} causes warnings unless it is permitted. A later version
     * may not recognise the permission.
     */
    private static final int WARNS_SINCE = 23;

    private static final List<String> PERMISSIONS =
            List.of("-XX:+IgnoreUnrecognizedVMOptions", "--sun-misc-unsafe-memory-access=allow");

    private SecondProcess() {}

    /** Returns whether this is the first process and a second one would be useful. */
    public static boolean isWanted() {
        return System.getProperty(ORIGINAL) == null
                && (!JvmFlags.limitsHeap(JvmFlags.given())
                        || CachedCopy.ownJar(JvmLauncher.current().classPath()).isPresent());
    }

    /**
     * Starts the second process and waits for it to exit.
     *
     * @return its exit code
     * @throws IOException if the operating system cannot start it
     */
    public static int run(Class<?> main, List<String> arguments) throws IOException {
        Optional<Path> jar = CachedCopy.ownJar(JvmLauncher.current().classPath());
        Optional<CachedCopy> cached =
                jar.flatMap(own -> cached(own, CachedCopy.cacheFolder(CACHE), Natives.platform()));
        try {
            OptionalInt exitCode = cached.isPresent() ? runCached(main, cached.get(), arguments) : OptionalInt.empty();
            return exitCode.isPresent() ? exitCode.getAsInt() : runUncached(main, jar, arguments);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    /** Returns nothing if the second process has certainly not begun. */
    private static OptionalInt runCached(Class<?> main, CachedCopy copy, List<String> arguments)
            throws InterruptedException {
        try (copy;
                ClassArchives archives = new ClassArchives(copy, JvmFlags.given(), Kind.NODE, Kind.WINDOW);
                Receipt receipt = new Receipt(copy)) {
            List<String> nodeFlags = new ArrayList<>(archives.flags(Kind.NODE));
            nodeFlags.add(JvmFlags.PRIVATE_JAR);
            List<String> flags = new ArrayList<>(archives.flags(Kind.WINDOW));
            flags.add(receipt.flag());
            Process second = startCopy(main, copy.jar(), flags, nodeFlags, arguments);
            try {
                copy.keep();
                archives.makeUntil(second.onExit());
            } catch (IOException e) {
                // The cache only saves time, and the next start tries again.
            }
            int exitCode = second.waitFor();
            return receipt.takeBack(exitCode) ? OptionalInt.empty() : OptionalInt.of(exitCode);
        } catch (IOException e) {
            return OptionalInt.empty();
        }
    }

    private static int runUncached(Class<?> main, Optional<Path> jar, List<String> arguments)
            throws IOException, InterruptedException {
        try (PrivateCopy copy = jar.flatMap(SecondProcess::copy).orElse(null)) {
            Process second = copy == null
                    ? start(main, JvmLauncher.current().classPath(), List.of(), arguments)
                    : startCopy(main, copy.jar(), List.of(), List.of(JvmFlags.PRIVATE_JAR), arguments);
            return second.waitFor();
        }
    }

    private static Process startCopy(
            Class<?> main, Path jar, List<String> archiveFlags, List<String> nodeFlags, List<String> arguments)
            throws IOException {
        List<String> flags = new ArrayList<>(archiveFlags);
        flags.add(JvmLauncher.forItsNodes(nodeFlags));
        flags.addAll(NativeCache.flags(jar));
        return start(main, jar.toString(), flags, arguments);
    }

    /** Opens the jar's copy in the cache, with the platform's native libraries beside it. */
    static Optional<CachedCopy> cached(Path jar, Path cache, String platform) {
        return CachedCopy.open(jar, cache, (copy, folder) -> {
            if (!folder.allowsPrograms()) {
                throw new IOException("native libraries cannot be loaded from " + folder.path());
            }
            Natives.unpack(copy, platform, folder.path());
        });
    }

    private static Optional<PrivateCopy> copy(Path jar) {
        Path temporary = NativePaths.temporary();
        try {
            return Optional.of(PrivateCopy.of(jar, temporary, Natives.platform()));
        } catch (IOException e) {
            System.err.println("Cannot copy the program to " + temporary + " (" + FileTrouble.reason(e)
                    + "). Do not replace its jar while the app is running.");
            return Optional.empty();
        }
    }

    private static Process start(Class<?> main, String classPath, List<String> copyFlags, List<String> arguments)
            throws IOException {
        List<String> flags = new ArrayList<>(copyFlags);
        flags.add(
                "-D" + ORIGINAL + "=" + JvmLauncher.encode(JvmLauncher.current().classPath()));
        JvmLauncher launcher = new JvmLauncher(classPath, main.getName(), flags);
        // Standard input stays a pipe that is never written to. When it closes, the second process knows that this one
        // has exited, even if this one is still a zombie.
        ProcessBuilder second = prepare(
                        launcher,
                        JvmFlags.given(),
                        Runtime.version().feature(),
                        Runtime.getRuntime().maxMemory(),
                        arguments)
                .redirectOutput(Redirect.INHERIT)
                .redirectError(Redirect.INHERIT);
        second.environment().putIfAbsent(ARENAS, "2");
        if (System.getProperty("sun.jnu.encoding", "").equals(ASCII)) {
            // No locale is configured, so Java would lose every non-ASCII character, including those in file names.
            second.environment().put("LC_ALL", "C.UTF-8");
        }
        return second.start();
    }

    /**
     * Prepares the second process.
     *
     * @param given this process's options, which are passed on except for agents and debuggers
     * @param java the Java version
     * @param heapBytes the limit that Java has chosen for this process's heap, from the machine's memory
     */
    static ProcessBuilder prepare(
            JvmLauncher launcher, List<String> given, int java, long heapBytes, List<String> arguments) {
        List<String> flags = new ArrayList<>(given);
        flags.removeIf(flag -> flag.startsWith("-agent") || flag.startsWith("-javaagent"));
        flags.addAll(java >= WARNS_SINCE ? PERMISSIONS : List.of());
        flags.addAll(launcher.flags());
        return launcher.withFlags(flags)
                .process(JvmFlags.limitsHeap(given) ? List.of() : JvmFlags.window(heapBytes), arguments);
    }

    /** Returns the program that the user started. Unlike the copy that runs now, it outlasts the app. */
    static JvmLauncher original() {
        String encoded = System.getProperty(ORIGINAL);
        return encoded == null ? JvmLauncher.current() : JvmLauncher.of(JvmLauncher.decode(encoded));
    }

    /** Makes the second process exit when the first one does. It does nothing in the first process. */
    public static void exitWithLauncher() {
        if (System.getProperty(ORIGINAL) == null) {
            return;
        }
        Thread watch = new Thread(SecondProcess::exitAfterLauncher, "end-with-the-first");
        watch.setDaemon(true);
        watch.start();
    }

    /** Waits until the first process has exited, and then ends this one. */
    static void exitAfterLauncher() {
        awaitEndOfInput();
        Runnable removeCopy =
                () -> CachedCopy.ownJar(JvmLauncher.current().classPath()).ifPresent(PrivateCopy::removeCopyContaining);
        if (!ShutdownHooks.add(new Thread(removeCopy, "remove-copy"))) {
            removeCopy.run(); // The signal has reached both processes, so this one is already exiting.
            return;
        }
        // JavaFX shuts down first, so that no frame is sent to a renderer that is gone. That ends all non-daemon
        // threads, and with them the process.
        Platform.exit();
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(END_MS));
        System.exit(0);
    }

    private static void awaitEndOfInput() {
        try {
            while (System.in.read() >= 0) {
                // The first process never writes anything.
            }
        } catch (IOException e) {
            System.err.println("lost contact with the launcher process (" + e.getMessage() + "); exiting");
        }
    }
}
