package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.gavel.desktop.model.log.LogCell;
import org.gavel.desktop.model.log.ReportedLog;
import org.gavel.protocol.monitor.EntrySummary;

/** Lays the ends of several logs out in common columns: one for each notable entry, and one for each run of others. */
record LogColumns(List<Column> columns) {
    static final LogColumns NONE = new LogColumns(List.of());
    /** These widths are in font sizes of a cell. Large amounts get fewer columns. */
    private static final double ROW_EM = 22.4;

    private static final double CHAR_EM = 0.62;
    /** A cell's border, and the badge around its epoch. */
    private static final double PADDING_EM = 1.3;

    private static final double GAP_EM = 0.28;
    /** A rejected command has a cell only among this many last entries, so that it displaces no bid for long. */
    private static final int REJECTED_WITHIN = 2;

    record Column(long from, long to, boolean isFold, double widthEm) {}

    /**
     * Chooses as many of the last columns as fit into a row. The last bid and the entries that differ give way last.
     *
     * @param logs the copies, beginning with the most up-to-date one
     * @param text words an entry
     */
    static LogColumns of(List<ReportedLog> logs, long to, Function<LogCell, String> text) {
        ReportedLog reference = logs.get(0);
        NavigableSet<Long> kept = new TreeSet<>();
        NavigableMap<Long, Double> widths = new TreeMap<>();
        for (ReportedLog log : logs) {
            for (LogCell cell : log.cells().headMap(to, true).values()) {
                boolean isCompared = cell.index() >= reference.first();
                if (isCompared ? differs(cell, logs) : cell.state() == LogCell.State.HELD && isShown(cell, to)) {
                    kept.add(cell.index());
                } else if (isCompared && (isShown(cell, to) || log.beginsEpoch(cell))) {
                    widths.put(cell.index(), 0.0);
                }
            }
        }
        Optional<Long> firstDifference = kept.stream().findFirst();
        Optional<Long> lastBid = reference.cells().descendingMap().values().stream()
                .filter(cell -> cell.summary() != null && cell.summary().isNotable())
                .map(LogCell::index)
                .findFirst();
        lastBid.ifPresent(kept::add);
        kept.forEach(index -> widths.put(index, 0.0));
        widths.replaceAll((index, any) -> widthEm(index, logs, text));

        List<Long> dispensable = Stream.concat(
                        widths.keySet().stream().filter(index -> !kept.contains(index)),
                        kept.descendingSet().stream()
                                .filter(index -> !lastBid.equals(Optional.of(index))
                                        && !firstDifference.equals(Optional.of(index))))
                .toList();
        LogColumns fitting = lay(widths, reference.first(), to);
        for (int i = 0; i < dispensable.size() && fitting.widthEm() > ROW_EM; i++) {
            widths.remove(dispensable.get(i));
            fitting = lay(widths, reference.first(), to);
        }
        return fitting;
    }

    /** Returns whether another of these logs contradicts the cell. */
    static boolean differs(LogCell cell, List<ReportedLog> logs) {
        return logs.stream().anyMatch(other -> other.contradicts(cell));
    }

    /** An old recording does not say what its entries are, so none of them is folded. */
    private static boolean isShown(LogCell cell, long last) {
        return cell.summary() == null
                || cell.summary().isNotable()
                || cell.state() == LogCell.State.LOST
                || cell.summary().equals(EntrySummary.REJECTED) && cell.index() > last - REJECTED_WITHIN;
    }

    private static double widthEm(long index, List<ReportedLog> logs, Function<LogCell, String> text) {
        int chars = Long.toString(index).length() - 1;
        for (ReportedLog log : logs) {
            LogCell cell = log.cells().get(index);
            if (cell != null) {
                chars = Math.max(
                        chars,
                        cell.epoch().length() + Math.max(2, text.apply(cell).length()));
            }
        }
        return chars * CHAR_EM + PADDING_EM;
    }

    private static LogColumns lay(NavigableMap<Long, Double> widths, long first, long to) {
        List<Column> columns = new ArrayList<>();
        long next = widths.isEmpty() ? first : widths.firstKey();
        for (long index : widths.keySet()) {
            fold(next, index - 1, columns);
            columns.add(new Column(index, index, false, widths.get(index)));
            next = index + 1;
        }
        fold(next, to, columns);
        return new LogColumns(columns);
    }

    private static void fold(long from, long to, List<Column> into) {
        long count = to - from + 1;
        if (count > 0) {
            into.add(new Column(from, to, true, ("+" + count).length() * CHAR_EM + GAP_EM));
        }
    }

    /** Explains the first count that stands for folded entries, or returns an empty string. */
    String explainFolds() {
        return columns.stream()
                .filter(Column::isFold)
                .map(column -> column.to() - column.from() + 1)
                .map(count -> "+" + count + " is " + count + (count == 1 ? " entry" : " entries") + " not shown")
                .findFirst()
                .orElse("");
    }

    private double widthEm() {
        return columns.stream().mapToDouble(column -> column.widthEm() + GAP_EM).sum() - GAP_EM;
    }

    /**
     * Returns a cell of this log for each column. An entry that the replica has but does not report is only counted.
     */
    List<EntryCell> cells(ReportedLog log, boolean isHeard, Function<LogCell, EntryCell> single) {
        return columns.stream()
                .map(column -> {
                    long to = Math.min(column.to(), log.last());
                    if (column.from() > to) {
                        return EntryCell.absent(column.from());
                    }
                    return !column.isFold() && log.cells().containsKey(to)
                            ? single.apply(log.cells().get(to))
                            : EntryCell.folded(column.from(), to, to <= log.commitIndex(), isHeard);
                })
                .toList();
    }
}
