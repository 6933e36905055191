package org.gavel.desktop.model.log;

import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.monitor.EntrySummary;
import org.gavel.protocol.monitor.LogLine;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * What a status tells of a log. The replica also has the entries between these cells, but none of those is notable.
 *
 * @param cells by index
 */
public record ReportedLog(NavigableMap<Long, LogCell> cells, long commitIndex) {
    public static final ReportedLog NONE = new ReportedLog(Collections.emptyNavigableMap(), 0);
    private static final Pattern EPOCH = Pattern.compile("\\d{1,18}");

    public static ReportedLog of(NodeStatus.LogStatus log) {
        NavigableMap<Long, LogCell> cells = new TreeMap<>();
        Stream.ofNullable(log.earlier())
                .flatMap(List::stream)
                .forEach(line -> cells.put(line.index(), cell(line, log.commitIndex())));
        for (int i = 0; i < log.tail().size(); i++) {
            LogCells.parse(
                    log.tail().get(i),
                    log.entries() == null ? null : log.entries().get(i),
                    log.commitIndex(),
                    cells);
        }
        cells.values().removeIf(cell -> !EPOCH.matcher(cell.epoch()).matches());
        return new ReportedLog(cells, log.commitIndex());
    }

    public static LogCell cell(LogLine line, long commitIndex) {
        return new LogCell(
                line.index(),
                line.epoch() + "." + line.index(),
                line.index() <= commitIndex ? LogCell.State.COMMITTED : LogCell.State.HELD,
                line.summary());
    }

    public long first() {
        return cells.isEmpty() ? 1 : cells.firstKey();
    }

    public long last() {
        return cells.isEmpty() ? 0 : cells.lastKey();
    }

    /** Returns the epoch of the last cell up to this index, or 0. The entry itself has no lower epoch. */
    public long epochAt(long index) {
        return index < first() || cells.isEmpty()
                ? 0
                : Long.parseLong(cells.floorEntry(index).getValue().epoch());
    }

    /** Returns whether the cell is the first of its epoch. A status reports those of the last epochs. */
    public boolean beginsEpoch(LogCell cell) {
        long before = epochAt(cell.index() - 1);
        return cell.index() == 1 || before > 0 && before < Long.parseLong(cell.epoch());
    }

    /** Returns whether this log has another entry at the index of another replica's cell, or has ruled it out. */
    public boolean contradicts(LogCell other) {
        LogCell own = cells.get(other.index());
        return own != null && !own.epoch().equals(other.epoch()) || rulesOut(other);
    }

    /** Returns whether this log proves that another replica's entry can never be committed. */
    public boolean rulesOut(LogCell other) {
        return epochAt(Math.min(other.index(), commitIndex)) > Long.parseLong(other.epoch());
    }

    /** Returns the last committed bid. A maximum has no public amount. */
    public Optional<EntrySummary> lastBid() {
        return cells.descendingMap().values().stream()
                .filter(cell -> cell.state() == LogCell.State.COMMITTED && cell.summary() != null)
                .map(LogCell::summary)
                .filter(entry -> entry.kind().equals(EntryKind.BID.word()))
                .findFirst();
    }
}
