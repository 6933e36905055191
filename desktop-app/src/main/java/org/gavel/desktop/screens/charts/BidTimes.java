package org.gavel.desktop.screens.charts;

import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.gavel.desktop.model.Sentences;
import org.gavel.protocol.monitor.TraceEvent;

/**
 * The times at which bids were accepted, as the auctioneers traced them. They include bids from before the app opened,
 * which the nodes remember. Under load the nodes trace only a sample, so these times do not replace the rate.
 */
final class BidTimes {
    /** The number of times kept, which is more than a chart has pixels. The oldest are dropped. */
    static final int TIMES_MAX = 5_000;

    /** The match is anchored, because a bidder's name follows in the same sentence. */
    private static final Pattern ACCEPTED = Pattern.compile("committed entry \\d+ \\(bid of \\S+ accepted\\)");

    private final NavigableSet<Long> timesMs = new TreeSet<>();

    void addAll(List<TraceEvent> events) {
        for (TraceEvent event : events) {
            if (Sentences.isCommit(event) && ACCEPTED.matcher(event.sentence()).lookingAt()) {
                timesMs.add(event.atMs());
                if (timesMs.size() > TIMES_MAX) {
                    timesMs.pollFirst();
                }
            }
        }
    }

    /** Returns the times in this period, oldest first. */
    List<Long> between(long fromMs, long toMs) {
        return List.copyOf(timesMs.subSet(fromMs, true, toMs, true));
    }

    void clear() {
        timesMs.clear();
    }
}
