package org.gavel.protocol.monitor;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceJson;
import org.gavel.protocol.wire.Compression;
import org.gavel.protocol.wire.MalformedException;

/**
 * Encodes trace events for the wire. Each batch can be read by itself, so a lost one does not affect the next. An
 * event's two times are sent as differences from the previous event's, which compress far better.
 */
final class EventBatches {
    /** Text that most batches contain. It is part of the wire format. */
    private static final String DICTIONARY =
            """
            "protocol":"election","kind":"token-sent","parties":["; is winning at "highBid":{"name":"","priceCents":\
            ","protocol":"multicast","kind":"delivered-sent","group":"sentence":"delivers entry to "peerName":"\
            submit-received","group":"sentence":"appends command  from  as entry append-sent","group":\
            "sentence":"sends entry held-received","group":commit-sent","group":"sentence":"tells \
            ,"subject":"0000000000000000","sentence":"committed entry  (bid of .00 accepted)",\
            "peer":"0000000000000000","message":0,"facts":{"log":,"bid":{"amountCents":00,"accepted":true}},\
            append-received","group":","sentence":"receives entry held-sent","group":","sentence":"acknowledges entry \
            ","sentence":"learns that entry  is committed","peer":"","message":175921860,"facts":{"log":,"epoch":1,\
            "index":,"entry":{"index":},"logicalTime":[{"atMs":1},{"atMs":0,"node":"","protocol":"replication",\
            "kind":"committed","group":""";

    /** A reader assumes these values where the fields are missing. A quotation mark inside a text is escaped. */
    private static final List<String> DEFAULTS =
            List.of(",\"clockErrorMs\":0", ",\"recordedAgoMs\":0", ",\"peerName\":\"\"");

    private EventBatches() {}

    static byte[] encode(List<TraceEvent> events) {
        List<TraceEvent> differences = new ArrayList<>();
        TraceEvent previous = null;
        for (TraceEvent event : events) {
            differences.add(shifted(event, previous, -1));
            previous = event;
        }
        String json = TraceJson.write(differences);
        for (String field : DEFAULTS) {
            json = json.replace(field, "");
        }
        return Compression.compress(json, DICTIONARY);
    }

    static List<TraceEvent> decode(byte[] bytes) throws MalformedException {
        List<TraceEvent> events = new ArrayList<>();
        for (TraceEvent difference : TraceJson.readEvents(Compression.expand(bytes, DICTIONARY))) {
            events.add(shifted(difference, events.isEmpty() ? null : events.get(events.size() - 1), 1));
        }
        return events;
    }

    private static TraceEvent shifted(TraceEvent event, TraceEvent previous, int sign) {
        return previous == null
                ? event
                : event.at(event.atMs() + sign * previous.atMs())
                        .atLogicalTime(event.logicalTime() + sign * previous.logicalTime());
    }
}
