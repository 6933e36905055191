package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gavel.protocol.host.SetAsideLog;

/** Names and deletes the files in a store's directory that the store no longer reads. */
public final class LeftoverFiles {
    private static final String LOG = FileStore.NAME.pattern();
    private static final Pattern REPLACED = Pattern.compile(LOG + "\\.replaced-([0-9a-f]{1,16})-([0-9]{1,18})");
    private static final Pattern DAMAGED = Pattern.compile(LOG + "\\.damaged-[0-9]+");
    private static final Pattern INTERRUPTED_REWRITE = Pattern.compile(LOG + "\\.new");
    private static final Pattern SPARE = Pattern.compile(LOG + Pattern.quote(SpareFile.SUFFIX));

    private LeftoverFiles() {}

    /** Returns the logs that were set aside because they were replaced or damaged, sorted by name. */
    public static List<Path> setAside(Path directory) throws IOException {
        return find(directory, REPLACED, DAMAGED);
    }

    static List<Path> damaged(Path directory) throws IOException {
        return find(directory, DAMAGED);
    }

    static List<Path> replaced(Path directory) throws IOException {
        return find(directory, REPLACED);
    }

    /** Returns whether a store gives this name to a file or a folder in its directory. */
    public static boolean hasStoreName(Path file) {
        String name = file.getFileName().toString();
        return name.equals(StoreSwap.STAGING)
                || name.equals(StoreSwap.COMMITTED)
                || matches(file, FileStore.NAME, REPLACED, DAMAGED, INTERRUPTED_REWRITE, SPARE);
    }

    /** Renames a damaged log, and returns its new path. The name holds the file's time, or the next free one. */
    public static Path setAsideDamaged(Path file, Fsync disk) throws IOException {
        long timeMs = Math.max(0, Files.getLastModifiedTime(file).toMillis());
        Path aside = firstFree(LongStream.iterate(timeMs, ms -> ms + 1)
                .mapToObj(ms -> file.resolveSibling(file.getFileName() + ".damaged-" + ms)));
        FileNames.rename(file, aside, disk);
        FileNames.force(aside, disk);
        return aside;
    }

    /** Sets every log of a store aside, including the new content of a store that has started over. */
    public static void setAsideAll(Path directory, Fsync disk) throws IOException {
        StoreSwap.finish(directory, null, disk);
        for (Path file : FileStore.files(directory)) {
            setAsideDamaged(file, disk);
        }
    }

    /**
     * Moves a log from anywhere among those that a store has set aside. It gets a lineage of its own, so that it
     * replaces no other log, and none replaces it.
     */
    public static void keep(Path log, Path directory, Fsync disk) throws IOException {
        String prefix = FileStore.fileOf(directory, FileStore.groupOf(log)).getFileName() + ".replaced-";
        Path kept = firstFree(LongStream.generate(FileStore::randomNumber)
                .mapToObj(lineage -> directory.resolve(prefix + Long.toHexString(lineage) + "-0")));
        try {
            FileNames.rename(log, kept, disk);
        } catch (AtomicMoveNotSupportedException e) {
            // The directory is on another file system, so the copy must be durable before the original is deleted.
            Files.copy(log, kept, StandardCopyOption.COPY_ATTRIBUTES);
            try (FileChannel channel = FileNames.open(kept)) {
                disk.force(kept, channel, true);
            }
        }
        FileNames.force(kept, disk);
        FileNames.delete(log);
    }

    /** Adds a copy of a log that stays in use to those that are set aside. */
    static void keepCopy(Path log, Fsync disk) throws IOException {
        Path copy =
                Files.copy(log, log.resolveSibling(log.getFileName() + ".new"), StandardCopyOption.REPLACE_EXISTING);
        try (FileChannel channel = FileNames.open(copy)) {
            disk.force(copy, channel, true);
        }
        keep(copy, log.getParent(), disk);
    }

    /** Keeps every log of a former store, and deletes that store's folder unless it holds other people's files. */
    public static void keepAll(Path former, Path directory, Fsync disk) throws IOException {
        for (Path log : find(former, FileStore.NAME, REPLACED, DAMAGED)) {
            keep(log, directory, disk);
        }
        deleteTemporary(former, disk);
        try {
            FileNames.delete(former);
        } catch (DirectoryNotEmptyException e) {
            return; // What remains was not written by a store.
        }
    }

    private static Path firstFree(Stream<Path> names) {
        return names.filter(name -> !Files.exists(name, LinkOption.NOFOLLOW_LINKS))
                .findFirst()
                .orElseThrow();
    }

    /** Renames a log that is being replaced, and then deletes the older ones that it contains. */
    static void setAsideReplaced(Path file, SetAsideLog log, long committedIndex, Fsync disk) throws IOException {
        Path aside = file.resolveSibling(
                file.getFileName() + ".replaced-" + Long.toHexString(log.lineage()) + "-" + log.lastIndex());
        if (Files.exists(aside) && !parse(aside).isContainedIn(log, committedIndex)) {
            keep(aside, file.getParent(), disk);
        }
        FileNames.rename(file, aside, disk);
        FileNames.force(aside, disk);
        for (Path older : find(file.getParent(), REPLACED)) {
            if (!older.equals(aside) && parse(older).isContainedIn(log, committedIndex)) {
                FileNames.delete(older);
            }
        }
    }

    private static SetAsideLog parse(Path replaced) {
        Matcher name = REPLACED.matcher(replaced.getFileName().toString());
        if (!name.matches()) {
            throw new IllegalArgumentException(replaced + " is not a replaced log");
        }
        return new SetAsideLog(
                FileStore.groupOf(replaced), Long.parseUnsignedLong(name.group(2), 16), Long.parseLong(name.group(3)));
    }

    static void deleteSetAside(Path directory, Fsync disk) throws IOException {
        StoreSwap.deleteUncommitted(directory);
        delete(directory, setAside(directory), disk);
    }

    /** Fails if a spare file cannot be deleted, because it may hold the names that are being erased. */
    static void deleteSpares(Path directory, Fsync disk) throws IOException {
        delete(
                directory,
                find(directory, SPARE).stream().filter(Files::isRegularFile).toList(),
                disk);
    }

    /** Deletes the spare files and the unfinished rewrites that an earlier process has left. */
    static void deleteTemporary(Path directory, Fsync disk) throws IOException {
        for (Path spare : find(directory, SPARE)) {
            SpareFile.tryDelete(spare);
        }
        delete(directory, find(directory, INTERRUPTED_REWRITE), disk);
    }

    private static void delete(Path directory, List<Path> files, Fsync disk) throws IOException {
        for (Path file : files) {
            FileNames.delete(file);
        }
        FileNames.forceDirectory(directory, disk);
    }

    private static List<Path> find(Path directory, Pattern... names) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(file -> matches(file, names)).sorted().toList();
        }
    }

    private static boolean matches(Path file, Pattern... names) {
        return Stream.of(names)
                .anyMatch(name -> name.matcher(file.getFileName().toString()).matches());
    }
}
