package org.gavel.node.verification.simulation.check;

import com.google.gson.JsonObject;
import java.util.HashMap;
import java.util.Map;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.identity.Uid;

/** Remembers where each guest's idempotency key first appears in one auction's log. It never forgets a key. */
final class RelayedKeys {
    /** Is the entry that first held a key. */
    record First(long index, String kind, String lot, long cents, int count, Outcome outcome) {
        boolean isFor(RelayedBid bid) {
            return kind.equals(bid.kind().type())
                    && lot.equalsIgnoreCase(bid.lot())
                    && cents == bid.cents()
                    && count == bid.count();
        }
    }

    private record Key(String guest, String key) {}

    private final Map<Key, First> firsts = new HashMap<>();

    /** Returns the guest's own command, or null if the entry must have no effect because its key is not new. */
    JsonObject unwrap(long index, JsonObject relayed, Outcome outcome) {
        Key key = new Key(relayed.get("guest").getAsString(), relayed.get("key").getAsString());
        First first = new First(
                index,
                relayed.get("kind").getAsString(),
                relayed.get("lot").getAsString(),
                relayed.get("cents").getAsLong(),
                relayed.has("count") ? relayed.get("count").getAsInt() : 1,
                outcome);
        if (firsts.putIfAbsent(key, first) != null) {
            return null;
        }
        JsonObject command = new JsonObject();
        command.addProperty("type", first.kind());
        command.addProperty("lot", first.lot());
        command.addProperty("amountCents", first.cents());
        command.addProperty("count", first.count());
        command.add("guestName", relayed.get("name"));
        command.add("guestPaddle", relayed.get("paddle"));
        return command;
    }

    /** Returns the first entry with this bid's key, or null. */
    First first(RelayedBid bid) {
        return firsts.get(new Key(bid.guest().toString(), new Uid(bid.key()).toString()));
    }
}
