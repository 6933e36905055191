package org.gavel.protocol.auction;

import com.google.gson.JsonObject;
import java.util.Locale;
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
 * @param title one line of text
 * @param description one or more lines of text, or empty
 * @param startPriceCents the minimum first bid
 * @param incrementCents the amount by which a bid must exceed the previous one; 0 uses the sale's increments
 * @param reserveCents the lowest price at which the lot is sold; 0 if it has no reserve
 * @param seller the donor or seller, or empty
 * @param photo the name of a picture, or empty
 * @param buyNowCents the price at which a bidder can buy the lot at once, except in a live sale; 0 if it has none
 */
public record SaleLot(
        String number,
        String title,
        String description,
        long startPriceCents,
        long incrementCents,
        long reserveCents,
        String seller,
        String photo,
        long buyNowCents) {
    public static final int NUMBER_CHARS_MAX = 12;
    public static final int TITLE_CHARS_MAX = 250;
    public static final int DESCRIPTION_CHARS_MAX = 4_000;
    private static final int SELLER_CHARS_MAX = 250;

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
        if (title.isBlank()
                || title.length() > TITLE_CHARS_MAX
                || description.length() > DESCRIPTION_CHARS_MAX
                || seller.length() > SELLER_CHARS_MAX
                || photo.length() > SELLER_CHARS_MAX) {
            return Optional.of("lot " + number + " has no title, or one of its fields is too long");
        }
        if (Stream.of(number, title, seller, photo, description.replace('\n', ' '))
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
                number,
                title,
                description,
                other.startPriceCents,
                other.incrementCents,
                other.reserveCents,
                seller,
                photo,
                other.buyNowCents);
    }

    /** Returns this lot without its description and photo. */
    SaleLot withoutDetails() {
        return new SaleLot(number, title, "", startPriceCents, incrementCents, reserveCents, seller, "", buyNowCents);
    }

    /** Returns the lot as JSON without its empty fields. */
    JsonObject toJson() {
        return Json.object(
                "lot",
                number,
                "title",
                title,
                "description",
                given(description),
                "startPriceCents",
                given(startPriceCents),
                "incrementCents",
                given(incrementCents),
                "reserveCents",
                given(reserveCents),
                "seller",
                given(seller),
                "photo",
                given(photo),
                "buyNowCents",
                given(buyNowCents));
    }

    private static String given(String text) {
        return text.isEmpty() ? null : text;
    }

    private static Long given(long cents) {
        return cents == 0 ? null : cents;
    }

    /** Reads and validates a lot. */
    static SaleLot fromJson(JsonFields json) throws MalformedException {
        SaleLot lot = new SaleLot(
                json.text("lot", Integer.MAX_VALUE),
                json.text("title", Integer.MAX_VALUE),
                json.textOr("description", Integer.MAX_VALUE, ""),
                json.numberOr("startPriceCents", 0L),
                json.numberOr("incrementCents", 0L),
                json.numberOr("reserveCents", 0L),
                json.textOr("seller", Integer.MAX_VALUE, ""),
                json.textOr("photo", Integer.MAX_VALUE, ""),
                json.numberOr("buyNowCents", 0L));
        Optional<String> complaint = lot.complaint();
        if (complaint.isPresent()) {
            throw new MalformedException(complaint.get());
        }
        return lot;
    }
}
