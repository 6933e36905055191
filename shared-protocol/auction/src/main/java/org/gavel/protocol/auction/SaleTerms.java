package org.gavel.protocol.auction;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Optional;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The terms of a sale of many lots. They apply to all its lots, and only the currency can change.
 *
 * @param eachMs how long each lot of a timed sale, or the first lot of a silent sale, is open; unused in a live sale
 * @param staggerMs the time between the ends of consecutive lots in a silent sale
 * @param softCloseMs a bid accepted with less than this time left resets the lot's remaining time to it; 0 turns the
 *     soft close off
 * @param premiumPermille the buyer's premium, in thousandths of the price
 * @param currency the currency symbol to show, or empty
 * @param steps the increments for lots that have none of their own
 */
public record SaleTerms(
        SaleWay way, long eachMs, long staggerMs, long softCloseMs, int premiumPermille, String currency, Steps steps) {
    public static final int CURRENCY_CHARS_MAX = 8;
    public static final int PREMIUM_PERMILLE_MAX = 1_000;
    private static final int PERMILLE = 1_000;

    /** Returns the first validation error, or an empty result if the terms are valid. */
    public Optional<String> complaint() {
        if (way != SaleWay.LIVE && (eachMs < 1_000 || eachMs > AuctionTerms.DURATION_MS_MAX)) {
            return Optional.of("a lot must be open for 1 s to 30 days, not " + eachMs + " ms");
        }
        if (staggerMs < 0
                || staggerMs > AuctionTerms.DURATION_MS_MAX
                || softCloseMs < 0
                || softCloseMs > AuctionTerms.DURATION_MS_MAX) {
            return Optional.of("the times of a sale must be 0 to 30 days");
        }
        if (premiumPermille < 0 || premiumPermille > PREMIUM_PERMILLE_MAX) {
            return Optional.of("the premium must be 0 to 100 %");
        }
        if (!isCurrency(currency)) {
            return Optional.of("the currency must be a symbol or a short code, such as EUR");
        }
        return steps.complaint();
    }

    /** Returns true if a sale can have this currency. */
    public static boolean isCurrency(String currency) {
        return currency.length() <= CURRENCY_CHARS_MAX && currency.chars().noneMatch(Character::isISOControl);
    }

    public SaleTerms withCurrency(String other) {
        return new SaleTerms(way, eachMs, staggerMs, softCloseMs, premiumPermille, other, steps);
    }

    /** Returns the buyer's premium on this price at the given rate, rounded half up. */
    public static long premiumCents(long priceCents, int premiumPermille) {
        return priceCents / PERMILLE * premiumPermille
                + (priceCents % PERMILLE * premiumPermille + PERMILLE / 2) / PERMILLE;
    }

    JsonObject toJson() {
        return Json.object(
                "way",
                way.word(),
                "eachMs",
                eachMs,
                "staggerMs",
                staggerMs,
                "softCloseMs",
                softCloseMs,
                "premiumPermille",
                premiumPermille,
                "currency",
                currency,
                "steps",
                Json.array(
                        steps.table(),
                        step -> Json.object("fromCents", step.fromCents(), "stepCents", step.stepCents())));
    }

    /** Reads and validates the terms. */
    static SaleTerms fromJson(JsonFields json) throws MalformedException {
        List<Steps.Step> table = json.list(
                "steps", Steps.TABLE_MAX, row -> new Steps.Step(row.number("fromCents"), row.number("stepCents")));
        SaleTerms terms = new SaleTerms(
                json.word("way", SaleWay.class),
                json.numberOr("eachMs", 0L),
                json.numberOr("staggerMs", 0L),
                json.numberOr("softCloseMs", 0L),
                (int) Math.min(json.numberOr("premiumPermille", 0L), Integer.MAX_VALUE),
                json.textOr("currency", 2 * CURRENCY_CHARS_MAX, ""),
                new Steps(table));
        Optional<String> complaint = terms.complaint();
        if (complaint.isPresent()) {
            throw new MalformedException(complaint.get());
        }
        return terms;
    }
}
