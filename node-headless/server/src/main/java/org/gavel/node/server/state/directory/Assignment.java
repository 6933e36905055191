package org.gavel.node.server.state.directory;

import com.google.gson.JsonObject;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * What was fixed about an auction when its item was claimed.
 *
 * @param auctionId  such as {@code lamp-3}: the third auction of the foundation, and so a name that another ring may use as well
 * @param group      number of its group: behind the foundation's, by 1 + that count, so that no other ring has it
 * @param item       with the prices that hold in this auction
 * @param requestId  of the start that asked for it: a repeat gets this same auction
 * @param currency   the currency of a single auction, which is empty if it has none; null for a sale, and before log format 19
 */
public record Assignment(String auctionId, long group, Item item, Uid seller, String sellerName, long durationMs, String requestId, String currency) {
    JsonObject toJson() {
        return Json.object("auctionId", auctionId, "group", group, "item", item.toJson(), "seller", seller.toString(), "sellerName", sellerName, "durationMs", durationMs,
            "requestId", requestId, "currency", currency);
    }

    static Assignment fromJson(JsonFields json) throws MalformedException {
        return new Assignment(json.text("auctionId", AuctionTerms.AUCTION_ID_CHARS_MAX), json.number("group"),
                Item.fromJson(JsonFields.of(json.raw("item"), "the item")), json.uid("seller"),
                json.text("sellerName", Participant.NAME_CHARS_MAX), json.number("durationMs"),
                json.text("requestId", RingCommand.REQUEST_ID_CHARS_MAX), json.textOr("currency", RingCommand.TEXT_CHARS_MAX, null));
    }
}
