package org.gavel.protocol.ledger;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Encodes and decodes entries. Decoding checks their shape and limits, and refuses unknown fields. */
public final class EntryJson {
    public static final int TEXT_CHARS_MAX = 200;
    public static final int NAMES_MAX = 100;
    public static final int LOTS_MAX = 1_000;
    public static final int CURRENCIES_MAX = 16;
    /** The size limit of an encoded {@link Change}. */
    public static final int BYTES_MAX = 48_000;

    private static final int ID_CHARS_MAX = AuctionTerms.AUCTION_ID_CHARS_MAX;

    private EntryJson() {}

    public static JsonObject toJson(LedgerEntry entry) {
        return Json.object(
                "number",
                entry.number(),
                "by",
                entry.by().toString(),
                "byName",
                entry.byName(),
                "atMs",
                entry.atMs(),
                "reason",
                entry.reason(),
                "change",
                toJson(entry.change()));
    }

    public static JsonObject toJson(Change change) {
        if (change instanceof Change.Exclusion it) {
            return Json.object("kind", it.excluded() ? "exclusion" : "inclusion", "saleId", it.saleId());
        }
        JsonObject json = Json.addComponents(Json.object("kind", kind(change)), (Record) change);
        if (change instanceof Change.PaperBid it && it.behindCents() == 0) {
            json.remove("behindCents");
        } else if (change instanceof Change.Charge it) {
            json.remove("isAsked");
            Json.add(json, "asked", it.isAsked() ? null : false);
        }
        return json;
    }

    private static String kind(Change change) {
        if (change instanceof Change.Voiding) {
            return "void";
        }
        return change instanceof Change.PaperBid
                ? "paper-bid"
                : change.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }

    public static LedgerEntry entry(JsonFields json) throws MalformedException {
        only(json, "number", "by", "byName", "atMs", "reason", "change");
        return new LedgerEntry(
                (int) number(json, "number", 1, Integer.MAX_VALUE),
                json.uid("by"),
                json.textOr("byName", TEXT_CHARS_MAX, ""),
                json.number("atMs"),
                json.textOr("reason", TEXT_CHARS_MAX, ""),
                change(json.object("change", "the change")));
    }

    public static Change change(JsonFields json) throws MalformedException {
        String kind = json.text("kind", TEXT_CHARS_MAX);
        Change change =
                switch (kind) {
                    case "correction" ->
                        correction(only(json, "kind", "hammer", "buyer", "priceCents", "secondChance"));
                    case "void" -> new Change.Voiding(hammer(only(json, "kind", "hammer")));
                    case "paper-bid" ->
                        new Change.PaperBid(
                                hammer(only(json, "kind", "hammer", "bidder", "cents", "behindCents")),
                                bidder(json, "bidder"),
                                number(json, "cents", 0, Money.AMOUNT_CENTS_MAX),
                                json.has("behindCents") ? number(json, "behindCents", 1, Money.AMOUNT_CENTS_MAX) : 0);
                    case "naming" ->
                        new Change.Naming(
                                some(only(json, "kind", "names").list("names", NAMES_MAX, EntryJson::newName)));
                    case "charge" -> charge(only(json, "kind", "guest", "title", "amount", "asked"));
                    case "payment" -> payment(only(json, "kind", "guest", "method", "amounts", "seen"));
                    case "collection" -> collection(only(json, "kind", "guest", "lots"));
                    case "exclusion", "inclusion" ->
                        new Change.Exclusion(
                                line(only(json, "kind", "saleId"), "saleId", ID_CHARS_MAX), kind.equals("exclusion"));
                    case "cancellation" ->
                        new Change.Cancellation(line(only(json, "kind", "saleId"), "saleId", ID_CHARS_MAX));
                    case "merge" ->
                        new Change.Merge(bidder(only(json, "kind", "from", "into"), "from"), bidder(json, "into"));
                    case "title" -> new Change.Title(line(only(json, "kind", "title"), "title", TEXT_CHARS_MAX));
                    case "reversal" ->
                        new Change.Reversal((int) number(only(json, "kind", "number"), "number", 1, Integer.MAX_VALUE));
                    default ->
                        throw new MalformedException("the ledger has no entry of the kind " + PlainText.line(kind));
                };
        if (JsonFields.bytes(toJson(change)).length > BYTES_MAX) {
            throw new MalformedException("an entry has at most " + BYTES_MAX + " bytes; split it into several");
        }
        return change;
    }

