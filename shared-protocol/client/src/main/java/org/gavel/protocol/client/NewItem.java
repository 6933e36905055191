package org.gavel.protocol.client;

import com.google.gson.JsonObject;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * An item to add to the catalogue. Amounts are in cents.
 *
 * @param id the ID that the item must get, or null to derive an unused one from the title
 * @param description null if there is none
 * @param reserveCents null if there is no reserve price
 * @param buyNowCents null if there is no buy-now price
 * @param currency a symbol or code, or null; at an event, the event's currency applies instead
 */
public record NewItem(
        String id,
        String title,
        String description,
        long startPriceCents,
        long incrementCents,
        Long reserveCents,
        Long buyNowCents,
        String currency) {
    /** Leaves room for a suffix that makes the ID unique. */
    private static final int DERIVED_ID_CHARS_MAX = Item.ID_CHARS_MAX - 8;

    /** Returns why the item cannot be auctioned, or nothing if it can. */
    public Optional<String> complaint() {
        return candidate(1).complaint();
    }

    /**
     * Returns the item with its own ID or, if it has none, with one derived from the title: {@code oak-table} for the
     * first attempt, {@code oak-table-no2} for the second, and so on.
     */
    public Item candidate(int attempt) {
        Item first = withId(id != null ? id : derivedId());
        return id != null || attempt == 1 ? first : numbered(first, attempt);
    }

    /** Returns the item with a number after its ID. A bare number would make it look like an auction's ID. */
    public static Item numbered(Item item, int number) {
        return new Item(
                item.id() + "-no" + number,
                item.title(),
                item.description(),
                item.startPriceCents(),
                item.incrementCents(),
                item.reserveCents(),
                item.sale(),
                item.buyNowCents(),
                item.currency());
    }

    /** Returns the item with this ID. */
    public Item withId(String itemId) {
        return new Item(
                itemId, title, description, startPriceCents, incrementCents, reserveCents, null, buyNowCents, currency);
    }

    private String derivedId() {
        String words = Normalizer.normalize(title == null ? "" : title, Normalizer.Form.NFKD)
                .toLowerCase(Locale.ROOT)
                .replace("ß", "ss")
                .replaceAll("[\\p{M}'’]", "")
                .replaceAll("[^a-z0-9]+", " ")
                .strip();
        if (words.length() > DERIVED_ID_CHARS_MAX) {
            int lastSpace = words.lastIndexOf(' ', DERIVED_ID_CHARS_MAX);
            words = words.substring(0, lastSpace < 0 ? DERIVED_ID_CHARS_MAX : lastSpace);
        }
        return words.isEmpty() ? "item" : words.replace(' ', '-');
    }

    /** Returns the form that requests and log entries carry. */
    public JsonObject toJson() {
        return withId(id).toJson();
    }

    /** Reads and validates the result of {@link #toJson}. */
    public static NewItem fromJson(JsonFields in) throws MalformedException {
        NewItem item = new NewItem(
                in.textOr("id", Integer.MAX_VALUE, null),
                in.text("title", Integer.MAX_VALUE),
                in.textOr("description", Integer.MAX_VALUE, null),
                in.number("startPriceCents"),
                in.number("incrementCents"),
                in.numberOr("reserveCents", null),
                in.numberOr("buyNowCents", null),
                in.textOr("currency", Integer.MAX_VALUE, null));
        if (item.complaint().isPresent()) {
            throw new MalformedException(item.complaint().get());
        }
        return item;
    }
}
