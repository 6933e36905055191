package org.gavel.protocol.web;

import com.google.gson.JsonArray;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.identity.Sha256;
import org.gavel.protocol.text.Base32;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The code that a guest types, with the paddle, to sign in. It has 40 bits, which is enough for each web node to limit
 * guesses on its own, so that wrong guesses never have to lock a paddle for everybody. {@link #toString} hides it.
 *
 * @param digits eight digits of {@link Base32}
 */
public record ShortCode(String digits) {
    private static final int LENGTH = 8;

    /** Derives a code from an unpredictable token, which must not be used for anything else. */
    public static ShortCode from(String newToken) {
        long bits = ByteBuffer.wrap(Sha256.of(newToken.getBytes(StandardCharsets.UTF_8)))
                .getLong();
        return new ShortCode(Base32.digits(bits, LENGTH));
    }

    /** Reads what a guest has typed, or returns nothing if it cannot be a code. */
    public static Optional<ShortCode> parse(String typed) {
        return Optional.of(Base32.normalize(typed))
                .filter(digits -> digits.length() == LENGTH && Base32.isDigits(digits))
                .map(ShortCode::new);
    }

    /** Reads the field {@code shortCode} of an object. */
    public static ShortCode within(JsonFields in) throws MalformedException {
        return parse(in.text("shortCode", LENGTH))
                .orElseThrow(() -> new MalformedException("a short code has " + LENGTH + " letters and digits"));
    }

    /** Returns the code as guests see it, such as {@code K7PQ-2M9X}. */
    public String text() {
        return digits.substring(0, LENGTH / 2) + "-" + digits.substring(LENGTH / 2);
    }

    /** Compares two codes in constant time. */
    public boolean matches(ShortCode other) {
        return MessageDigest.isEqual(
                digits.getBytes(StandardCharsets.UTF_8), other.digits.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the value of the field {@code shortCodes}. */
    public static JsonArray toJson(Map<Integer, ShortCode> byPaddle) {
        return Json.array(
                new TreeMap<>(byPaddle).entrySet(),
                one -> Json.object("paddle", one.getKey(), "shortCode", one.getValue().digits));
    }

    /** Reads the field {@code shortCodes} of an object, which may be absent. */
    public static Map<Integer, ShortCode> allWithin(JsonFields outer) throws MalformedException {
        Map<Integer, ShortCode> read = new TreeMap<>();
        for (JsonFields one : outer.objects("shortCodes", SaleWord.PADDLE_MAX)) {
            read.put(WebGuest.paddleIn(one), within(one));
        }
        return read;
    }

    @Override
    public String toString() {
        return "ShortCode[private]";
    }
}
