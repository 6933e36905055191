package org.gavel.protocol.monitor;

import java.util.List;
import org.gavel.protocol.wire.Compression;
import org.gavel.protocol.wire.MalformedException;

/** Encodes trace events for the wire. Each batch can be read by itself, so a lost one does not affect the next. */
final class EventBatches {
    /** Text that most batches contain. It is part of the wire format. */
    private static final String DICTIONARY =
            """
            "protocol":"election","kind":"token-sent","facts":{"log":1,"epoch":1,"index":0,"parties":["\
            committed entry (bid of accepted); is winning at "bid":{"amountCents":100,"accepted":true},\
            "highBid":{"name":"","priceCents":100}}},"kind":"append-received","kind":"held-sent",\
            [{"atMs":1,"node":"","protocol":"replication","kind":"committed","group":1,\
            "subject":"0000000000000000","sentence":"","peer":"0000000000000000","message":0,"peerName":"",\
            "logicalTime":1,"clockErrorMs":0},"entry":{"index":""";

    private EventBatches() {}

    static byte[] encode(List<TraceEvent> events) {
        return Compression.compress(MonitorJson.write(events), DICTIONARY);
    }

    static List<TraceEvent> decode(byte[] bytes) throws MalformedException {
        return MonitorJson.readEvents(Compression.expand(bytes, DICTIONARY));
    }
}
