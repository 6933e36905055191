package org.gavel.protocol.auction;

import com.google.gson.JsonObject;
import com.google.gson.annotations.JsonAdapter;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.protocol.auction.Pricing.Bidding;
import org.gavel.protocol.auction.Pricing.Fixed;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * One lot of a sale, as the organiser describes it.
 *
 * @param number the lot number, such as 12 or 12a
 * @param valueCents the lot's stated value, which bills print; 0 if it has none
 */
@JsonAdapter(FlatLotJson.class)
@FlatFields("number texts startPriceCents incrementCents reserveCents buyNowCents fixedPriceCents quantity valueCents")
public record SaleLot(
        String number, LotTexts texts, @JsonAdapter(FlatLotJson.Prices.class) Pricing pricing, long valueCents)
        implements DescribedLot {
    public static final int NUMBER_CHARS_MAX = 12;
    public static final int TITLE_CHARS_MAX = LotField.TITLE.charsMax();
    public static final int DESCRIPTION_CHARS_MAX = LotField.DESCRIPTION.charsMax();

    public SaleLot {
        texts = texts.withoutEmpty();
    }

    /** Creates a lot that takes bids and has no stated value. */
    public static SaleLot takingBids(
            String number,
            LotTexts texts,
            long startPriceCents,
            long incrementCents,
            long reserveCents,
            long buyNowCents) {
        return new SaleLot(number, texts, new Bidding(startPriceCents, incrementCents, reserveCents, buyNowCents), 0);
    }

    /**
     * Creates a lot that many can buy.
     *
     * @param quantity how many can be bought, or 0 for no limit
     */
    public static SaleLot atFixedPrice(String number, LotTexts texts, long priceCents, int quantity) {
        return new SaleLot(number, texts, Pricing.of(number, Bidding.NONE, priceCents, quantity), 0);
    }

    /** Returns one of the texts, or an empty string if the lot does not have it. */
    @Override
    public String text(LotField field) {
        return texts.get(field);
    }

    public boolean hasFixedPrice() {
        return pricing instanceof Fixed;
    }

    /** Returns the fixed price, or the start price of a lot that takes bids. */
    public long openingCents() {
        return pricing.openingCents();
    }

    /** Like the accessors below, it gives 0 for what this kind of lot lacks. */
    public long startPriceCents() {
        return pricing.bidding().startPriceCents();
    }

    public long incrementCents() {
        return pricing.bidding().incrementCents();
    }

    public long reserveCents() {
        return pricing.bidding().reserveCents();
    }

    public long buyNowCents() {
        return pricing.bidding().buyNowCents();
    }

    public long fixedPriceCents() {
        return pricing instanceof Fixed fixed ? fixed.priceCents() : 0;
    }

    public int quantity() {
        return pricing instanceof Fixed fixed ? fixed.quantity() : 0;
    }

    /** Returns the lookup key of a lot number, which is the same for 12A and 12a. */
    public static String key(String number) {
        return number.strip().toLowerCase(Locale.ROOT);
    }

    /** Returns true if this lot has the given key, such as {@code SaleSnapshot.front}. */
    public boolean isKey(String key) {
        return key().equals(key);
    }

    public String key() {
        return key(number);
    }

    /** Returns the first validation error, or an empty result if the lot is valid. */
    public Optional<String> complaint() {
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
        if (valueCents < 0 || valueCents > Money.AMOUNT_CENTS_MAX) {
            return Optional.of("lot " + number + " has a value that is negative or too large");
        }
        return pricing.complaint().map(complaint -> "lot " + number + ": " + complaint);
    }

    /** Returns this lot with the prices of another one. */
    public SaleLot pricedAs(SaleLot other) {
        return new SaleLot(number, texts, other.pricing, valueCents);
    }

    /** Returns this lot with a stated value, or without one if it is 0. */
    public SaleLot withValue(long cents) {
        return new SaleLot(number, texts, pricing, cents);
    }

    /** Returns this lot under another number. */
    public SaleLot withNumber(String other) {
        return new SaleLot(other, texts, pricing, valueCents);
    }

    /** Returns this lot with no texts but its title and seller, which are all that bills need. */
    SaleLot withoutDetails() {
        return new SaleLot(number, LotTexts.of(title(), null).with(LotField.SELLER, seller()), pricing, valueCents);
    }

    /** Returns this lot as the record of a finished sale keeps it. */
    public SaleLot asRecord(RuleSet rules) {
        LotTexts kept = withoutDetails()
                .texts
                .with(LotField.CATEGORY, rules.includes(RuleSet.FORMAT_18) ? category() : null)
                .with(
                        LotField.DESCRIPTION,
                        rules.includes(RuleSet.FORMAT_22) && !description().isEmpty() ? description() : null);
        return new SaleLot(number, kept, pricing, valueCents);
    }

    /** Returns the lot as JSON without its empty fields. The order of the members is part of the stored format. */
    public JsonObject toJson() {
        JsonObject json = Json.object(
                "lot", number, "title", title(), "description", texts.byField().get(LotField.DESCRIPTION));
        Json.add(json, "startPriceCents", given(startPriceCents()));
        Json.add(json, "incrementCents", given(incrementCents()));
        Json.add(json, "reserveCents", given(reserveCents()));
        for (LotField field : LotField.values()) { // The title and the description keep their places.
            Json.add(json, field.word(), texts.byField().get(field));
        }
        Json.add(json, "buyNowCents", given(buyNowCents()));
        Json.add(json, "fixedPriceCents", given(fixedPriceCents()), "quantity", given(quantity()));
        return Json.add(json, "valueCents", given(valueCents));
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
        SaleLot lot =
                new SaleLot(number, new LotTexts(texts), pricingIn(number, json), json.numberOr("valueCents", 0L));
        Optional<String> complaint = lot.complaint();
        if (complaint.isPresent()) {
            throw new MalformedException(complaint.get());
        }
        return lot;
    }

    static Pricing pricingIn(String number, JsonFields json) throws MalformedException {
        Bidding bidding = new Bidding(
                json.numberOr("startPriceCents", 0L),
                json.numberOr("incrementCents", 0L),
                json.numberOr("reserveCents", 0L),
                json.numberOr("buyNowCents", 0L));
        try {
            return Pricing.of(number, bidding, json.numberOr("fixedPriceCents", 0L), json.numberOr("quantity", 0L));
        } catch (IllegalArgumentException e) {
            throw new MalformedException(e.getMessage());
        }
    }
}
