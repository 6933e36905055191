package org.gavel.node.items;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.node.files.SavedJson;
import org.gavel.node.text.Spelling;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Parses one item of an items file, and collects all of its mistakes. Unknown fields are errors, because a price under
 * a wrong name would otherwise be lost.
 */
final class ItemEntry {
    private static final List<String> FIELDS = List.of(
            "id",
            "title",
            "description",
            "startPriceCents",
            "incrementCents",
            "reserveCents",
            "buyNowCents",
            "currency");
    private static final Set<String> TEXTS = Set.of("id", "title", "description", "currency");
    /** Maps common alternative field names, stripped of generic price words, to the correct names. */
    private static final Map<String, String> ALIASES = Map.ofEntries(
            Map.entry("start", "startPriceCents"),
            Map.entry("starting", "startPriceCents"),
            Map.entry("opening", "startPriceCents"),
            Map.entry("", "startPriceCents"),
            Map.entry("increment", "incrementCents"),
            Map.entry("step", "incrementCents"),
            Map.entry("raise", "incrementCents"),
            Map.entry("reserve", "reserveCents"),
            Map.entry("reserved", "reserveCents"),
            Map.entry("buynow", "buyNowCents"),
            Map.entry("buyitnow", "buyNowCents"),
            Map.entry("buyout", "buyNowCents"),
            Map.entry("bin", "buyNowCents"),
            Map.entry("name", "title"),
            Map.entry("details", "description"),
            Map.entry("text", "description"),
            Map.entry("number", "id"),
            Map.entry("lot", "id"));

    private static final String GENERIC_PRICE_WORDS = "price|amount|value|cents?|eur(os?)?|usd|dollars?|bid|min(imum)?";

    private final List<String> mistakes = new ArrayList<>();
    /** The fields that are present under a wrong name. They are not reported as missing too. */
    private final Set<String> misnamed = new LinkedHashSet<>();

    private final String title;
    private final Item item;

    /**
     * Parses an item.
     *
     * @param json the document that contains the element
     */
    ItemEntry(SavedJson json, JsonElement element) {
        JsonFields fields = fields(element);
        if (fields == null) {
            title = "";
            item = null;
            return;
        }
        json.duplicatesIn(element.getAsJsonObject())
                .forEach(field -> mistakes.add("the field " + field + " appears twice; remove one"));
        for (String field : fields.names()) {
            refuseUnknown(field, fields.raw(field));
        }
        String id = text(fields, "id").strip();
        title = oneLine(text(fields, "title"));
        String description = fields.has("description") ? lines(text(fields, "description")) : null;
        Item read = new Item(
                id,
                title,
                description,
                cents(fields, "startPriceCents"),
                cents(fields, "incrementCents"),
                fields.has("reserveCents") ? cents(fields, "reserveCents") : null,
                null,
                fields.has("buyNowCents") ? cents(fields, "buyNowCents") : null,
                fields.has("currency") ? text(fields, "currency").strip() : null);
        if (mistakes.isEmpty()) {
            read.faults().forEach(fault -> mistakes.add(fault.sentence()));
        }
        item = read;
    }

    private JsonFields fields(JsonElement element) {
        try {
            return JsonFields.ofFile(element, "it");
        } catch (MalformedException e) {
            mistakes.add(e.getMessage());
            return null;
        }
    }

    /** Returns the title for error messages, or an empty string if there is none. */
    String title() {
        return title;
    }

    /** Returns one clause for each mistake. The list is empty if the item is valid. */
    List<String> mistakes() {
        return mistakes;
    }

    /** Returns the item, which is usable only if there are no mistakes. */
    Item item() {
        return item;
    }

    // ---------------------------------------------------------------- misnamed fields

    private void refuseUnknown(String field, JsonElement value) {
        if (FIELDS.contains(field)) {
            return;
        }
        Optional<String> meant = meant(field);
        meant.ifPresent(misnamed::add);
        boolean wholeUnits = meant.isPresent()
                && !TEXTS.contains(meant.get())
                && !field.toLowerCase(Locale.ROOT).contains("cent");
        mistakes.add(meant.map(known -> "unknown field '" + field + "' (did you mean '" + known + "'"
                        + (wholeUnits ? ", in cents: " + inCents(value) : "") + "?)")
                .orElse("unknown field '" + field + "'; the known fields are " + String.join(", ", FIELDS)));
    }

    /** Shows the value in cents, or an example if the value is not an amount. */
    private static String inCents(JsonElement value) {
        try {
            long cents = Money.parseFromFile(value instanceof JsonPrimitive written ? written.getAsString() : "");
            return cents + " for " + Money.format(cents);
        } catch (IllegalArgumentException e) {
            return "5000 for 50.00";
        }
    }

    private static Optional<String> meant(String field) {
        String letters = field.replaceAll("[^\\p{L}\\p{N}]", "").toLowerCase(Locale.ROOT);
        String alias = ALIASES.get(letters.replaceAll(GENERIC_PRICE_WORDS, ""));
        return alias == null || letters.isEmpty() ? Spelling.nearest(letters, FIELDS) : Optional.of(alias);
    }

    // ---------------------------------------------------------------- values

    private String text(JsonFields fields, String name) {
        try {
            return Normalizer.normalize(fields.text(name, Integer.MAX_VALUE), Normalizer.Form.NFC);
        } catch (MalformedException e) {
            addMistake(name, e);
            return "";
        }
    }

    private long cents(JsonFields fields, String name) {
        try {
            return fields.number(name);
        } catch (MalformedException e) {
            addMistake(name, e);
            return 0;
        }
    }

    private void addMistake(String name, MalformedException e) {
        if (!misnamed.contains(name)) {
            mistakes.add(e.getMessage().replaceFirst("^it: ", ""));
        }
    }

    private static String oneLine(String text) {
        return text.replaceAll("[\\h\\v]+", " ").strip();
    }

    private static String lines(String text) {
        return text.replaceAll("\\R", "\n").replace('\t', ' ').strip();
    }
}
