package org.gavel.desktop.screens.timeline;

import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TracedDelivery;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/**
 * Clients tell nobody what they do, but an active says what it takes from them and delivers to them: their ends of those messages are told here on its word. It
 * numbers a request only if the client had the answers to all its earlier ones, so that these ends stand in the client's own order.
 */
final class ClientEnds {
    private ClientEnds() { }

    /** The event, and before or behind it the client's end of the same message. */
    static List<TraceEvent> with(TraceEvent event) {
        if (event.is(TraceKind.DELIVERY_ACKNOWLEDGED) && event.entry() != null && !event.peerName().isEmpty()) {
            return List.of(delivery(event), event);
        }
        // Older recordings have no acknowledgements, so their deliveries are taken to arrive at once.
        if (event.message() == 0 || event.peerName().isEmpty() || TracedDelivery.of(event).attempt() > 0) {
            return List.of(event);
        }
        TraceEvent end = end(event);
        return event.isSending() ? List.of(event, end) : List.of(end, event);
    }

    /** The client has delivered the entry by the time of its acknowledgement, so an entry that it held back comes after the gap. */
    private static TraceEvent delivery(TraceEvent acknowledged) {
        long index = acknowledged.entry().index();
        return TraceEvent.ofMessage(acknowledged.atMs(), acknowledged.peer(), acknowledged.protocol(), "delivered-received", acknowledged.group(), Uid.NOBODY,
            "delivers entry " + index + " from " + acknowledged.node().shortForm(), acknowledged.node(), TracedDelivery.of(acknowledged).messageNumber(index), "")
            .about(index).atLogicalTime(acknowledged.logicalTime()).at(acknowledged.atMs(), acknowledged.clockErrorMs());
    }

    private static TraceEvent end(TraceEvent event) {
        boolean hears = event.isSending();
        String kind = hears ? event.kind().replace("-sent", "-received") : event.kind().replace("-received", "-sent");
        return TraceEvent.ofMessage(event.atMs(), event.peer(), event.protocol(), kind, event.group(), Uid.NOBODY,
            hears ? "receives the answer" + (event.entry() == null ? "" : " for entry " + event.entry().index()) + " from " + event.node().shortForm() : "sends its command to " + event.node().shortForm(), event.node(), event.message(), "")
            .atLogicalTime(event.logicalTime()).at(event.atMs(), event.clockErrorMs());
    }
}
