package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Records a store's progress outside its directory, so that logs restored from a backup are detected.
 *
 * <p>The store first fsyncs an increasing count to {@code node.log}, and then renames the empty file
 * {@code checkpoint-STORE-COUNT}. After a crash or a power cut the name can only lag behind the log, so a name that is
 * ahead of the log proves that the log was rolled back. The count is in the name and not in the content, because a
 * backup that is copied over the whole data folder overwrites every file's content but leaves the newer name in place.
 */
public final class Checkpoint {
    private static final String COUNT = "[0-9]{1,18}";
    private static final Pattern NAME = Pattern.compile("checkpoint-([0-9a-f]{1,16})-(" + COUNT + ")");
    /** A listing can miss a file that a running store is renaming, but hardly this many times in a row. */
    private static final int LISTINGS_MAX = 3;

    /** What the checkpoint says about a {@code node.log}. */
    public enum Relation {
        /** The file is the recorded one and has lost nothing, or nothing is recorded. */
        ADMITS,
        /** The only checkpoint is of this store and has a higher count, so the file has lost its end. */
        AHEAD,
        /** The file is of another store, or a backup was copied over the folder. */
        CONTRADICTS
    }

    /** One checkpoint file. A count of 0 makes no claim about any store. */
    record Mark(Path file, long store, long count) {}

    private final Path folder;
    private final List<Path> companions;
    private final Fsync disk;
    /** The newest mark is first. There are several only after a backup was copied over the folder. */
    private final List<Mark> marks;

    private Checkpoint(Path folder, List<Path> companions, Fsync disk, List<Mark> marks) {
        this.folder = folder;
        this.companions = companions;
        this.disk = disk;
        this.marks = marks;
    }

    /**
     * Finds the checkpoint file in a folder, or creates it.
     *
     * @param companions other files that must exist for as long as the store is open
     */
    public static Checkpoint open(Path folder, List<Path> companions, Fsync disk) throws IOException {
        List<Mark> marks = marksIn(folder);
        if (marks.isEmpty()) {
            Mark first = mark(folder, 0, 0);
            FileNames.force(Files.createFile(first.file), disk);
            marks.add(first);
        }
        return new Checkpoint(folder, List.copyOf(companions), disk, marks);
    }

    /** Returns the newest checkpoint file in a folder, which need not exist. It changes no file. */
    public static Optional<Path> find(Path folder) throws IOException {
        return marksIn(folder).stream().findFirst().map(Mark::file);
    }

    static List<Mark> marksBeside(Path directory) throws IOException {
        Path folder = directory.toAbsolutePath().normalize().getParent();
        return folder == null || !Files.isReadable(folder) ? List.of() : marksIn(folder);
    }

    static Relation relate(List<Mark> marks, long store, long count) {
        if (marks.stream().allMatch(mark -> mark.count == 0 || mark.store == store && mark.count <= count)) {
            return Relation.ADMITS;
        }
        return marks.size() == 1 && marks.get(0).store == store ? Relation.AHEAD : Relation.CONTRADICTS;
    }

    /** Parses a stored count, and throws an {@link IllegalArgumentException} if no checkpoint could have it. */
    static long parseCount(String text) {
        if (text == null || !text.matches(COUNT)) {
            throw new IllegalArgumentException("a checkpoint's count must be a number");
        }
        return Long.parseLong(text);
    }

    private static List<Mark> marksIn(Path folder) throws IOException {
        List<Mark> marks = new ArrayList<>();
        for (int listing = 0; listing < LISTINGS_MAX && marks.isEmpty() && Files.isDirectory(folder); listing++) {
            marks.addAll(list(folder));
        }
        marks.sort(Comparator.comparingLong(Mark::count).reversed());
        return marks;
    }

    private static List<Mark> list(Path folder) throws IOException {
        List<Mark> marks = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Matcher name = NAME.matcher(file.getFileName().toString());
                if (name.matches()) {
                    marks.add(new Mark(file, Long.parseUnsignedLong(name.group(1), 16), Long.parseLong(name.group(2))));
                }
            }
        }
        return marks;
    }

    private static Mark mark(Path folder, long store, long count) {
        return new Mark(folder.resolve("checkpoint-" + Long.toHexString(store) + "-" + count), store, count);
    }

    /** Returns the checkpoint file. It is only ever renamed, so it keeps its inode. */
    public Path file() {
        return marks.get(0).file;
    }

    /** Durably forgets the store's progress, so that the next store is accepted in any state. */
    public void reset() throws IOException {
        advance(0, 0);
        FileNames.force(file(), disk);
    }

    List<Mark> marks() {
        return List.copyOf(marks);
    }

    /** Records a count that is already durable in the store. The rename is not fsynced, as a lagging name is safe. */
    void advance(long store, long count) throws IOException {
        while (marks.size() > 1) {
            FileNames.delete(marks.remove(1).file);
        }
        Mark next = mark(folder, store, count);
        if (!next.file.equals(file())) {
            FileNames.rename(file(), next.file, disk);
            marks.set(0, next);
        }
    }

    /** Throws if the checkpoint file or one of its companions is gone. */
    void verify() throws StoreReplacedException {
        requirePresent(file());
        for (Path companion : companions) {
            requirePresent(companion);
        }
    }

    private static void requirePresent(Path file) throws StoreReplacedException {
        if (Files.notExists(file)) {
            throw new StoreReplacedException(file.getFileName() + " is missing");
        }
    }
}
