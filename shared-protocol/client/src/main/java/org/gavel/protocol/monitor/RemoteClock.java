package org.gavel.protocol.monitor;

import java.util.List;
import org.gavel.protocol.trace.TraceEvent;

/**
 * Knows how far a node's wall clock is behind the local one, which may be hours. A node dates its answer between the
 * subscription and the answer's arrival, which bounds the offset on both sides (Cristian 1989). Nothing arrives before
 * it is sent, so every other report is an upper bound.
 */
final class RemoteClock {
    /** The clocks may drift apart by this much between two answers, and both round to whole milliseconds. */
    private static final long DRIFT_MS = 1;

    private boolean isKnown;
    private long lowestMs;
    private long highestMs;

    /** The estimate stays at 0, or wherever it is, until a bound excludes it. */
    private long behindMs;

    /** Whether the node seems to read the very same clock. */
    private boolean isShared;

    private long jumpedMs;

    /** Takes in the sum of the node's jumps. One forwards may have been a sleep, which leaves the offset as it is. */
    void onJumps(long totalMs) {
        long jumpMs = totalMs - jumpedMs;
        jumpedMs = totalMs;
        if (!isShared) {
            lowestMs -= jumpMs;
            highestMs -= Math.min(0, jumpMs);
            behindMs -= isKnown ? Math.min(0, jumpMs) : 0;
        }
    }

    /**
     * Takes in a status.
     *
     * @param askedAtMs the time of the subscription that it answers, or 0
     * @param sameAddress whether the node has this machine's address, as a container with its own clock may too
     */
    void onStatus(long askedAtMs, long sentAtMs, long nowMs, boolean sameAddress) {
        if (askedAtMs == 0) {
            onDated(sentAtMs, nowMs);
            return;
        }
        long newHighestMs = nowMs - sentAtMs;
        long newLowestMs = Math.min(askedAtMs - sentAtMs, newHighestMs);
        boolean agrees = isKnown && newLowestMs <= highestMs && lowestMs <= newHighestMs;
        lowestMs = agrees ? Math.max(lowestMs - DRIFT_MS, newLowestMs) : newLowestMs;
        highestMs = agrees ? Math.min(highestMs + DRIFT_MS, newHighestMs) : newHighestMs;
        isKnown = true;
        isShared = sameAddress && newLowestMs <= 0 && newHighestMs >= 0;
        boolean isExcluded = behindMs < lowestMs || behindMs > highestMs;
        behindMs = isShared ? 0 : isExcluded ? highestMs : behindMs;
    }

    private void onDated(long sentAtMs, long nowMs) {
        long boundMs = nowMs - sentAtMs;
        if (boundMs < lowestMs) {
            lowestMs = boundMs - (highestMs - lowestMs);
        }
        highestMs = Math.min(highestMs, boundMs);
        behindMs = Math.min(behindMs, highestMs);
        isShared &= behindMs == 0;
    }

    boolean isKnown() {
        return isKnown;
    }

    /** Returns events that have just arrived, dated by the local clock. */
    List<TraceEvent> toLocalTime(List<TraceEvent> events, long nowMs) {
        events.forEach(event -> onDated(event.atMs(), nowMs));
        long errorMs = DRIFT_MS + Math.max(behindMs - lowestMs, highestMs - behindMs);
        return events.stream()
                .map(event -> event.at(event.atMs() + behindMs, isShared ? 0 : event.clockErrorMs() + errorMs))
                .toList();
    }
}
