package org.gavel.desktop.screens.timeline;

import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.monitor.RecordingLines;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceProtocol;

/** The filter above the diagram. */
enum Topic {
    ALL,
    ELECTIONS,
    BIDS;

    /** Crashes and starts belong to every topic, because the lifelines depend on them. */
    boolean includes(TimelineEntry entry) {
        if (this == ALL || entry.isEnd() || entry.isStart()) {
            return true;
        }
        TraceEvent event = entry.event();
        if (this == BIDS) {
            return Way.of(event) == Way.BID
                    || event.isFrom(AuctionTraceSource.AUCTION)
                    || RecordingLines.isOfLostBid(event);
        }
        return event.isFrom(TraceProtocol.ELECTION)
                || event.isFrom(TraceProtocol.HEARTBEAT)
                || event.isOfLeadership()
                || Way.of(event) == Way.PROMISE;
    }
}
