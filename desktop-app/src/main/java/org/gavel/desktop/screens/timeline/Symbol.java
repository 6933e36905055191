package org.gavel.desktop.screens.timeline;

import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.RecordingLines;
import org.gavel.protocol.monitor.TraceEvent;

/** The shape of a mark in the diagram. */
enum Symbol {
    DOT,
    CLIENT,
    SUSPICION,
    DISCARD,
    NOMINATION,
    AUCTIONEER,
    MANAGER,
    CRASH,
    START,
    /** An event that is drawn only on request. */
    ROUTINE;

    static Symbol of(TimelineEntry entry) {
        TraceEvent event = entry.event();
        if (entry.isClient()) {
            return CLIENT;
        } else if (Outages.isEnd(entry)) {
            return CRASH;
        } else if (Outages.isStart(entry)) {
            return START;
        } else if (event.kind().equals("serving") && event.protocol().equals("replication")) {
            return event.group() == Links.RING_GROUP ? MANAGER : AUCTIONEER;
        }
        return switch (event.kind()) {
            case "suspected" -> SUSPICION;
            case "token-swallowed" -> DISCARD;
            case "nominated" -> NOMINATION;
            case "candidate", "promised", "fenced", "take-over-failed", "corruption", RecordingLines.BID_LOST -> DOT;
            default -> Way.of(event) == Way.NONE ? ROUTINE : DOT;
        };
    }

    /** Returns whether the symbol is large enough to hold a sign. */
    boolean isLarge() {
        return this != DOT && this != CLIENT && this != ROUTINE;
    }
}
