package org.gavel.desktop.screens.timeline;

import java.util.Set;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceProtocol;

/** The exchange that a message belongs to. */
enum Way {
    /** An LCR token. */
    TOKEN,
    /** The announcement that follows the winning token around the ring. */
    ANNOUNCEMENT,
    /** Promises, and the fetch of the most up-to-date log. */
    PROMISE,
    /** A command on its way from a client into the replicas' logs, and the answer. */
    BID,
    /** Anything else. */
    NONE;

    private static final Set<String> REPLIES = Set.of("promise", "refusal", "fetched", "held", "delivered");

    static Way of(TraceEvent event) {
        return switch (message(event)) {
            case "prepare", "promise", "refusal", "fetch", "fetched" -> PROMISE;
            case "submit", "append", "held", "commit", "committed", "delivered" -> BID;
            case "elected" -> ANNOUNCEMENT;
            default -> event.message() != 0 && event.isFrom(TraceProtocol.ELECTION) ? TOKEN : NONE;
        };
    }

    static boolean isReply(TraceEvent event) {
        return REPLIES.contains(message(event));
    }

    /** Returns the name of the message, such as "append" for the kind "append-sent". */
    static String message(TraceEvent event) {
        int dash = event.kind().indexOf('-');
        return dash < 0 ? event.kind() : event.kind().substring(0, dash);
    }
}
