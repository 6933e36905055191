package org.gavel.protocol.client;

import com.google.gson.JsonObject;
import java.util.Optional;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The changes to an item. A null field stays as it is, and the ID never changes. Amounts are in cents.
 *
 * @param description the new description; an empty one removes it
 * @param removeReserve true if the item is to have no reserve price
 * @param removeBuyNow true if the item is to have no buy-now price
 * @param currency the new currency, as a symbol or code
 */
public record ItemEdit(
        String title,
        String description,
        Long startPriceCents,
        Long incrementCents,
        Long reserveCents,
        boolean removeReserve,
        Long buyNowCents,
        boolean removeBuyNow,
        String currency) {

    /** Returns the changed item, which has not been validated. */
    public Item applyTo(Item item) {
        String newDescription = description == null ? item.description() : description.isEmpty() ? null : description;
        Long newReserve = reserveCents == null ? item.reserveCents() : reserveCents;
        Long newBuyNow = buyNowCents == null ? item.buyNowCents() : buyNowCents;
        return new Item(
                item.id(),
                title == null ? item.title() : title,
                newDescription,
                startPriceCents == null ? item.startPriceCents() : startPriceCents,
                incrementCents == null ? item.incrementCents() : incrementCents,
                removeReserve ? null : newReserve,
                null,
                removeBuyNow ? null : newBuyNow,
                currency == null ? item.currency() : currency);
    }

    /** Returns why no item may have these values, or nothing if they are valid. */
    public Optional<String> complaint() {
        return applyTo(Item.of("any", "Any item", null, 0, 1, null)).complaint();
    }

    /** Returns the form that requests and log entries carry. */
    public JsonObject toJson() {
        JsonObject json = Json.object("title", title, "description", description, "startPriceCents", startPriceCents);
        Json.add(json, "incrementCents", incrementCents, "reserveCents", reserveCents, "removeReserve", removeReserve);
        return Json.add(
                json, "buyNowCents", buyNowCents, "removeBuyNow", removeBuyNow ? true : null, "currency", currency);
    }

    /** Reads the result of {@link #toJson}, and rejects values that no item may have. */
    public static ItemEdit fromJson(JsonFields in) throws MalformedException {
        ItemEdit edit = new ItemEdit(
                in.textOr("title", Integer.MAX_VALUE, null),
                in.textOr("description", Integer.MAX_VALUE, null),
                in.numberOr("startPriceCents", null),
                in.numberOr("incrementCents", null),
                in.numberOr("reserveCents", null),
                in.flagOr("removeReserve", false),
                in.numberOr("buyNowCents", null),
                in.flagOr("removeBuyNow", false),
                in.textOr("currency", Integer.MAX_VALUE, null));
        Optional<String> complaint = edit.complaint();
        if (complaint.isPresent()) {
            throw new MalformedException(complaint.get());
        }
        return edit;
    }

    /** Returns this edit without a change of the currency. */
    public ItemEdit withoutCurrency() {
        return new ItemEdit(
                title,
                description,
                startPriceCents,
                incrementCents,
                reserveCents,
                removeReserve,
                buyNowCents,
                removeBuyNow,
                null);
    }
}
