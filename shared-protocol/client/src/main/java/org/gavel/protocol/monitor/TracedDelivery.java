package org.gavel.protocol.monitor;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.Json;

/**
 * What an auctioneer's trace says about one transmission of a committed entry to a client. An acknowledgement names the
 * last transmission that may have arrived.
 *
 * @param attempt 1 for the first transmission; 0 in recordings from before version 0.11, which have no acknowledgements
 * @param lost whether an injected fault has dropped it at the auctioneer, which knows of no other loss
 */
public record TracedDelivery(int attempt, boolean lost) {
    private static final Gson GSON = new Gson();
    private static final TracedDelivery UNKNOWN = new TracedDelivery(0, false);

    /** A message number has the index, the attempt, and a code that no other message of a group has. */
    private static final int CODE = 10;

    private static final int CODE_BITS = 4;
    private static final int ATTEMPT_BITS = 8;

    /** Reads the details of an event. One that has none, or is unreadable, has the attempt 0. */
    public static TracedDelivery of(TraceEvent event) {
        try {
            return event.entry() == null || event.entry().details() == null
                    ? UNKNOWN
                    : GSON.fromJson(event.entry().details(), TracedDelivery.class);
        } catch (JsonParseException | NumberFormatException e) {
            return UNKNOWN;
        }
    }

    public TraceEvent.Entry at(long index) {
        return new TraceEvent.Entry(index, Json.object("attempt", attempt, "lost", lost ? true : null));
    }

    /** Returns the number that joins this transmission of an entry to its receipt. */
    public long messageNumber(long index) {
        return (index << ATTEMPT_BITS | attempt % (1 << ATTEMPT_BITS)) << CODE_BITS | CODE;
    }
}
