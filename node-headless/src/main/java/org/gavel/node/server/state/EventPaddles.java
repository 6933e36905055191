package org.gavel.node.server.state;

import com.google.gson.JsonArray;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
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
    private final NavigableMap<Integer, Uid> holders = new TreeMap<>();

    /** The numbers from {@link #FIRST} on that the guest list has taken for the room. They are never allotted. */
    private final Set<Integer> reserved = new TreeSet<>();

    /** Returns the bidder's paddle, or nothing if none was allotted. */
    public OptionalInt of(Uid bidder) {
        Integer paddle = paddles.get(bidder);
        return paddle == null ? OptionalInt.empty() : OptionalInt.of(paddle);
    }

    /** Returns the ID that stands for a paddle of the room, or that of the bidder to whom the paddle was allotted. */
    Optional<Uid> holder(int paddle) {
        return paddle < FIRST || reserved.contains(paddle)
                ? Optional.of(Bidder.inTheRoom("", paddle, "").id())
                : Optional.ofNullable(holders.get(paddle));
    }

    /** Keeps the paddles of these named bidders for the room, except those that are already allotted. */
    void reserve(Collection<Uid> named) {
        named.stream()
                .map(Bidder::roomPaddle)
                .filter(paddle -> paddle >= FIRST && !holders.containsKey(paddle))
                .forEach(reserved::add);
    }

    /** Gives the bidder the next free paddle unless the bidder has one, or returns why that is impossible. */
    Optional<String> allot(Uid bidder) {
        if (paddles.containsKey(bidder)) {
            return Optional.empty();
        }
        int next = holders.isEmpty() ? FIRST : holders.lastKey() + 1;
        while (reserved.contains(next)) {
            next++;
        }
        if (next > LAST) {
            return Optional.of("all paddles of the event are allotted");
        }
        paddles.put(bidder, next);
        holders.put(next, bidder);
        return Optional.empty();
    }

    /** Writes the bidders in the order of their paddles. */
    JsonArray toJson() {
        return Json.array(paddles.keySet(), Uid::toString);
    }

    /** Writes the IDs of the reserved paddles, or returns null if there are none. */
    JsonArray reservedToJson() {
        return reserved.isEmpty()
                ? null
                : Json.array(reserved, paddle -> holder(paddle).orElseThrow().toString());
    }

    /** Every number below an allotted one is allotted or reserved, so allotting again gives the same paddles. */
    static EventPaddles of(List<Uid> bidders, List<Uid> reserved) {
        EventPaddles restored = new EventPaddles();
        restored.reserve(reserved);
        bidders.forEach(restored::allot);
        return restored;
    }
}
