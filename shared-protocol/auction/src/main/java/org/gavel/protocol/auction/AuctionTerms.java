package org.gavel.protocol.auction;

import com.google.gson.JsonObject;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * What is agreed before the first bid and never changes: the body of the open entry.
 *
 * @param auctionId      such as {@code lamp-3}
 * @param item           with the prices that hold in this auction
 * @param seller         who started it and may not bid
 * @param sellerName     for people
 * @param durationMs     auction time from open to the first end
 * @param extendWindowMs soft close: an accepted bid less than this before the end moves the end to this long after the bid; 0 is off
 */
public record AuctionTerms(String auctionId, Item item, Uid seller, String sellerName, long durationMs, long extendWindowMs) {
    /** Thirty days: sums of auction times stay far from overflow. */
    public static final long DURATION_MS_MAX = 30L * 24 * 3_600_000;
    /** Ten years: a sale of many lots may be prepared long before its evening, and must not end by itself meanwhile. */
    public static final long SALE_MS_MAX = 3_650L * 24 * 3_600_000;
    public static final int AUCTION_ID_CHARS_MAX = Item.ID_CHARS_MAX + 20;

    /** A sentence on the first thing that is wrong, empty if it can be opened. */
    public Optional<String> complaint() {
        long longestMs = item.sale() == null ? DURATION_MS_MAX : SALE_MS_MAX;
        if (durationMs < 1 || durationMs > longestMs) {
            return Optional.of("the duration must be 1 ms to " + TimeUnit.MILLISECONDS.toDays(longestMs) + " days, but it is " + durationMs + " ms");
        }
        if (extendWindowMs < 0 || extendWindowMs > DURATION_MS_MAX) {
            return Optional.of("the extension window must be 0 (off) to 30 days, but it is " + extendWindowMs + " ms");
        }
        Optional<String> name = Participant.nameComplaint(sellerName);
        return name.isPresent() ? name : item.complaint();
    }

    /** Returns the terms of this sale with another title and currency. */
    public AuctionTerms describedAs(String title, String currency) {
        return new AuctionTerms(auctionId, Item.ofSale(item.id(), title, item.sale().withCurrency(currency)), seller, sellerName, durationMs, extendWindowMs);
    }

    /** Adds the terms' fields to an object. */
    public JsonObject toJson() {
        return Json.object("auctionId", auctionId, "item", item.toJson(), "seller", seller.toString(), "sellerName", sellerName, "durationMs", durationMs,
            "extendWindowMs", extendWindowMs);
    }

    public static AuctionTerms fromJson(JsonFields json) throws MalformedException {
        AuctionTerms terms = new AuctionTerms(json.text("auctionId", AUCTION_ID_CHARS_MAX),
                Item.fromJson(JsonFields.of(json.raw("item"), "the item")), json.uid("seller"), json.textOr("sellerName", 1_000, ""),
                json.number("durationMs"), json.numberOr("extendWindowMs", 0L));
        Optional<String> complaint = terms.complaint();
        if (complaint.isPresent()) {
            throw new MalformedException(complaint.get());
        }
        return terms;
    }
}
