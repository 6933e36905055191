package org.gavel.node.verification.linearizability;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.gavel.node.text.Spelling;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The fields of a request or an answer. Histories come from different programs, so several notations are accepted:
 * amounts in cents ({@code priceCents}) or as decimals ({@code price}), clients by ID or by name, and
 * {@code "result":"accepted"} or {@code "accepted":true}.
 */
record HistoryValue(JsonFields in, ClientIds parties) {
    static final int NAME_CHARS_MAX = 200;
    private static final int KEYWORD_CHARS_MAX = 20;
    /** How far floating-point error may move an amount away from a whole number of cents. */
    private static final BigDecimal ROUNDING_MAX = new BigDecimal("0.000001");

    private static final Set<String> KNOWN = Set.of(
            "time",
            "process",
            "type",
            "op",
            "client",
            "auction",
            "value",
            "reason",
            "amount",
            "amountCents",
            "result",
            "accepted",
            "seq",
            "price",
            "priceCents",
            "minimum",
            "minimumCents",
            "bids",
            "leader",
            "winner",
            "sold",
            "cancelled",
            "startPrice",
            "startPriceCents",
            "increment",
            "incrementCents",
            "reserve",
            "reserveCents",
            Terms.RESERVE_HIDDEN,
            "buyNow",
            "buyNowCents",
            "by",
            "seller",
            "way",
            "steps",
            "rules",
            "lots",
            "lot",
            "paddle");

    boolean has(String name) {
        return in.has(name);
    }

    /** Returns the fields that the checker does not use. */
    List<String> unknown() {
        List<String> unknown = List.of();
        for (String name : in.names()) {
            if (!KNOWN.contains(name)) {
                unknown = unknown.isEmpty() ? new ArrayList<>() : unknown;
                unknown.add(name);
            }
        }
        return unknown;
    }

    /** Returns the known field of which the unknown one is probably a misspelling. */
    static Optional<String> meant(String unknown) {
        return Spelling.nearest(unknown, KNOWN);
    }

    /** Returns whether the field is present, even as null. A null winner is an answer too: nobody has won. */
    boolean names(String name) {
        return in.has(name)
                || StreamSupport.stream(in.names().spliterator(), false).anyMatch(name::equals);
    }

    /** @param amount the field's name without the suffix 'Cents' */
    boolean hasCents(String amount) {
        return in.has(amount) || in.has(amount + "Cents");
    }

    long cents(String amount) throws MalformedException {
        if (in.has(amount + "Cents")) {
            return in.number(amount + "Cents");
        }
        if (!in.has(amount)) {
            throw new MalformedException(
                    amount + " is missing; write \"" + amount + "\":12.50 or \"" + amount + "Cents\":1250");
        }
        JsonElement value = in.raw(amount);
        try {
            JsonPrimitive plain = value.getAsJsonPrimitive();
            return plain.isNumber() ? cents(plain.getAsBigDecimal()) : Money.parseFromFile(plain.getAsString());
        } catch (IllegalStateException | IllegalArgumentException | ArithmeticException e) {
            throw new MalformedException(
                    amount + " is " + value + ", which is not an amount; write \"" + amount + "\":12.50 or \"" + amount
                            + "Cents\":1250",
                    e);
        }
    }

    private static long cents(BigDecimal amount) {
        BigDecimal cents = amount.movePointRight(2);
        BigDecimal whole = cents.setScale(0, RoundingMode.HALF_EVEN);
        if (cents.subtract(whole).abs().compareTo(ROUNDING_MAX) > 0) {
            throw new ArithmeticException("fraction of a cent");
        }
        return whole.longValueExact();
    }

    Long centsOr(String amount, Long fallback) throws MalformedException {
        return hasCents(amount) ? Long.valueOf(cents(amount)) : fallback;
    }

    Long numberOr(String name, long fallback) throws MalformedException {
        return in.numberOr(name, fallback);
    }

    String text(String name, int charsMax) throws MalformedException {
        return in.text(name, charsMax);
    }

    /** Returns the objects in an array field, or an empty list if the field is missing. */
    List<HistoryValue> objects(String name, int countMax) throws MalformedException {
        return in.objects(name, countMax).stream()
                .map(one -> new HistoryValue(one, parties))
                .toList();
    }

    boolean flagOr(String name, boolean fallback) throws MalformedException {
        return in.flagOr(name, fallback);
    }

    /** Returns the client that a field names, or {@code Uid.NOBODY} if the field is missing. */
    Uid party(String name) throws MalformedException {
        return parties.of(in.textOr(name, NAME_CHARS_MAX, ""));
    }

    boolean accepted() throws MalformedException {
        if (!in.has("result")) {
            if (!in.has("accepted")) {
                throw new MalformedException(
                        "the answer is missing; write \"result\":\"accepted\" or \"result\":\"rejected\"");
            }
            return in.flagOr("accepted", false);
        }
        String result = in.text("result", KEYWORD_CHARS_MAX);
        if (!result.equals("accepted") && !result.equals("rejected")) {
            throw new MalformedException("the result must be accepted or rejected, not '" + result + "'");
        }
        return result.equals("accepted");
    }
}
