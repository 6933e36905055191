package org.gavel.node.server.state.items;

import com.google.gson.JsonObject;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.catalogue.store.ItemSale;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Worded;

/**
 * What the cluster owes the external catalogue for one auction. It has the whole claim, because the directory may
 * forget an unsold auction before the database can be reached.
 *
 * @param sale the result as the auction ended, or null unless the kind is {@link Kind#RECORD}
 * @param revision that of the latest {@link LedgerMark} which has changed the result, or 0
 */
public record Obligation(Kind kind, ItemClaim claim, ItemSale sale, long revision) {
    private static final int TEXT_CHARS_MAX = 4_000;

    /** What has to happen to the claim in the database. */
    public enum Kind implements Worded {
        /** The auction still has the item, so the claim stays. */
        HOLD,
        /** The item is sold, and the result has to be written. */
        RECORD,
        /** The item is not sold, and the claim has to be released. */
        RELEASE,
        /** The ledger has changed the buyer or the price, or whether the item is sold. */
        REVISE,
        /** Only the buyer's name has changed. */
        RENAME;

        /** Returns true if the obligation follows from the ledger alone, long after the item has left the ring. */
        boolean isRevision() {
            return this == REVISE || this == RENAME;
        }
    }

    JsonObject toJson() {
        JsonObject json = addClaim(Json.object("kind", kind.word()), claim);
        if (sale != null) {
            Json.add(json, "winner", sale.winnerId(), "winnerName", sale.winnerName(), "priceCents", sale.priceCents());
        }
        return Json.add(json, "revision", revision == 0 ? null : revision);
    }

    static JsonObject addClaim(JsonObject json, ItemClaim claim) {
        Json.add(json, "itemId", claim.itemId(), "clusterId", claim.clusterId());
        return Json.add(json, "auctionId", claim.auctionId(), "requestId", claim.requestId());
    }

    static ItemClaim claimIn(JsonFields json) throws MalformedException {
        return new ItemClaim(
                text(json, "itemId"), text(json, "clusterId"), text(json, "auctionId"), text(json, "requestId"));
    }

    static Obligation fromJson(JsonFields json) throws MalformedException {
        Kind kind = json.word("kind", Kind.class);
        ItemClaim claim = claimIn(json);
        ItemSale sale = kind == Kind.RECORD
                ? new ItemSale(claim, text(json, "winner"), text(json, "winnerName"), json.number("priceCents"))
                : null;
        return new Obligation(kind, claim, sale, json.numberOr("revision", 0L));
    }

    private static String text(JsonFields json, String field) throws MalformedException {
        return json.text(field, TEXT_CHARS_MAX);
    }
}
