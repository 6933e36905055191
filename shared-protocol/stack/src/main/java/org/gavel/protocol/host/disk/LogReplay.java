package org.gavel.protocol.host.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.gavel.protocol.host.MemoryStore;
import org.gavel.protocol.host.Store;

/** The readable beginning of one file, replayed into memory. It knows nothing about the files beside it. */
final class LogReplay {
    private final Path file;
    private final JournalReader reader;
    private final Optional<LogLengths.Length> recorded;
    private final MemoryStore memory = new MemoryStore(new MemoryStore.Disk(), Runnable::run);
    private final Map<String, String> facts = new LinkedHashMap<>();
    private final LogLengths lengths = new LogLengths();
    private long checkpointCount;
    private long changes;
    private boolean reachedRecorded;

    private LogReplay(Path file, JournalReader reader, Optional<LogLengths.Length> recorded) {
        this.file = file;
        this.reader = reader;
        this.recorded = recorded;
    }

    static LogReplay of(Path file) throws IOException {
        return of(file, Optional.empty());
    }

    /** Reads a file that must reach the recorded length. The file is closed afterwards, so it can be renamed. */
    static LogReplay of(Path file, Optional<LogLengths.Length> recorded) throws IOException {
        try (JournalReader reader = JournalReader.open(file)) {
            LogReplay replay = new LogReplay(file, reader, recorded);
            reader.replay(replay::apply);
            return replay;
        }
    }

    private void apply(JournalChange change) {
        if (change.kind() == JournalChange.Kind.FACT) {
            applyFact(change.text(0), change.factValue());
        } else {
            change.applyTo(memory, FileStore.FACTS);
        }
        changes++;
        reachedRecorded |= recorded.isPresent() && recorded.get().isReachedBy(reader);
    }

    private void applyFact(String key, String value) {
        if (key.equals(FileStore.CHECKPOINT)) {
            checkpointCount = Checkpoint.parseCount(value);
        } else if (!lengths.load(key, value)) {
            facts.compute(key, (same, old) -> value);
        }
    }

    /** Returns the verdict that follows from the file and its recorded length alone. */
    LogReport report() {
        LogReport report = reportWithoutLength();
        if (!report.verdict().isIntact() || recorded.isEmpty() || reachedRecorded) {
            return report;
        }
        boolean shorter = reader.offset() < recorded.get().bytes();
        return report.with(shorter ? LogReport.Verdict.CUT_SHORT : LogReport.Verdict.OUTDATED);
    }

    LogReport reportWithoutLength() {
        LogReport.Verdict verdict =
                switch (reader.end()) {
                    case WHOLE -> LogReport.Verdict.WHOLE;
                    case TORN -> LogReport.Verdict.TORN;
                    case DAMAGED -> LogReport.Verdict.DAMAGED;
                };
        return new LogReport(file, verdict, changes, reader.offset());
    }

    /** Returns the closed reader, which knows the file's header and its end. */
    JournalReader reader() {
        return reader;
    }

    /** Returns the state of the file's group, or nothing if no record of it is readable. */
    Optional<Store.Recovered> log() {
        return memory.recover(FileStore.FACTS);
    }

    /** Returns the facts, without those that only the store itself uses. */
    Map<String, String> facts() {
        return facts;
    }

    LogLengths lengths() {
        return lengths;
    }

    long checkpointCount() {
        return checkpointCount;
    }
}
