package org.gavel.protocol.client.session;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.util.stream.Stream;
import org.gavel.protocol.auction.AuctionSnapshot;
import org.gavel.protocol.auction.HighBid;
import org.gavel.protocol.auction.SaleRecord;
import org.gavel.protocol.client.Outcome;
import org.gavel.protocol.identity.Uid;

/**
 * Removes secret amounts from the events that a client shows: every maximum, and for anybody but a clerk the reserves
 * of a sale's lots. The amounts still reach the client, because {@link ReplicaViews} replays the sale's log with the
 * nodes' rules. They appear in two kinds of event: a snapshot, and the stored result of a finished sale.
 */
public final class SecretAmounts {
    private SecretAmounts() {}

    /** Returns the snapshot as this reader may see it. */
    public static Outcome inSnapshot(Outcome snapshot, Uid reader) {
        boolean hasSecrets = Stream.of("sale", HighBid.MAXIMUM_FIELD, AuctionSnapshot.GUESTS_FIELD)
                .anyMatch(field -> snapshot.text(field, null) != null);
        return hasSecrets ? Outcome.of(filter(snapshot.json(), reader)) : snapshot;
    }

    /** Returns the stored result as this reader may see it. */
    static Outcome inResult(Outcome result, Uid reader) {
        String json = result.json();
        String record = SaleRecord.of(json);
        return record.isEmpty()
                ? result
                : Outcome.of(SaleRecord.with(SaleRecord.without(json), filter(record, reader)));
    }

    private static String filter(String json, Uid reader) {
        try {
            JsonObject snapshot = JsonParser.parseString(json).getAsJsonObject();
            remove(snapshot, HighBid.MAXIMUM_FIELD);
            snapshot.remove(AuctionSnapshot.GUESTS_FIELD); // The hash of a request would give away its maximum.
            JsonElement sale = snapshot.get("sale");
            if (sale != null && !isClerk(snapshot, reader)) {
                remove(member(sale, "lots").getAsJsonArray(), "reserveCents");
            }
            return snapshot.toString();
        } catch (JsonParseException | IllegalStateException e) {
            // An unknown format may contain secrets anywhere.
            return "{\"unreadable\":\"the sale has an unknown format\"}";
        }
    }

    private static boolean isClerk(JsonObject snapshot, Uid reader) {
        JsonElement uid = new JsonPrimitive(reader.toString());
        return uid.equals(snapshot.get("seller"))
                || member(snapshot.get("sale"), "clerks").getAsJsonArray().contains(uid);
    }

    /** Removes a field at every depth, because a lot's undo history holds earlier maxima. */
    private static void remove(JsonElement json, String field) {
        if (json.isJsonObject()) {
            json.getAsJsonObject().remove(field);
            json.getAsJsonObject().entrySet().forEach(member -> remove(member.getValue(), field));
        } else if (json.isJsonArray()) {
            json.getAsJsonArray().forEach(element -> remove(element, field));
        }
    }

    private static JsonElement member(JsonElement object, String name) {
        JsonElement member = object == null ? null : object.getAsJsonObject().get(name);
        if (member == null) {
            throw new JsonParseException("the sale has no " + name);
        }
        return member;
    }
}
