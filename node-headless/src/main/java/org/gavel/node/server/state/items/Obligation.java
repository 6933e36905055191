package org.gavel.node.server.state.items;

import com.google.gson.JsonObject;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.catalogue.store.ItemSale;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Worded;

/**
 * What the cluster owes the external catalogue for one auction. It is complete in itself, because the directory may
 * forget the auction before the database can be reached.
 *
 * @param sale the result to write, or null unless the kind is {@link Kind#RECORD}
 */
public record Obligation(Kind kind, ItemClaim claim, ItemSale sale) {
    private static final int TEXT_CHARS_MAX = 4_000;

    /** What has to happen to the claim in the database. */
    public enum Kind implements Worded {
        /** The auction still has the item, so the claim stays. */
        HOLD,
        /** The item is sold, and the result has to be written. */
        RECORD,
        /** The item is not sold, and the claim has to be released. */
        RELEASE
    }

    JsonObject toJson() {
        JsonObject json = Json.object("kind", kind.word(), "itemId", claim.itemId(), "clusterId", claim.clusterId());
        Json.add(json, "auctionId", claim.auctionId(), "requestId", claim.requestId());
        if (sale != null) {
            Json.add(json, "winner", sale.winnerId(), "winnerName", sale.winnerName(), "priceCents", sale.priceCents());
        }
        return json;
    }

    static Obligation fromJson(JsonFields json) throws MalformedException {
        Kind kind = json.word("kind", Kind.class);
        ItemClaim claim = new ItemClaim(
                text(json, "itemId"), text(json, "clusterId"), text(json, "auctionId"), text(json, "requestId"));
        ItemSale sale = kind == Kind.RECORD
                ? new ItemSale(claim, text(json, "winner"), text(json, "winnerName"), json.number("priceCents"))
                : null;
        return new Obligation(kind, claim, sale);
    }

    private static String text(JsonFields json, String field) throws MalformedException {
        return json.text(field, TEXT_CHARS_MAX);
    }
}
