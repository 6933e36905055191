package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.protocol.host.MemoryStore;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.disk.LogReport.Verdict;

/**
 * Gives each log of a store its verdict, and changes no file. Everything that opens or inspects a store uses it.
 *
 * <p>The store may be running. A writer advances a log, then {@code node.log}, and then the checkpoint, so this class
 * reads them in the opposite order.
 */
public final class StoreCheck {
    /** A busy node reuses a file about once a second, so a further attempt rarely meets another rewrite. */
    private static final int ATTEMPTS_MAX = 3;

    private final Path directory;
    private final Map<Long, LogReplay> replays = new HashMap<>();
    private final Map<Long, LogReport> reports = new HashMap<>();
    private Checkpoint.Relation relation = Checkpoint.Relation.ADMITS;
    /** The lengths that the logs must reach. They are unknown if {@code node.log} may have lost their withdrawal. */
    private LogLengths lengths = new LogLengths();

    private StoreCheck(Path directory) {
        this.directory = directory;
    }

    /**
     * Checks a directory, which need not exist, against the checkpoint beside it. After {@link Store#startOver}, it
     * checks the new content.
     *
     * @throws NewerFormatException if a newer version wrote a file
     */
    public static StoreCheck of(Path directory) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return of(directory, Checkpoint.marksBeside(directory));
            } catch (IOException e) {
                if (attempt == ATTEMPTS_MAX) {
                    throw e;
                }
            }
        }
    }

    static StoreCheck of(Path directory, List<Checkpoint.Mark> marks) throws IOException {
        StoreCheck check = new StoreCheck(directory);
        Map<Long, Path> files = StoreSwap.currentFiles(directory);
        check.readFacts(files.remove(FileStore.FACTS), marks, !files.isEmpty());
        check.lengths.groups().stream()
                .filter(group -> group != FileStore.FACTS)
                .forEach(group -> files.putIfAbsent(group, FileStore.fileOf(directory, group)));
        for (Path file : files.values()) {
            check.readLog(file, check.lengths.of(FileStore.groupOf(file)));
        }
        check.excuseRewrites();
        return check;
    }

    /** Checks one file, which may have been set aside, against the {@code node.log} beside it. */
    public static LogReport ofFile(Path file) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        long group = FileStore.groupOf(file);
        boolean inUse = FileStore.NAME.matcher(file.getFileName().toString()).matches();
        if (group == FileStore.FACTS && !inUse) {
            return LogReplay.of(file).report();
        }
        StoreCheck check = new StoreCheck(directory);
        Path facts = file.resolveSibling(FileStore.FACTS_FILE);
        check.readFacts(Files.exists(facts) ? facts : null, Checkpoint.marksBeside(directory), true);
        if (group != FileStore.FACTS) {
            check.readLog(file, check.lengths.of(group).filter(length -> inUse));
            check.excuseRewrites();
        }
        return check.report(group).orElseThrow(() -> new NoSuchFileException(file.toString()));
    }

    private void readFacts(Path file, List<Checkpoint.Mark> marks, boolean hasLogs) throws IOException {
        if (file == null) {
            if (hasLogs || marks.stream().anyMatch(mark -> mark.count() > 0)) {
                reportMissing(FileStore.fileOf(directory, FileStore.FACTS));
            }
            return;
        }
        LogReplay facts = LogReplay.of(file);
        LogReport report = facts.report();
        if (report.verdict().isIntact()) {
            relation = Checkpoint.relate(marks, facts.reader().store(), facts.checkpointCount());
            if (relation == Checkpoint.Relation.CONTRADICTS && marks.size() == 1 && StoreSwap.isPending(directory)) {
                relation = Checkpoint.Relation.ADMITS; // The checkpoint is still that of the former store.
            }
            if (relation == Checkpoint.Relation.AHEAD) {
                report = report.with(Verdict.CUT_SHORT);
            } else if (relation != Checkpoint.Relation.CONTRADICTS) {
                lengths = facts.lengths();
            }
        }
        replays.put(FileStore.FACTS, facts);
        reports.put(FileStore.FACTS, report);
    }

    private void readLog(Path file, Optional<LogLengths.Length> recorded) throws IOException {
        LogReplay log;
        try {
            log = LogReplay.of(file, recorded);
        } catch (NoSuchFileException e) {
            if (recorded.isPresent()) {
                reportMissing(file);
            }
            return;
        }
        LogReport report = log.report();
        boolean belongs = usableFacts()
                .filter(facts -> facts.reader().store() == log.reader().store())
                .isPresent();
        replays.put(report.group(), log);
        reports.put(
                report.group(),
                belongs || report.verdict() == Verdict.DAMAGED ? report : report.with(Verdict.LEFT_BEHIND));
    }

    private void reportMissing(Path file) {
        reports.put(FileStore.groupOf(file), new LogReport(file, Verdict.MISSING, 0, 0));
    }

    /**
     * Takes back false alarms. A running node may withdraw a length after this check has read {@code node.log}, and
     * rewrite or delete the log before this check reads it. A second reading of {@code node.log} shows the withdrawal.
     */
    private void excuseRewrites() throws IOException {
        List<LogReport> suspects = reports.values().stream()
                .filter(report -> report.group() != FileStore.FACTS)
                .filter(report -> report.verdict().isEarlierState() || report.verdict() == Verdict.MISSING)
                .toList();
        if (suspects.isEmpty()) {
            return;
        }
        LogLengths latest = LogReplay.of(reports.get(FileStore.FACTS).file()).lengths();
        for (LogReport suspect : suspects) {
            long group = suspect.group();
            if (!latest.of(group).equals(lengths.of(group))) {
                reports.remove(group);
                replay(group).ifPresent(log -> reports.put(group, log.reportWithoutLength()));
            }
        }
    }

    /**
     * Counts {@code node.log} as damaged, because its owner cannot make sense of the facts. That leaves all logs
     * behind.
     */
    public void rejectFacts() {
        reports.replaceAll((group, report) -> group == FileStore.FACTS
                ? report.with(Verdict.DAMAGED)
                : report.verdict().isIntact() ? report.with(Verdict.LEFT_BEHIND) : report);
        replays.remove(FileStore.FACTS);
    }

    /** Returns the report on each log, sorted by file name. */
    public List<LogReport> logs() {
        return reports.values().stream()
                .sorted(Comparator.comparing(report -> report.file().getFileName()))
                .toList();
    }

    /** Returns what the checkpoint says about {@code node.log}. It admits a file that is missing or damaged. */
    public Checkpoint.Relation checkpoint() {
        return relation;
    }

    /** Returns a store in memory that holds only the facts, or an empty one if they are lost. */
    public Store facts() {
        Store store = new MemoryStore(new MemoryStore.Disk(), Runnable::run);
        usableFacts().ifPresent(facts -> facts.facts().forEach((key, value) -> store.storeFact(key, value, () -> {})));
        return store;
    }

    Optional<LogReport> report(long group) {
        return Optional.ofNullable(reports.get(group));
    }

    Optional<LogReplay> replay(long group) {
        return Optional.ofNullable(replays.get(group));
    }

    /** Returns {@code node.log} unless it is missing or damaged. */
    Optional<LogReplay> usableFacts() {
        return replay(FileStore.FACTS).filter(facts -> facts.report().verdict().isIntact());
    }
}
