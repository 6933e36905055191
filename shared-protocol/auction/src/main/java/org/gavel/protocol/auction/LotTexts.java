package org.gavel.protocol.auction;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;

/** The texts of a lot as one value. Every view of a lot holds it whole, so that no copy can lose a field. */
public record LotTexts(Map<LotField, String> byField) {
    public LotTexts {
        byField = Map.copyOf(byField);
    }

    /** Takes each field from a source that returns null for a missing one. */
    public static LotTexts from(Function<LotField, String> source) {
        Map<LotField, String> texts = new EnumMap<>(LotField.class);
        for (LotField field : LotField.values()) {
            texts.computeIfAbsent(field, source);
        }
        return new LotTexts(texts);
    }

    /** Returns the texts of a new lot. Its description may be null. */
    public static LotTexts of(String title, String description) {
        return new LotTexts(Map.of()).with(LotField.TITLE, title).with(LotField.DESCRIPTION, description);
    }

    /** Returns a text, or an empty string if it is missing. */
    public String get(LotField field) {
        return byField.getOrDefault(field, "");
    }

    /** Returns these texts with one replaced, or removed if it is null. */
    public LotTexts with(LotField field, String text) {
        return from(one -> one == field ? text : byField.get(one));
    }

    /** Returns the texts that are not empty. */
    public LotTexts withoutEmpty() {
        return byField.containsValue("") ? from(field -> get(field).isEmpty() ? null : get(field)) : this;
    }
}
