package org.gavel.node.runtime.cache;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.gavel.node.runtime.launcher.JvmLauncher;

/**
 * The class-data sharing archives of a {@link CachedCopy}, which hold classes in the form that the JVM needs.
 *
 * <p>A process that has no archive lists the classes that it loads. Once the start is over, its launcher has Java make
 * an archive from that list, for the next start.
 */
public final class ClassArchives implements AutoCloseable {
    /** Each kind of process has an archive of its own, so that a node does not pay for JavaFX in memory. */
    public enum Kind {
        NODE,
        WINDOW,
        /** One command lists its classes, but the archive serves all of them. */
        COMMAND;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        String archive() {
            return word() + ".jsa";
        }

        /** Names the list that a copy keeps for an archive that another process will make. */
        String list() {
            return word() + ".classes";
        }
    }

    /** When no process has loaded a class for this long, the start is over and no longer needs the processor. */
    private static final long SETTLE_MS = 2_000;
    /** With one of these options the user manages class sharing, or an archive for default options would not fit. */
    private static final String CONFLICT =
            "-Xshare.*|-XX:[^=]*(Shared|Archive|AOT|ClassList|Compressed|CompactObject|ZGC).*";
    /** From this version on, Java reports on archives under a second log tag, which earlier versions reject. */
    private static final int AOT_TAG_SINCE = 25;

    private final CachedCopy copy;
    private final Set<Kind> present = EnumSet.noneOf(Kind.class);
    private final Set<Kind> toMake = EnumSet.noneOf(Kind.class);
    /** Holds the lists and the unfinished archive. It is null if no archive is to be made. */
    private final LockedFolder work;

    private Process archiver;
    private boolean closed;

    /**
     * Looks up the archives of these kinds.
     *
     * @param given the user's own JVM options
     */
    public ClassArchives(CachedCopy copy, List<String> given, Kind... kinds) {
        this.copy = copy;
        if (given.isEmpty()
                || given.stream().noneMatch(Pattern.compile(CONFLICT).asMatchPredicate())) {
            for (Kind kind : kinds) {
                (copy.has(kind.archive()) ? present : toMake).add(kind);
            }
        }
        work = toMake.isEmpty() ? null : copy.workFolder().orElse(null);
        // The hook is added before the program starts, because no class can be loaded once the user has replaced the
        // jar.
        if (work == null || !ShutdownHooks.add(new Thread(this::close, "end-archiver"))) {
            toMake.clear();
        }
    }

    /** Returns the options with which a process uses its archive, or else lists its classes. */
    public List<String> flags(Kind kind) {
        if (!present.contains(kind) && !toMake.contains(kind)) {
            return List.of();
        }
        // If Java rejects an archive it runs without it, and must not say so in the program's output.
        List<String> flags = new ArrayList<>(List.of("-Xlog:cds*=off"));
        if (Runtime.version().feature() >= AOT_TAG_SINCE) {
            flags.add("-Xlog:aot*=off");
        }
        flags.add(
                toMake.contains(kind)
                        ? "-XX:DumpLoadedClassList=" + work.path().resolve(kind.word() + "-%p.classes")
                        : "-XX:SharedArchiveFile=" + copy.file(kind.archive()));
        return flags;
    }

    /** Makes the missing archives as their lists appear. It returns when none is left to try, or at the end. */
    public void makeUntil(CompletableFuture<?> end) throws IOException {
        Set<Kind> due = EnumSet.copyOf(toMake);
        long listedBytes = 0;
        while (!due.isEmpty() && !endsSoon(end)) {
            long before = listedBytes;
            listedBytes = work.files().stream()
                    .mapToLong(file -> file.toFile().length())
                    .sum();
            if (listedBytes == before) {
                makeListed(due, end);
            }
        }
    }

    private static boolean endsSoon(CompletableFuture<?> end) {
        end.copy().completeOnTimeout(null, SETTLE_MS, TimeUnit.MILLISECONDS).join();
        return end.isDone();
    }

    /** Tries once for each kind that has a list. Nodes may be started at any time, or never. */
    private void makeListed(Set<Kind> due, CompletableFuture<?> end) throws IOException {
        for (Kind kind : List.copyOf(due)) {
            Optional<Path> list = longestList(kind);
            if (list.isPresent() && !end.isDone()) {
                due.remove(kind);
                make(kind, list.get(), end);
            }
        }
    }

    /** Moves the list of a process that has exited into the copy. Returns false if there is none. */
    boolean keepList(Kind kind) throws IOException {
        Optional<Path> list = toMake.contains(kind) ? longestList(kind) : Optional.empty();
        if (list.isPresent()) {
            copy.add(list.get(), kind.list());
        }
        return list.isPresent();
    }

    /** Makes the archive from the list that the copy has kept. */
    void makeWithKeptList(Kind kind) throws IOException {
        if (toMake.contains(kind)) {
            make(kind, copy.file(kind.list()), new CompletableFuture<>());
        }
    }

    /** Among the nodes, the longest list is that of one which serves the bidding page. */
    private Optional<Path> longestList(Kind kind) throws IOException {
        return work.files().stream()
                .filter(file -> file.getFileName().toString().startsWith(kind.word() + "-"))
                .max(Comparator.comparingLong(file -> file.toFile().length()));
    }

    private void make(Kind kind, Path growing, CompletableFuture<?> end) throws IOException {
        String text = Files.readString(growing, StandardCharsets.ISO_8859_1);
        List<String> lines = text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                // Only the classes of a custom loader have a source, and only they need the numbers.
                .filter(line -> !line.contains(" source: "))
                .map(line -> line.replaceFirst(" id: \\d+$", ""))
                // Java would link picocli's classes for such a lambda, and then leave them out for their old format.
                .filter(line -> !(line.startsWith("@lambda-proxy") && line.contains("picocli/")))
                .distinct()
                .toList();
        Path list = Files.writeString(
                work.path().resolve("classes"), String.join("\n", lines) + "\n", StandardCharsets.ISO_8859_1);
        Path archive = work.path().resolve(kind.archive());
        Process started = startArchiver(list, archive);
        CompletableFuture.anyOf(started.onExit(), end).join();
        if (started.destroyForcibly().onExit().join().exitValue() == 0) {
            copy.add(archive, kind.archive());
        }
    }

    private synchronized Process startArchiver(Path list, Path archive) throws IOException {
        if (closed) {
            throw new IOException("the program is exiting");
        }
        List<String> flags = List.of(
                "-Xshare:dump",
                "-XX:-UsePerfData",
                "-XX:SharedClassListFile=" + list,
                "-XX:SharedArchiveFile=" + archive);
        archiver = JvmLauncher.of(copy.jar().toString())
                .process(flags, List.of())
                .directory(work.path().toFile())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD)
                .start();
        return archiver;
    }

    /** Ends the making of an archive, and deletes the unfinished files. */
    @Override
    public synchronized void close() {
        closed = true;
        if (archiver != null) {
            archiver.destroyForcibly().onExit().join();
        }
        if (work != null) {
            work.close();
        }
    }
}
