package org.gavel.node.server.manager;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The argument of a client's start, as JSON on the wire. Prices are optional and replace the item's own.
 *
 * @param leftMs for how long the client goes on waiting; 0 if it does not say
 * @param sale   JSON of a sale of many lots, which is no item of the catalogue; null for one that is
 * @param currency the currency that stood beside the prices, or an empty string
 */
public record StartArguments(String itemId, long durationMs, String sellerName, Long startPriceCents, Long reserveCents, boolean houseSells, long leftMs, JsonObject sale,
                             String currency) {
    private static final Gson GSON = new Gson();
    /** Single auctions last 1 s to 7 days. */
    static final long DURATION_MS_MAX = 7L * 24 * 3_600_000;

    /** @throws IllegalArgumentException with a sentence for the person who asked */
    public static StartArguments parse(String json) {
        StartArguments parsed;
        try {
            parsed = GSON.fromJson(json, StartArguments.class);
        } catch (JsonParseException e) {
            throw new IllegalArgumentException("cannot read the start request: " + e.getMessage(), e);
        }
        if (parsed == null || parsed.itemId == null || parsed.itemId.isEmpty()) {
            throw new IllegalArgumentException("name the item to start an auction for");
        }
        checkItemId(parsed.itemId);
        long longestMs = parsed.sale == null ? DURATION_MS_MAX : SaleRequest.DURATION_MS;
        if (parsed.durationMs < 1_000 || parsed.durationMs > longestMs) {
            throw new IllegalArgumentException("an auction must last between 1 s and " + TimeUnit.MILLISECONDS.toDays(longestMs) + " days, not " + parsed.durationMs + " ms");
        }
        if (parsed.startPriceCents != null && parsed.startPriceCents < 0 || parsed.reserveCents != null && parsed.reserveCents < 0) {
            throw new IllegalArgumentException("the start price and the reserve must not be negative");
        }
        Item sale = parsed.saleItem();
        if (sale != null && !sale.id().equals(parsed.itemId)) {
            throw new IllegalArgumentException("the item ID of the request must match the ID of the sale");
        }
        String seller = parsed.sellerName == null || parsed.houseSells ? "" : parsed.sellerName;
        Participant.nameComplaint(seller).ifPresent(complaint -> {
            throw new IllegalArgumentException(complaint);
        });
        String named = parsed.currency == null ? "" : parsed.currency.strip();
        if (!SaleTerms.isCurrency(named)) {
            throw new IllegalArgumentException("the currency must be a symbol or a short code, such as EUR");
        }
        return new StartArguments(parsed.itemId, parsed.durationMs, seller, parsed.startPriceCents, parsed.reserveCents, parsed.houseSells, parsed.leftMs, parsed.sale, named);
    }

    /** Null for an item of the catalogue. */
    Item saleItem() {
        try {
            return sale == null ? null : Item.fromJson(JsonFields.parse(sale.toString().getBytes(StandardCharsets.UTF_8), "the sale"));
        } catch (MalformedException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** An entry that the ring's log cannot read is answered by nobody, and whom a claim picked would be kept for it. */
    public static void checkItemId(String itemId) {
        if (itemId.length() > Item.ID_CHARS_MAX) {
            throw new IllegalArgumentException("an item ID can have at most " + Item.ID_CHARS_MAX + " characters; 'list' shows what can be auctioned");
        }
    }

    static String reply(DirectoryEntry auction) {
        NodeRef active = auction.group().activeNode();
        return Json.object("auctionId", auction.auctionId(), "group", auction.assignment().group(), "active", active == null ? "" : active.address().toString(),
            "activeUid", active == null ? "" : active.uid().toString()).toString();
    }
}
