package org.gavel.protocol.auction;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.protocol.auction.ItemFault.Amount;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Something that can be auctioned. Not validated by itself: ask {@link #complaint}.
 *
 * @param id              lower-case letters, digits and hyphens, so that an auction id ({@code lamp-3}) can be said aloud
 * @param title           for people
 * @param description     for people, in one line or several, or null
 * @param startPriceCents the least first bid
 * @param incrementCents  by how much a bid must exceed the one before, 1 or more
 * @param reserveCents    below this it is not sold, or null
 * @param sale            the terms of a sale of many lots, which the item stands for; null for one thing
 * @param buyNowCents     the price at which a bidder can buy it at once, or null
 * @param currency        the currency in which its prices were entered, or null
 */
public record Item(String id, String title, String description, long startPriceCents, long incrementCents, Long reserveCents, SaleTerms sale,
                   Long buyNowCents, String currency) {
    public static final int ID_CHARS_MAX = 40;
    public static final int TITLE_CHARS_MAX = 120;
    /** {@code ItemCatalogue.ITEMS_MAX} reckons with it. */
    public static final int DESCRIPTION_CHARS_MAX = 400;
    private static final Pattern ID = Pattern.compile("[a-z0-9][a-z0-9-]{0," + (ID_CHARS_MAX - 1) + "}");

    /** One thing. */
    public static Item of(String id, String title, String description, long startPriceCents, long incrementCents, Long reserveCents) {
        return new Item(id, title, description, startPriceCents, incrementCents, reserveCents, null, null, null);
    }

    /** A sale of many lots, whose list stands in its own log. */
    public static Item ofSale(String id, String title, SaleTerms terms) {
        return new Item(id, title, null, 0, 1, null, terms, null, null);
    }

    /** The first of {@link #faults} in words; empty if it can be auctioned. It may name the reserve. */
    public Optional<String> complaint() {
        return fault().map(ItemFault::sentence);
    }

    /** The first of {@link #faults}; empty if it can be auctioned. */
    public Optional<ItemFault> fault() {
        return faults().stream().findFirst();
    }

    /** Each thing that is wrong with it. */
    public List<ItemFault> faults() {
        return Stream.of(other(idComplaint()), other(titleComplaint()), other(descriptionComplaint()),
                amountFault(Amount.START_PRICE, startPriceCents, 0), amountFault(Amount.INCREMENT, incrementCents, 1), amountFault(Amount.RESERVE, reserveCents, 0),
                buyNowFault(), other(currencyComplaint()), other(sale == null ? Optional.empty() : sale.complaint()))
                .flatMap(Optional::stream).toList();
    }

    private static Optional<ItemFault> other(Optional<String> complaint) {
        return complaint.map(ItemFault.Other::new);
    }

    private Optional<ItemFault> buyNowFault() {
        return buyNowCents == null ? Optional.empty() : amountFault(Amount.BUY_NOW, buyNowCents, 1)
                .or(() -> PriceRules.checkBuyNow(buyNowCents, startPriceCents, reserveCents == null ? 0 : reserveCents));
    }

    private Optional<String> currencyComplaint() {
        return SaleTerms.isCurrency(currencyOrEmpty()) ? Optional.empty() : Optional.of("the currency must be a symbol or a short code, such as EUR");
    }

    /** Returns this item in a currency, or as it is if that is empty. */
    public Item in(String other) {
        return other.isEmpty() ? this : new Item(id, title, description, startPriceCents, incrementCents, reserveCents, sale, buyNowCents, other);
    }

    public String currencyOrEmpty() {
        return currency == null ? "" : currency;
    }

    private Optional<String> idComplaint() {
        return isId(id) ? Optional.empty() : Optional.of("id '" + shown(id) + "' is not an item id; use up to "
                + ID_CHARS_MAX + " lower-case letters, digits and hyphens, such as lamp or brass-sextant");
    }

    private Optional<String> titleComplaint() {
        Optional<String> text = textComplaint("title", title, TITLE_CHARS_MAX);
        return text.isEmpty() && title.isBlank() ? Optional.of("title is blank; enter a title") : text;
    }

    /** It may have several lines. */
    private Optional<String> descriptionComplaint() {
        return description == null ? Optional.empty() : textComplaint("description", description.replace('\n', ' '), DESCRIPTION_CHARS_MAX);
    }

    private static Optional<String> textComplaint(String field, String text, int charsMax) {
        if (text == null) {
            return Optional.of(field + " is missing; enter a few words");
        }
        if (text.length() > charsMax) {
            return Optional.of(field + " has " + text.length() + " characters, but at most " + charsMax + " are allowed; shorten it");
        }
        boolean control = text.chars().anyMatch(Character::isISOControl);
        return control ? Optional.of(field + " contains a control character; use plain text") : Optional.empty();
    }

    private static Optional<ItemFault> amountFault(Amount amount, Long cents, long centsMin) {
        boolean valid = cents == null || cents >= centsMin && cents <= Money.AMOUNT_CENTS_MAX;
        return valid ? Optional.empty() : Optional.of(new ItemFault.OutOfRange(amount, cents, centsMin));
    }

    /** Returns true if the text has the form of an item's ID. */
    public static boolean isId(String text) {
        return text != null && ID.matcher(text).matches();
    }

    /** Shortens a text that was given as an ID, for use in a message. */
    public static String shown(String text) {
        return text == null ? "" : text.length() <= ID_CHARS_MAX ? text : text.substring(0, ID_CHARS_MAX) + "...";
    }

    /** The same item with another start price or reserve; null keeps the item's own. A buy-now price below either is dropped. */
    public Item withPrices(Long otherStartPriceCents, Long otherReserveCents) {
        Item priced = new Item(id, title, description, otherStartPriceCents == null ? startPriceCents : otherStartPriceCents, incrementCents,
                otherReserveCents == null ? reserveCents : otherReserveCents, sale, buyNowCents, currency);
        return priced.buyNowFault().isPresent() ? priced.withBuyNow(null) : priced;
    }

    /** Returns the same item with this buy-now price, or without one for null. */
    public Item withBuyNow(Long cents) {
        return new Item(id, title, description, startPriceCents, incrementCents, reserveCents, sale, cents, currency);
    }

    public JsonObject toJson() {
        return Json.object("id", id, "title", title, "description", description, "startPriceCents", startPriceCents, "incrementCents", incrementCents,
            "reserveCents", reserveCents, "sale", sale == null ? null : sale.toJson(), "buyNowCents", buyNowCents, "currency", currency);
    }

    /** Reads and validates. Unknown fields are ignored. */
    public static Item fromJson(JsonFields json) throws MalformedException {
        Item item = new Item(json.text("id", Integer.MAX_VALUE), json.text("title", Integer.MAX_VALUE),
                json.textOr("description", Integer.MAX_VALUE, null), json.number("startPriceCents"), json.number("incrementCents"),
                json.numberOr("reserveCents", null), json.has("sale") ? SaleTerms.fromJson(json.object("sale", "the sale's terms")) : null,
                json.numberOr("buyNowCents", null), json.textOr("currency", Integer.MAX_VALUE, null));
        Optional<String> complaint = item.complaint();
        if (complaint.isPresent()) {
            throw new MalformedException(complaint.get());
        }
        return item;
    }
}
