package org.gavel.desktop.screens.sale;

import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.ReportedOutcome;

/** How far an auction or sale has come according to its events: its place in the order, its clock and its end. */
public final class AuctionProgress {
    private long endsAtMs = ReportedOutcome.ABSENT;
    private long timeMs;
    private long heardMs;
    private long lastSeq;
    private ReportedOutcome closing;
    private boolean current;

    /** @param nowMs the feed's clock */
    void absorb(AuctionEvent event, long nowMs) {
        timeMs = Math.max(timeMs, event.timeMs());
        heardMs = nowMs;
        current = event.kind() != EventKind.SNAPSHOT;
        if (event.kind() == EventKind.CLOSED) {
            closing = event.outcome();
        }
        advance(event.seq(), event.outcome());
    }

    /** Takes an event's outcome, or the answer to the user's bid, which may arrive before earlier events. */
    void advance(long seq, ReportedOutcome outcome) {
        if ((seq >= lastSeq || closing != null) && outcome.endsAtMs() != ReportedOutcome.ABSENT) {
            endsAtMs = outcome.endsAtMs();
        }
        lastSeq = Math.max(lastSeq, seq);
    }

    long endsAtMs() {
        return endsAtMs;
    }

    long lastSeq() {
        return lastSeq;
    }

    /** Returns false after a snapshot, which carries the time of the log's last entry, however long ago that was. */
    public boolean isCurrent() {
        return current;
    }

    public boolean isEmpty() {
        return lastSeq == 0 && closing == null;
    }

    public boolean isClosed() {
        return closing != null;
    }

    /** Returns the outcome that ended the auction, or null. */
    public ReportedOutcome closing() {
        return closing;
    }

    /** Returns the feed's clock at the newest event. */
    public long heardMs() {
        return heardMs;
    }

    /** Returns the time that was left at the newest event, or {@link ReportedOutcome#ABSENT} while no end is known. */
    public long leftMs() {
        return endsAtMs == ReportedOutcome.ABSENT || heardMs == 0
                ? ReportedOutcome.ABSENT
                : Math.max(0, endsAtMs - timeMs);
    }
}
