package org.gavel.node.server.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import org.gavel.protocol.monitor.EntrySummary;
import org.gavel.protocol.monitor.LogLine;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.LogEntry;

/** Describes the logs of one kind of group to monitors: briefly in each status, and page by page on request. */
final class LogDescriber {
    /** A status reaches back to this many notable entries, which fill a row in the app. */
    private static final int NOTABLE = 5;
    /** A status has the first entries of this many epochs before its tail. */
    private static final int EPOCHS = 4;
    /** One status reads no more entries than this, so that it cannot hold up the node. */
    private static final int READ_MAX = 1_024;

    /** The outline of a log up to the committed entry with this checksum. */
    private record Outline(long checksum, List<LogLine> lines) {}

    private final BiFunction<ReplicatedGroup, LogEntry, EntrySummary> summaries;
    private final ConfigurationChanges changes;
    private final Map<ReplicatedGroup, Outline> outlines = new WeakHashMap<>();

    LogDescriber(BiFunction<ReplicatedGroup, LogEntry, EntrySummary> summaries, ConfigurationChanges changes) {
        this.changes = changes;
        this.summaries = summaries;
    }

    NodeStatus.LogStatus status(ReplicatedGroup log) {
        GroupStatus status = log.status();
        List<String> tail = status.lastEntries().stream()
                .map(entry ->
                        entry.epoch() + "." + entry.index() + (entry.committed() ? "+" : entry.held() ? "-" : "?"))
                .toList();
        List<EntrySummary> entries = status.lastEntries().stream()
                .map(entry -> summaries.apply(log, log.entry(entry.index())))
                .toList();
        long wanted = NOTABLE - entries.stream().filter(EntrySummary::isNotable).count();
        LogEntry beforeTail = log.entry(status.lastIndex() - tail.size());
        return new NodeStatus.LogStatus(
                status.role(),
                status.epoch(),
                status.lastIndex(),
                status.committedIndex(),
                tail,
                status.paused(),
                entries,
                wanted <= 0 || beforeTail == null ? null : shorten(outline(log, beforeTail), wanted));
    }

    LogPage page(ReplicatedGroup log, long fromIndex) {
        return new LogPage(
                log.committedIndex(),
                LongStream.range(fromIndex, fromIndex + LogPage.ENTRIES)
                        .mapToObj(log::entry)
                        .filter(Objects::nonNull)
                        .map(entry -> new LogLine(
                                entry.index(),
                                entry.epoch(),
                                summaries.apply(log, entry),
                                entry.kind() == LogEntry.Kind.CONFIG ? changes.of(log, entry) : null))
                        .toList());
    }

    private LogLine line(ReplicatedGroup log, LogEntry entry) {
        return new LogLine(entry.index(), entry.epoch(), summaries.apply(log, entry), null);
    }

    /** Reads backwards only as far as the previous outline, so that an idle log costs nothing. */
    private List<LogLine> outline(ReplicatedGroup log, LogEntry last) {
        Outline known = outlines.get(log);
        List<LogLine> lines = new ArrayList<>();
        int notable = 0;
        for (LogEntry entry = last;
                entry != null && notable < NOTABLE && lines.size() < READ_MAX;
                entry = log.entry(entry.index() - 1)) {
            if (known != null && known.checksum() == entry.checksum()) {
                lines.addAll(0, known.lines());
                break;
            }
            lines.add(0, line(log, entry));
            notable += lines.get(0).summary().isNotable() ? 1 : 0;
        }
        List<LogLine> outline = shorten(lines, NOTABLE);
        if (last.index() <= log.committedIndex()) {
            outlines.put(log, new Outline(last.checksum(), outline));
        }
        return outline;
    }

    /** Keeps the last notable lines, or also the first line if they are too few, and where the last epochs begin. */
    private static List<LogLine> shorten(List<LogLine> lines, long wanted) {
        int from = lines.size();
        long found = 0;
        while (from > 0 && found < wanted) {
            from--;
            found += lines.get(from).summary().isNotable() ? 1 : 0;
        }
        List<LogLine> kept = new ArrayList<>();
        int epochs = 0;
        for (int i = lines.size() - 1; i >= from; i--) {
            LogLine line = lines.get(i);
            boolean beginsEpoch = i > from && line.epoch() != lines.get(i - 1).epoch();
            epochs += beginsEpoch ? 1 : 0;
            if (i == from || line.summary().isNotable() || beginsEpoch && epochs <= EPOCHS) {
                kept.add(0, line);
            }
        }
        return kept;
    }
}
