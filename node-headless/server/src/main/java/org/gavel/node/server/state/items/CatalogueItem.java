package org.gavel.node.server.state.items;

import com.google.gson.JsonObject;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * An item and who has it.
 *
 * @param auctionId of the auction that has claimed or sold it, empty while available; every change compares it
 */
public record CatalogueItem(Item item, ItemStatus status, String auctionId) {
    public static CatalogueItem available(Item item) {
        return new CatalogueItem(item, ItemStatus.AVAILABLE, "");
    }

    public CatalogueItem claimedBy(String id) {
        return new CatalogueItem(item, ItemStatus.CLAIMED, id);
    }

    CatalogueItem sold() {
        return new CatalogueItem(item, ItemStatus.SOLD, auctionId);
    }

    public boolean isClaimedBy(String id) {
        return status == ItemStatus.CLAIMED && auctionId.equals(id);
    }

    /** Returns the number at the end of the auction's ID, which counts the ring's auctions. */
    public long auctionNumber() {
        return Long.parseLong(auctionId.substring(auctionId.lastIndexOf('-') + 1));
    }

    public JsonObject toJson() {
        return Json.object("item", item.toJson(), "status", status.word(), "auctionId", auctionId);
    }

    static CatalogueItem fromJson(JsonFields json) throws MalformedException {
        return new CatalogueItem(Item.fromJson(JsonFields.of(json.raw("item"), "the item")), json.word("status", ItemStatus.class),
                json.text("auctionId", AuctionTerms.AUCTION_ID_CHARS_MAX));
    }
}
