package org.gavel.node.server.state;

import com.google.gson.JsonArray;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.wire.Json;

/** Allots one paddle to each bidder with a client or a phone. The bidder keeps it in all sales of the event. */
public final class EventPaddles {
    /** Lower numbers are handed out in the room. */
    static final int FIRST = 501;
    /** A sale uses higher numbers for the bidders who join while the ring has no manager. */
    static final int LAST = 9_000;

    private final Map<Uid, Integer> paddles = new LinkedHashMap<>();

    /** Returns the bidder's paddle, or nothing if none was allotted. */
    public OptionalInt of(Uid bidder) {
        Integer paddle = paddles.get(bidder);
        return paddle == null ? OptionalInt.empty() : OptionalInt.of(paddle);
    }

    /** Returns the ID that stands for a paddle of the room, or that of the bidder to whom the paddle was allotted. */
    Optional<Uid> holder(int paddle) {
        return paddle < FIRST
                ? Optional.of(Bidder.inTheRoom("", paddle, "").id())
                : paddles.keySet().stream().skip(paddle - FIRST).findFirst();
    }

    /** Gives the bidder the next paddle unless the bidder has one, or returns the reason why that is impossible. */
    Optional<String> allot(Uid bidder) {
        if (!paddles.containsKey(bidder) && FIRST + paddles.size() > LAST) {
            return Optional.of("all paddles of the event are allotted");
        }
        paddles.putIfAbsent(bidder, FIRST + paddles.size());
        return Optional.empty();
    }

    /** Writes the bidders in the order of their paddles. */
    JsonArray toJson() {
        return Json.array(paddles.keySet(), Uid::toString);
    }

    static EventPaddles of(List<Uid> bidders) {
        EventPaddles restored = new EventPaddles();
        bidders.forEach(restored::allot);
        return restored;
    }
}
