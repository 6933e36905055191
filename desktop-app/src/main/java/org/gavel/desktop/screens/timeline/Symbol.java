package org.gavel.desktop.screens.timeline;

import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.AuctionTraceKind;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;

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
        } else if (entry.isEnd()) {
            return CRASH;
        } else if (entry.isStart()) {
            return START;
        } else if (event.is(TraceKind.SERVING) && event.isFrom(TraceProtocol.REPLICATION)) {
            return event.group() == Links.RING_GROUP ? MANAGER : AUCTIONEER;
        }
        return switch (event.type()) {
            case SUSPECTED -> event.isShutdownNotice() ? DOT : SUSPICION;
            case TOKEN_SWALLOWED -> DISCARD;
            case NOMINATED -> NOMINATION;
            case CANDIDATE, PROMISED, FENCED, TAKE_OVER_FAILED, CORRUPTION -> DOT;
            default -> Way.of(event) == Way.NONE && !event.is(AuctionTraceKind.BID_LOST) ? ROUTINE : DOT;
        };
    }

    /** Returns whether the symbol is large enough to hold a sign. */
    boolean isLarge() {
        return this != DOT && this != CLIENT && this != ROUTINE;
    }
}
