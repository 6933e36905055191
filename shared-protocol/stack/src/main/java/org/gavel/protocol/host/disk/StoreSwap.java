package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Replaces the whole content of a store in one atomic step.
 *
 * <p>The running store writes the new files, which have a new store ID, into the folder {@code next.new}, and commits
 * them by renaming that folder to {@code next}. The next opening moves them into place. It moves {@code node.log} last,
 * so the swap is pending for as long as {@code next/node.log} exists, and the ID in that file tells the new logs from
 * the old ones.
 */
final class StoreSwap {
    static final String STAGING = "next.new";
    static final String COMMITTED = "next";

    private StoreSwap() {}

    /** Writes the records of each group, and of {@link FileStore#FACTS}, as a new store, and commits it. */
    static void commit(Path directory, Map<Long, List<JournalChange>> content, Fsync disk) throws IOException {
        deleteUncommitted(directory);
        Path staging = Files.createDirectory(directory.resolve(STAGING));
        long store = FileStore.randomNumber();
        Map<Long, Journal> written = new HashMap<>();
        for (long group : content.keySet()) {
            if (group != FileStore.FACTS) {
                written.put(group, write(FileStore.fileOf(staging, group), store, content.get(group), disk));
            }
        }
        List<JournalChange> facts = new ArrayList<>(content.get(FileStore.FACTS));
        facts.addAll(new LogLengths().update(written));
        write(FileStore.fileOf(staging, FileStore.FACTS), store, facts, disk);
        FileNames.rename(staging, directory.resolve(COMMITTED), disk);
        FileNames.forceDirectory(directory, disk);
        FileNames.force(committedFacts(directory), disk);
    }

    private static Journal write(Path file, long store, List<JournalChange> changes, Fsync disk) throws IOException {
        try (Journal journal = Journal.create(file, store, disk)) {
            journal.append(changes);
            return journal;
        }
    }

    static boolean isPending(Path directory) {
        return Files.exists(committedFacts(directory));
    }

    private static Path committedFacts(Path directory) {
        return FileStore.fileOf(directory.resolve(COMMITTED), FileStore.FACTS);
    }

    /** Returns each group's file, as the next opening will find it after it has finished a pending swap. */
    static Map<Long, Path> currentFiles(Path directory) throws IOException {
        List<Path> all = new ArrayList<>(Files.isDirectory(directory) ? FileStore.files(directory) : List.of());
        if (isPending(directory)) {
            all.removeAll(supersededLogs(directory));
            all.addAll(FileStore.files(directory.resolve(COMMITTED)));
        }
        Map<Long, Path> files = new HashMap<>();
        all.forEach(file -> files.put(FileStore.groupOf(file), file));
        return files;
    }

    /** Returns the logs of groups that a pending swap has yet to set aside. */
    static List<Path> supersededLogs(Path directory) throws IOException {
        List<Path> superseded = new ArrayList<>();
        if (isPending(directory)) {
            long store = storeOf(committedFacts(directory));
            for (Path file : FileStore.files(directory)) {
                boolean hasSuccessor = Files.exists(directory.resolve(COMMITTED).resolve(file.getFileName()));
                if (FileStore.groupOf(file) != FileStore.FACTS && (hasSuccessor || storeOf(file) != store)) {
                    superseded.add(file);
                }
            }
        }
        return superseded;
    }

    private static long storeOf(Path file) throws IOException {
        try (JournalReader reader = JournalReader.open(file)) {
            return reader.store();
        }
    }

    /**
     * Finishes a pending swap, and deletes an uncommitted one. It can be repeated after a crash at any step.
     *
     * @param checkpoint is null if the store has none
     */
    static void finish(Path directory, Checkpoint checkpoint, Fsync disk) throws IOException {
        Path committed = directory.resolve(COMMITTED);
        if (isPending(directory)) {
            FileNames.forceDirectory(directory, disk); // A killed process may have left the commit in the page cache.
            if (checkpoint != null) {
                checkpoint.reset();
            }
            for (Path old : supersededLogs(directory)) {
                LeftoverFiles.keep(old, directory, disk);
            }
            // The name of node.log sorts last.
            for (Path file : FileStore.files(committed)) {
                Path target = directory.resolve(file.getFileName());
                FileNames.rename(file, target, disk);
                FileNames.force(target, disk);
                FileNames.forceDirectory(committed, disk);
            }
        }
        if (Files.isDirectory(committed)) {
            for (Path orphan : FileStore.files(committed)) {
                LeftoverFiles.keep(orphan, directory, disk); // Its node.log was deleted before the swap could finish.
            }
            deleteFolder(committed);
        }
        deleteUncommitted(directory);
    }

    static void deleteUncommitted(Path directory) throws IOException {
        deleteFolder(directory.resolve(STAGING));
    }

    private static void deleteFolder(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.toList()) {
                    FileNames.delete(file);
                }
            }
            FileNames.delete(folder);
        }
    }
}
