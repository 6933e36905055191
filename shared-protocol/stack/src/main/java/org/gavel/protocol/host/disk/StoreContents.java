package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.gavel.protocol.host.MemoryStore;
import org.gavel.protocol.host.Store;

/** What can be read in a store's directory. It changes no file, and keeps the readable beginning of a damaged one. */
public final class StoreContents {
    private final MemoryStore.Disk disk = new MemoryStore.Disk();
    private final MemoryStore memory = new MemoryStore(disk, Runnable::run);
    private final Set<Long> replaced = new TreeSet<>();
    private final StoreCheck check;

    private StoreContents(StoreCheck check) {
        this.check = check;
    }

    /**
     * Reads a directory, which need not exist. Where a log is missing, the last one that was set aside as damaged is
     * read instead.
     *
     * @throws NewerFormatException if a newer version wrote the files
     */
    public static StoreContents read(Path directory) throws IOException {
        StoreCheck check = StoreCheck.of(directory);
        StoreContents contents = new StoreContents(check);
        for (LogReport log : check.logs()) {
            check.replay(log.group()).ifPresent(replay -> contents.add(log.group(), replay));
        }
        Map<Long, Path> substitutes = new HashMap<>();
        if (Files.isDirectory(directory)) {
            LeftoverFiles.damaged(directory).forEach(file -> substitutes.put(FileStore.groupOf(file), file));
        }
        for (Map.Entry<Long, Path> substitute : substitutes.entrySet()) {
            if (check.replay(substitute.getKey()).isEmpty()) {
                contents.add(substitute.getKey(), LogReplay.of(substitute.getValue()));
            }
        }
        if (contents.isWhole(FileStore.FACTS)) {
            LeftoverFiles.replaced(directory).forEach(file -> contents.replaced.add(FileStore.groupOf(file)));
        }
        return contents;
    }

    /**
     * Reads the readable beginning of every group's log that was set aside in a directory, which need not exist. It
     * skips logs of which nothing is readable. The node may be running.
     *
     * @throws NewerFormatException if a newer version wrote one of the files
     */
    public static List<Store.KeptLog> readSetAside(Path logsDirectory) throws IOException {
        if (!Files.isDirectory(logsDirectory)) {
            return List.of();
        }
        List<Path> files = new ArrayList<>(LeftoverFiles.setAside(logsDirectory));
        files.addAll(StoreSwap.supersededLogs(logsDirectory));
        List<Store.KeptLog> logs = new ArrayList<>();
        for (Path file : files) {
            long group = FileStore.groupOf(file);
            try {
                if (group != FileStore.FACTS) {
                    LogReplay.of(file).log().ifPresent(log -> logs.add(new Store.KeptLog(group, log)));
                }
            } catch (NoSuchFileException e) {
                continue; // The running node has deleted the file since it was listed.
            }
        }
        return logs;
    }

    /** Returns true if neither a snapshot nor an entry can be read in a log's file. */
    public static boolean isEmpty(Path log) throws IOException {
        return LogReplay.of(log).log().map(Store.Recovered::isEmpty).orElse(true);
    }

    private void add(long group, LogReplay replay) {
        if (group == FileStore.FACTS) {
            replay.facts().forEach((key, value) -> memory.storeFact(key, value, () -> {}));
        } else {
            replay.log().ifPresent(log -> disk.put(group, log));
        }
    }

    /** Returns a copy in memory of all that was read. */
    public Store store() {
        return memory;
    }

    /** Returns the groups of which anything was read. */
    public Set<Long> groups() {
        return disk.groups();
    }

    /**
     * Returns true if the file of a group, or of {@link FileStore#FACTS}, is in place and shows no damage. A log whose
     * {@code node.log} is missing or damaged is judged by itself.
     */
    public boolean isWhole(long group) {
        boolean hasFacts = check.usableFacts().isPresent();
        if (group == FileStore.FACTS) {
            return hasFacts;
        }
        return check.report(group)
                .map(LogReport::verdict)
                .filter(verdict -> verdict.isIntact() || !hasFacts && verdict == LogReport.Verdict.LEFT_BEHIND)
                .isPresent();
    }

    /** Returns true if the node has set a log of this group aside that was not damaged. */
    public boolean wasReplaced(long group) {
        return replaced.contains(group);
    }
}
