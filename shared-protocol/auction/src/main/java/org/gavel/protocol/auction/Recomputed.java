package org.gavel.protocol.auction;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.gavel.protocol.auction.codec.FlatJsonWriter;
import org.gavel.protocol.auction.codec.JsonBytes;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The lots whose prices a command has worked out from the history. A node attaches them to the outcome, for the
 * replicas of clients, which have no history. They contain maxima, so a client's session takes them off again.
 *
 * @param undone what an undo took back, or null
 */
public record Recomputed(List<LotState> lots, Undone undone) {

    public static final Recomputed NOTHING = new Recomputed(List.of(), null);

    private static final byte[] PREFIX = "{\"recomputed\":\"".getBytes(StandardCharsets.US_ASCII);

    /** Makes this the first field of an outcome. */
    public byte[] attachTo(byte[] outcome) {
        if (lots.isEmpty()) {
            return outcome;
        }
        FlatJsonWriter what = new FlatJsonWriter().field("lots", lots.size());
        if (undone != null) {
            undone.writeTo(what);
        }
        JsonObject json = JsonParser.parseString(new String(what.bytes(), StandardCharsets.UTF_8))
                .getAsJsonObject();
        json.add("lots", Json.array(lots, lot -> lot.withLot(lot.lot().withoutDetails())
                .toJson()));
        byte[] encoded = Base64.getEncoder().encode(JsonFields.bytes(json));
        return ByteBuffer.allocate(PREFIX.length + encoded.length + 1 + outcome.length)
                .put(PREFIX)
                .put(encoded)
                .put((byte) '"')
                .put((byte) ',')
                .put(outcome, 1, outcome.length - 1)
                .array();
    }

    /** Returns the outcome without that field. */
    public static byte[] detachedFrom(byte[] outcome) {
        int end = endIn(outcome);
        if (end < 0) {
            return outcome;
        }
        byte[] rest = Arrays.copyOfRange(outcome, end + 1, outcome.length);
        rest[0] = '{';
        return rest;
    }

    /** If the field is unreadable, the replica's outcome differs from the node's, and the client loads a snapshot. */
    public static Recomputed in(byte[] outcome) {
        int end = endIn(outcome);
        if (end < 0) {
            return NOTHING;
        }
        try {
            JsonFields json = JsonFields.parse(
                    Base64.getDecoder().decode(Arrays.copyOfRange(outcome, PREFIX.length, end)), "the outcome");
            return new Recomputed(json.list("lots", SaleWord.LOTS_MAX, LotState::fromJson), Undone.fromJson(json));
        } catch (MalformedException | IllegalArgumentException e) {
            return NOTHING;
        }
    }

    /** Returns the position of the field's closing quote, or -1. */
    private static int endIn(byte[] outcome) {
        return outcome.length > PREFIX.length && JsonBytes.startsWith(outcome, 0, PREFIX)
                ? IntStream.range(PREFIX.length, outcome.length - 1)
                        .filter(at -> outcome[at] == '"')
                        .findFirst()
                        .orElse(-1)
                : -1;
    }
}
