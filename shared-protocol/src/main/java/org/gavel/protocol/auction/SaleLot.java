package org.gavel.protocol.auction;

import com.google.gson.JsonObject;
import com.google.gson.annotations.JsonAdapter;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.protocol.text.Money;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * One lot of a sale, as the organiser describes it.
 *
 * @param number the lot number, such as 12 or 12a
 * @param startPriceCents the minimum first bid
 * @param incrementCents the amount by which a bid must exceed the previous one; 0 uses the sale's increments
 * @param reserveCents the lowest price at which the lot is sold; 0 if it has no reserve
 * @param buyNowCents the price at which a bidder can buy the lot at once, except in a live sale; 0 if it has none
 */
@JsonAdapter(FlatLotJson.class)
public record SaleLot(
        String number, LotTexts texts, long startPriceCents, long incrementCents, long reserveCents, long buyNowCents)
        implements DescribedLot {
    public static final int NUMBER_CHARS_MAX = 12;
    public static final int TITLE_CHARS_MAX = LotField.TITLE.charsMax();
    public static final int DESCRIPTION_CHARS_MAX = LotField.DESCRIPTION.charsMax();

    public SaleLot {
        texts = texts.withoutEmpty();
    }

    /** Creates a lot from single texts, of which all but the title may be empty. */
    public SaleLot(
            String number,
            String title,
            String description,
            long startPriceCents,
            long incrementCents,
            long reserveCents,
            String seller,
            String photo,
            long buyNowCents) {
        this(
                number,
                LotTexts.of(title, description).with(LotField.SELLER, seller).with(LotField.PHOTO, photo),
                startPriceCents,
                incrementCents,
                reserveCents,
                buyNowCents);
    }

    /** Creates a lot without a buy-now price. */
    public SaleLot(
            String number,
            String title,
            String description,
            long startPriceCents,
            long incrementCents,
            long reserveCents,
            String seller,
            String photo) {
        this(number, title, description, startPriceCents, incrementCents, reserveCents, seller, photo, 0);
    }

    /** Returns one of the texts, or an empty string if the lot does not have it. */
    @Override
    public String text(LotField field) {
        return texts.get(field);
    }

    /** Returns the lookup key of a lot number, which is the same for 12A and 12a. */
    public static String key(String number) {
        return number.strip().toLowerCase(Locale.ROOT);
    }

    /** Returns true if this lot has the given key, such as {@link SaleSnapshot#front}. */
    public boolean isKey(String key) {
        return key().equals(key);
    }

    String key() {
        return key(number);
    }

    /** Returns the first validation error, or an empty result if the lot is valid. */
    Optional<String> complaint() {
        if (number.isBlank() || number.length() > NUMBER_CHARS_MAX || number.indexOf('/') >= 0) {
            return Optional.of("'" + number + "' is not a valid lot number; use up to " + NUMBER_CHARS_MAX
                    + " characters without a slash, such as 12 or 12a");
        }
        if (title().isBlank()
                || Stream.of(LotField.values()).anyMatch(field -> text(field).length() > field.charsMax())) {
            return Optional.of("lot " + number + " has no title, or one of its fields is too long");
        }
        Stream<String> lines = Stream.of(LotField.values())
                .map(field -> field.isMultiLine() ? text(field).replace('\n', ' ') : text(field));
        if (Stream.concat(Stream.of(number), lines)
                .anyMatch(text -> text.chars().anyMatch(Character::isISOControl))) {
            return Optional.of("lot " + number + " contains a control character; use plain text");
        }
        boolean priced = Stream.of(startPriceCents, incrementCents, reserveCents, buyNowCents)
                .allMatch(cents -> cents >= 0 && cents <= Money.AMOUNT_CENTS_MAX);
        if (!priced) {
            return Optional.of("lot " + number + " has a price that is negative or too large");
        }
        return buyNowCents == 0
                ? Optional.empty()
                : PriceRules.buyNowComplaint(buyNowCents, startPriceCents, reserveCents)
                        .map(complaint -> "lot " + number + ": " + complaint);
    }

    /** Returns this lot with the prices of another one. */
    SaleLot pricedAs(SaleLot other) {
        return new SaleLot(
                number, texts, other.startPriceCents, other.incrementCents, other.reserveCents, other.buyNowCents);
    }

    /** Returns this lot under another number. */
    public SaleLot withNumber(String other) {
        return new SaleLot(other, texts, startPriceCents, incrementCents, reserveCents, buyNowCents);
    }

    /** Returns this lot with no texts but its title and seller, which are all that results need. */
    SaleLot withoutDetails() {
        LotTexts kept = LotTexts.of(title(), null).with(LotField.SELLER, seller());
        return new SaleLot(number, kept, startPriceCents, incrementCents, reserveCents, buyNowCents);
    }

    /** Returns the lot as JSON without its empty fields. The order of the members is part of the stored format. */
    JsonObject toJson() {
        JsonObject json = Json.object(
                "lot", number, "title", title(), "description", texts.byField().get(LotField.DESCRIPTION));
        Json.add(json, "startPriceCents", given(startPriceCents));
        Json.add(json, "incrementCents", given(incrementCents));
        Json.add(json, "reserveCents", given(reserveCents));
        for (LotField field : LotField.values()) { // The title and the description keep their places.
            Json.add(json, field.word(), texts.byField().get(field));
        }
        return Json.add(json, "buyNowCents", given(buyNowCents));
    }

    private static Long given(long cents) {
        return cents == 0 ? null : cents;
    }

    /** Reads and validates a lot. */
    static SaleLot fromJson(JsonFields json) throws MalformedException {
        String number = json.text("lot", Integer.MAX_VALUE);
        Map<LotField, String> texts = new EnumMap<>(LotField.class);
        for (LotField field : LotField.values()) {
            texts.put(
                    field,
                    field == LotField.TITLE
                            ? json.text(field.word(), Integer.MAX_VALUE)
                            : json.textOr(field.word(), Integer.MAX_VALUE, ""));
        }
        SaleLot lot = new SaleLot(
                number,
                new LotTexts(texts),
                json.numberOr("startPriceCents", 0L),
                json.numberOr("incrementCents", 0L),
                json.numberOr("reserveCents", 0L),
                json.numberOr("buyNowCents", 0L));
        Optional<String> complaint = lot.complaint();
        if (complaint.isPresent()) {
            throw new MalformedException(complaint.get());
        }
        return lot;
    }
}
