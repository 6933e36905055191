package org.gavel.node.cli.admin;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.util.List;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.HighBid;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.state.AuctionSnapshot;

/**
 * Removes from a stored command or snapshot what {@code log print} must not show: maxima, the hashes of tokens, short
 * codes and contact details.
 */
final class StoredSecrets {
    /** An auction's memory of relayed bids holds hashes of requests, from which a maximum could be guessed. */
    private static final List<String> FIELDS =
            List.of(HighBid.MAXIMUM_FIELD, AuctionSnapshot.GUESTS_FIELD, "tokenHash", "contact", "shortCode");

    /** The ring stores a sale's result and record as strings of JSON, and they have its winners' maxima. */
    private static final List<String> ENCODED = List.of("result", "record");

    private static final JsonPrimitive MAXIMUM = new JsonPrimitive(BidKind.MAXIMUM.type());
    private static final JsonPrimitive RELAY = new JsonPrimitive(RelayedBid.TYPE);

    private StoredSecrets() {}

    /** Removes the secrets at every depth, and returns the same element. */
    static JsonElement removeFrom(JsonElement json) {
        if (json.isJsonArray()) {
            json.getAsJsonArray().forEach(StoredSecrets::removeFrom);
        } else if (json.isJsonObject()) {
            removeOwn(json.getAsJsonObject());
            json.getAsJsonObject().asMap().values().forEach(StoredSecrets::removeFrom);
        }
        return json;
    }

    private static void removeOwn(JsonObject json) {
        FIELDS.forEach(json::remove);
        for (String field : ENCODED) {
            if (json.get(field) instanceof JsonPrimitive text
                    && text.getAsString().startsWith("{")) {
                json.addProperty(
                        field,
                        removeFrom(JsonParser.parseString(text.getAsString())).toString());
            }
        }
        if (MAXIMUM.equals(json.get("type"))) {
            json.remove("amountCents");
        }
        if (RELAY.equals(json.get("type")) && MAXIMUM.equals(json.get("kind"))) {
            json.remove("cents");
        }
        if (json.has("uid")) { // A guest's tokens are bare hashes.
            json.remove("tokens");
        }
    }
}
