package org.gavel.desktop.model.log;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.monitor.EntrySummary;
import org.gavel.protocol.monitor.NodeStatus.LogStatus;
import org.gavel.protocol.monitor.RecordingLines;
import org.gavel.protocol.replication.GroupStatus;

/** The copies of one log, side by side: the same columns for every member, so that a hole or a lag is seen. */
public final class LogCells {
    static final int COLUMNS = 8;

    private final long first;
    private final long last;

    /**
     * @param logs every member's copy; columns are the last 8 up to the highest index that any has who leads or follows in the newest epoch: what a former
     *             active wrote behind that never counted
     */
    public LogCells(List<LogStatus> logs) {
        List<LogStatus> settled = logs.stream().filter(log -> log.role() != GroupStatus.Role.CANDIDATE).toList();
        List<LogStatus> counted = settled.isEmpty() ? logs : settled;
        long epoch = counted.stream().mapToLong(LogStatus::epoch).max().orElse(0);
        last = counted.stream().filter(log -> log.epoch() == epoch).mapToLong(LogStatus::lastIndex).max().orElse(0);
        first = Math.max(1, last - COLUMNS + 1);
    }

    /** @param old this copy's last word is older than those of others: what it does not name, it may hold by now */
    public List<LogCell> of(LogStatus log, boolean old) {
        Map<Long, LogCell> held = new HashMap<>();
        for (int i = 0; log.tail() != null && i < log.tail().size(); i++) {
            parse(log.tail().get(i), log.entries() == null ? null : log.entries().get(i), log.commitIndex(), held);
        }
        List<LogCell> cells = new ArrayList<>();
        for (long index = first; index <= last; index++) {
            LogCell missing = index <= log.lastIndex() && !held.isEmpty() && index < held.keySet().stream().min(Long::compare).orElse(index)
                ? new LogCell(index, "", LogCell.State.COMMITTED, null)
                : new LogCell(index, "", old && index > log.lastIndex() ? LogCell.State.UNTOLD : LogCell.State.MISSING, null);
            cells.add(held.getOrDefault(index, missing));
        }
        return cells;
    }

    /** An entry reads 'epoch.index+' (committed), '-' (held only), '?' (on its way to the store), '!' (a bid that is lost, in recordings of a broken rule). */
    static void parse(String entry, EntrySummary summary, long commitIndex, Map<Long, LogCell> into) {
        int dot = entry.indexOf('.');
        if (dot < 1 || entry.length() < dot + 3) {
            return;
        }
        String label = entry.substring(0, entry.length() - 1);
        String digits = label.substring(dot + 1);
        if (!digits.chars().allMatch(Character::isDigit) || digits.length() > 18) {
            return;
        }
        long index = Long.parseLong(digits);
        boolean committed = entry.endsWith("+") || index <= commitIndex;
        if (!entry.endsWith("?")) {
            boolean lost = entry.charAt(entry.length() - 1) == RecordingLines.LOST_MARK;
            into.put(index, new LogCell(index, label, lost ? LogCell.State.LOST : committed ? LogCell.State.COMMITTED : LogCell.State.HELD, summary));
        }
    }
}