    private static Change correction(JsonFields json) throws MalformedException {
        if (!json.has("buyer") && !json.has("priceCents")) {
            throw new MalformedException("a correction needs a buyer, a price or both");
        }
        return new Change.Correction(
                hammer(json),
                json.has("buyer") ? bidder(json, "buyer") : null,
                json.has("priceCents") ? number(json, "priceCents", 0, Money.AMOUNT_CENTS_MAX) : null,
                json.has("secondChance") ? json.flagOr("secondChance", false) : null);
    }

    private static Change.NewName newName(JsonFields json) throws MalformedException {
        return new Change.NewName(bidder(only(json, "bidder", "name"), "bidder"), line(json, "name", Names.CHARS_MAX));
    }

    private static Change charge(JsonFields json) throws MalformedException {
        Amount amount = amount(json.object("amount", "the amount"));
        if (amount.cents() < 0) {
            throw new MalformedException("a charge cannot be negative; reverse the wrong entry instead");
        }
        return new Change.Charge(
                bidder(json, "guest"), line(json, "title", TEXT_CHARS_MAX), amount, json.flagOr("asked", true));
    }

    private static Change payment(JsonFields json) throws MalformedException {
        return new Change.Payment(
                bidder(json, "guest"),
                json.word("method", PaymentMethod.class),
                some(json.list("amounts", CURRENCIES_MAX, EntryJson::amount)),
                (int) number(json, "seen", 0, Integer.MAX_VALUE));
    }

    private static Change collection(JsonFields json) throws MalformedException {
        List<String> lots = new ArrayList<>();
        for (JsonElement lot : json.array("lots", LOTS_MAX)) {
            lots.add(JsonFields.of(Json.object("lot", lot), "a lot").text("lot", 2 * ID_CHARS_MAX));
        }
        return new Change.Collection(bidder(json, "guest"), some(lots));
    }

    private static Hammer hammer(JsonFields parent) throws MalformedException {
        JsonFields json = only(parent.object("hammer", "the hammer"), "saleId", "lot", "count", "buyer", "priceCents");
        return new Hammer(
                json.text("saleId", ID_CHARS_MAX),
                json.text("lot", ID_CHARS_MAX),
                number(json, "count", 0, Long.MAX_VALUE),
                json.uid("buyer"),
                number(json, "priceCents", 0, Money.AMOUNT_CENTS_MAX));
    }

    private static Bidder bidder(JsonFields parent, String field) throws MalformedException {
        JsonFields json = only(parent.object(field, "the " + field), "saleId", "id", "paddle", "name");
        if (json.uid("id").isNobody()) {
            throw new MalformedException("the " + field + " has no ID");
        }
        return new Bidder(
                json.text("saleId", ID_CHARS_MAX),
                json.uid("id"),
                (int) number(json, "paddle", 0, Integer.MAX_VALUE),
                json.text("name", TEXT_CHARS_MAX));
    }

    private static Amount amount(JsonFields json) throws MalformedException {
        long cents = number(only(json, "cents", "currency"), "cents", -Money.AMOUNT_CENTS_MAX, Money.AMOUNT_CENTS_MAX);
        if (cents == 0) {
            throw new MalformedException("the amount is 0; give a higher one");
        }
        String currency = json.text("currency", SaleTerms.CURRENCY_CHARS_MAX);
        return new Amount(cents, currency.isEmpty() ? "" : line(json, "currency", SaleTerms.CURRENCY_CHARS_MAX));
    }

    private static long number(JsonFields json, String field, long min, long max) throws MalformedException {
        long number = json.number(field);
        if (number < min || number > max) {
            throw new MalformedException(field + " must be " + min + " to " + max + ", not " + number);
        }
        return number;
    }

    private static String line(JsonFields json, String field, int charsMax) throws MalformedException {
        String text = json.text(field, charsMax);
        if (text.isBlank() || text.chars().anyMatch(Character::isISOControl)) {
            throw new MalformedException("the " + field + " must be one line of 1 to " + charsMax + " characters");
        }
        return text;
    }

    private static <T> List<T> some(List<T> all) throws MalformedException {
        if (all.isEmpty()) {
            throw new MalformedException("the entry's list is empty, so it would change nothing");
        }
        return all;
    }

    private static JsonFields only(JsonFields json, String... fields) throws MalformedException {
        for (String name : json.names()) {
            if (!List.of(fields).contains(name)) {
                throw new MalformedException("the entry has an unknown field: " + PlainText.line(name));
            }
        }
        return json;
    }
}
