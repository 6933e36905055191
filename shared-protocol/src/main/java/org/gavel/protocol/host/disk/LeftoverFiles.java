package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

    /** Renames a damaged log, and returns its new path. */
    public static Path setAsideDamaged(Path file, Fsync disk) throws IOException {
        Path aside = file.resolveSibling(file.getFileName() + ".damaged-"
                + Files.getLastModifiedTime(file).toMillis());
        FileNames.rename(file, aside, disk);
        return aside;
    }

    /** Renames a log that is being replaced, and then deletes the older ones that it contains. */
    static void setAsideReplaced(Path file, SetAsideLog log, long committedIndex, Fsync disk) throws IOException {
        Path aside = file.resolveSibling(
                file.getFileName() + ".replaced-" + Long.toHexString(log.lineage()) + "-" + log.lastIndex());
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
        delete(directory, setAside(directory), disk);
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
            return all.filter(file -> Stream.of(names)
                            .anyMatch(name ->
                                    name.matcher(file.getFileName().toString()).matches()))
                    .sorted()
                    .toList();
        }
    }
}
