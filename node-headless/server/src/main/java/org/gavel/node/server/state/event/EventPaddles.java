package org.gavel.node.server.state.event;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Allots one paddle to each bidder with a client or a phone. The bidder keeps it in all sales of the event. */
public final class EventPaddles {
    /** Lower numbers are handed out in the room. */
    static final int FIRST = 501;
    /** A sale uses higher numbers for the bidders who join while the ring has no manager. */
    public static final int LAST = 9_000;

    /** This many numbers may have been given out in a part of the event that was lost. */
    private static final int GAP = 1_000;

    /** A gap takes at most a quarter of the numbers that are left, so that restores never use them up. */
    private static final int GAP_SHARE = 4;

    private static final int ROUND = 100;

    private final Map<Uid, Integer> paddles = new LinkedHashMap<>();
    private final NavigableMap<Integer, Uid> holders = new TreeMap<>();

    /** The numbers from {@link #FIRST} on that the ledger or a sale has used for the room. They are never allotted. */
    private final Set<Integer> reserved = new TreeSet<>();

    /** The last number of each gap, by the number that precedes the gap. */
    private final Map<Integer, Integer> gaps = new TreeMap<>();

    /** The latest generation of the ring for which a gap was left. */
    private long generation;

    /** Returns the highest number that a bidder has, or the one before the first. */
    private int lastAllotted() {
        return holders.isEmpty() ? FIRST - 1 : holders.lastKey();
    }

    /** Returns the number up to which nothing more is allotted. */
    public int lastUsed() {
        return gaps.getOrDefault(lastAllotted(), lastAllotted());
    }

    /** Allots no further number up to this one. */
    public void skipTo(int paddle) {
        if (paddle > lastUsed()) {
            gaps.put(lastAllotted(), paddle);
        }
    }

    /** Leaves a gap when a generation begins, because the computers that were given up may have allotted more. */
    public void onGeneration(long current) {
        if (current > generation) {
            leaveGap(current);
        }
    }

    /** Skips the numbers that guests may hold without this state knowing of them. */
    public void leaveGap(long newGeneration) {
        generation = newGeneration;
        int rounded = (lastUsed() + GAP + ROUND - 1) / ROUND * ROUND;
        skipTo(Math.min(rounded, lastUsed() + (LAST - lastUsed()) / GAP_SHARE));
    }

    public boolean containsAll(EventPaddles other) {
        return paddles.entrySet().containsAll(other.paddles.entrySet());
    }

    /** Returns the bidder's paddle, or nothing if none was allotted. */
    public OptionalInt of(Uid bidder) {
        Integer paddle = paddles.get(bidder);
        return paddle == null ? OptionalInt.empty() : OptionalInt.of(paddle);
    }

    /** Returns the ID that stands for a paddle of the room, or that of the bidder to whom the paddle was allotted. */
    public Optional<Uid> holder(int paddle) {
        return paddle < FIRST || reserved.contains(paddle)
                ? Optional.of(Bidder.inTheRoom("", paddle, "").id())
                : Optional.ofNullable(holders.get(paddle));
    }

    /** Keeps the paddles of these bidders for the room, except those that are already allotted. */
    public void reserve(Collection<Uid> bidders) {
        bidders.forEach(id -> reserve(Bidder.roomPaddle(id)));
    }

    private void reserve(int paddle) {
        if (paddle >= FIRST && !holders.containsKey(paddle)) {
            reserved.add(paddle);
        }
    }

    /** Gives the bidder the next free paddle unless the bidder has one, or returns why that is impossible. */
    public Optional<String> allot(Uid bidder) {
        if (paddles.containsKey(bidder)) {
            return Optional.empty();
        }
        int next = lastUsed() + 1;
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

    /** Writes the gaps, or returns null if none was ever left. */
    JsonObject gapsToJson() {
        return gaps.isEmpty() && generation == 0
                ? null
                : Json.object(
                        "generation",
                        generation,
                        "gaps",
                        Json.array(gaps.entrySet(), gap -> Json.object("after", gap.getKey(), "last", gap.getValue())));
    }

    /**
     * Every number below an allotted one is allotted, reserved or skipped, so allotting again gives the same paddles.
     */
    static EventPaddles fromSnapshot(JsonFields ring) throws MalformedException {
        EventPaddles restored = new EventPaddles();
        JsonFields skipped = ring.object("skippedPaddles", "the skipped paddles");
        restored.generation = skipped.numberOr("generation", 0L);
        for (JsonFields gap : skipped.objects("gaps", LAST)) {
            long after = gap.number("after");
            long last = gap.number("last");
            if (after < 0 || last <= after || last > LAST) {
                throw new MalformedException("the skipped paddles are out of range");
            }
            restored.gaps.put((int) after, (int) last);
        }
        restored.reserve(ring.uids("reservedPaddles", SaleWord.PADDLE_MAX));
        ring.uids("paddles", LAST).forEach(restored::allot);
        return restored;
    }
}
