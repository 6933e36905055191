package org.gavel.node.verification.linearizability;

import java.io.IOException;
import org.gavel.node.files.SavedJson;
import org.gavel.protocol.wire.MalformedException;

/** Reads the events of one file in order, with one event of lookahead. */
final class HistoryFeed {
    private final HistorySource source;
    private final ClientIds parties;
    private final HistoryClock clock = new HistoryClock();
    private int linesRead;
    private String ahead;
    private int aheadLine;
    private HistoryEvent next;
    private int line;
    private double latestTime = Double.NEGATIVE_INFINITY;
    private boolean unfinished;

    HistoryFeed(HistorySource source, ClientIds parties) throws IOException, HistoryFormatException {
        this.source = source;
        this.parties = parties;
        readAhead();
        advance();
    }

    /** Returns the next event, or null at the end of the file. */
    HistoryEvent peek() {
        return next;
    }

    /** Returns the line number of the event that {@link #peek} returns. */
    int line() {
        return line;
    }

    String name() {
        return source.name();
    }

    HistoryClock clock() {
        return clock;
    }

    /** Returns the time of the next event, or of the previous one if the next has no timestamp. */
    double time() {
        return latestTime;
    }

    /** Returns whether the last line was skipped because its writer was interrupted partway through it. */
    boolean isUnfinished() {
        return unfinished;
    }

    void advance() throws IOException, HistoryFormatException {
        String text = ahead;
        line = aheadLine;
        next = null;
        if (text == null) {
            return;
        }
        readAhead();
        try {
            next = HistoryEvent.parse(text, parties, clock);
            latestTime = next.time() == null ? latestTime : Math.max(latestTime, next.time());
        } catch (MalformedException e) {
            if (ahead != null || !isTorn(text)) {
                throw new HistoryFormatException(source.name(), line, e.getMessage(), e);
            }
            unfinished = true;
        }
    }

    private void readAhead() throws IOException {
        do {
            ahead = source.lines().readLine();
            linesRead++;
        } while (ahead != null && SavedJson.isBlankOrComment(ahead));
        aheadLine = linesRead;
    }

    private static boolean isTorn(String text) {
        try {
            SavedJson.parseLine(text);
            return false;
        } catch (MalformedException e) {
            return text.strip().startsWith("{");
        }
    }
}
