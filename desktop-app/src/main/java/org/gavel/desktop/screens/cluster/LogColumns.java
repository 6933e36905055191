package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.gavel.desktop.model.LogCell;
import org.gavel.desktop.model.ReportedLog;
import org.gavel.protocol.monitor.EntrySummary;

/** Lays the ends of several logs out in common columns: one for each notable entry, and one for each run of others. */
record LogColumns(List<Column> columns) {
    static final LogColumns NONE = new LogColumns(List.of());
    /** These widths are in font sizes of a cell. Large amounts get fewer columns. */
    private static final double ROW_EM = 22.4;

    private static final double CHAR_EM = 0.62;
    private static final double PADDING_EM = 0.9;
    private static final double GAP_EM = 0.36;
    /** The letters of a count or a heading are narrower than digits. */
    private static final double WORD_CHAR_EM = 0.6;
    /** A rejected command has a cell only among this many last entries, so that it displaces no bid for long. */
    private static final int REJECTED_WITHIN = 2;

    /** @param heading names the epochs that begin with this column, or is empty */
    record Column(long from, long to, boolean isFold, String heading, double widthEm) {}

    /**
     * Chooses as many of the last columns as fit into a row.
     *
     * @param logs the copies; the first one decides where the epochs begin
     * @param text words a notable entry
     */
    static LogColumns of(List<ReportedLog> logs, long from, long to, Function<LogCell, String> text) {
        ReportedLog reference = logs.get(0);
        NavigableMap<Long, Integer> chars = new TreeMap<>();
        logs.stream()
                .flatMap(log -> log.cells().values().stream())
                .filter(cell -> cell.index() >= from && cell.index() <= to && isShown(cell, to))
                .forEach(cell ->
                        chars.merge(cell.index(), Math.max(2, text.apply(cell).length()), Math::max));
        List<Column> all = new ArrayList<>();
        long next = from;
        for (long index : chars.keySet()) {
            fold(next, index - 1, reference, all);
            all.add(new Column(index, index, false, "", chars.get(index) * CHAR_EM + PADDING_EM));
            next = index + 1;
        }
        fold(next, to, reference, all);
        List<Column> fitting = headed(all, reference);
        while (all.size() > 1
                && (width(fitting) > ROW_EM || all.get(0).isFold() && all.get(0).from() > 1 && !chars.isEmpty())) {
            // The last notable entry stays, even if the counts after it must merge for that.
            if (!chars.isEmpty() && all.get(0).from() == chars.lastKey()) {
                return new LogColumns(headed(List.of(all.get(0), fold(chars.lastKey() + 1, to)), reference));
            }
            all.remove(0);
            fitting = headed(all, reference);
        }
        return new LogColumns(fitting);
    }

    /** An old recording does not say what its entries are, so none of them is folded. */
    private static boolean isShown(LogCell cell, long last) {
        return cell.summary() == null
                || cell.summary().isNotable()
                || cell.state() == LogCell.State.LOST
                || cell.summary().equals(EntrySummary.REJECTED) && cell.index() > last - REJECTED_WITHIN;
    }

    /** Adds a run of entries, divided where its first new epoch begins. */
    private static void fold(long from, long to, ReportedLog reference, List<Column> into) {
        if (from > to) {
            return;
        }
        long epoch = reference.epochAt(Math.max(reference.first(), from - 1));
        long cut = reference.cells().subMap(from, true, to, true).keySet().stream()
                .filter(index -> reference.epochAt(index) != epoch)
                .findFirst()
                .orElse(from);
        if (cut > from && epoch > 0) {
            into.add(fold(from, cut - 1));
            into.add(fold(cut, to));
        } else {
            into.add(fold(from, to));
        }
    }

    private static Column fold(long from, long to) {
        return new Column(
                from,
                to,
                true,
                "",
                EntryCell.folded(from, to, true, true).text().length() * WORD_CHAR_EM + GAP_EM);
    }

    /** Gives the first column of each epoch its heading, and widens it if the heading would reach into the next. */
    private static List<Column> headed(List<Column> columns, ReportedLog reference) {
        List<Column> headed = new ArrayList<>(columns);
        int end = columns.size();
        for (int i = end - 1; i >= 0; i--) {
            Column column = columns.get(i);
            if (i == 0 || beginsEpoch(column, columns.get(i - 1), reference)) {
                long first = Math.max(1, reference.epochAt(column.from()));
                long last = reference.epochAt(columns.get(end - 1).to());
                String heading = last <= first ? "Epoch " + first : "Epochs " + first + "–" + last;
                double lackEm = Math.max(0, heading.length() * WORD_CHAR_EM - width(columns.subList(i, end)));
                headed.set(
                        i, new Column(column.from(), column.to(), column.isFold(), heading, column.widthEm() + lackEm));
                end = i;
            }
        }
        return headed;
    }

    /** An epoch begins with a no-op entry, so the epoch of an entry after a count has begun within that count. */
    private static boolean beginsEpoch(Column column, Column before, ReportedLog reference) {
        return reference.epochAt(column.to()) != reference.epochAt(before.to())
                && (column.isFold() || !before.isFold());
    }

    private static double width(List<Column> columns) {
        return columns.stream()
                        .mapToDouble(
                                column -> column.widthEm() + (column.heading().isEmpty() ? GAP_EM : 2 * GAP_EM))
                        .sum()
                - 2 * GAP_EM;
    }

    long first() {
        return columns.isEmpty() ? 1 : columns.get(0).from();
    }

    /** Returns a cell of this log for each column. */
    List<EntryCell> cells(ReportedLog log, boolean isHeard, Function<LogCell, EntryCell> single) {
        return columns.stream()
                .map(column -> {
                    long to = Math.min(column.to(), log.last());
                    long from = Math.max(column.from(), log.first());
                    if (from > to) {
                        return EntryCell.absent(column.from());
                    } else if (column.isFold()) {
                        return EntryCell.folded(from, to, to <= log.commitIndex(), isHeard);
                    }
                    LogCell cell = log.cells().get(to);
                    // Another replica has a notable entry at this index. The word for this one might not fit the
                    // column.
                    return cell != null && isShown(cell, to)
                            ? single.apply(cell)
                            : EntryCell.folded(to, to, to <= log.commitIndex(), isHeard)
                                    .withText("+1");
                })
                .toList();
    }
}
