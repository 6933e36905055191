package org.gavel.desktop.screens.charts;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.protocol.monitor.TracedCommit;
import org.gavel.protocol.trace.TraceEvent;

/**
 * The times at which bids were accepted. The auctioneers' traces reach back to before the app opened, but they are only
 * a sample. The board adds the other bids as they arrive. Bids in quick succession share one time.
 */
final class BidTimes {
    /** The number of times kept, which is more than a chart has pixels. The oldest are dropped. */
    static final int TIMES_MAX = 5_000;
    /** The trace of a bid and its arrival on the board are at most this far apart. */
    private static final long SAME_BID_MS = 200;

    private final NavigableSet<Long> timesMs = new TreeSet<>();
    private Map<String, Long> counts = Map.of();

    void addAll(List<TraceEvent> events) {
        for (TraceEvent event : events) {
            if (TracedCommit.of(event).bid() != null
                    && TracedCommit.of(event).bid().accepted()) {
                add(event.atMs());
            }
        }
    }

    /** Adds the present time if a running auction has more bids than at the last call. */
    void watch(List<BoardLine> board, long nowMs) {
        Map<String, Long> present = new HashMap<>();
        for (BoardLine line : board) {
            // A count that rises when an auction appears or resumes includes bids of unknown age.
            long count = line.paused() ? -1 : line.bidCount();
            long before = counts.getOrDefault(line.auctionId(), -1L);
            if (before >= 0 && count > before) {
                add(nowMs);
            }
            present.put(line.auctionId(), count < 0 ? -1 : Math.max(before, count));
        }
        counts = present;
    }

    private void add(long atMs) {
        if (timesMs.subSet(atMs - SAME_BID_MS, atMs + SAME_BID_MS).isEmpty()) {
            timesMs.add(atMs);
        }
        if (timesMs.size() > TIMES_MAX) {
            timesMs.pollFirst();
        }
    }

    /** Returns the times in this period, oldest first. */
    List<Long> between(long fromMs, long toMs) {
        return List.copyOf(timesMs.subSet(fromMs, true, toMs, true));
    }

    void clear() {
        timesMs.clear();
        counts = Map.of();
    }
}
