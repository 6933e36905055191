package org.gavel.protocol.auction;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.gavel.protocol.auction.codec.JsonBytes;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The currency that a command names for its amounts. It is the command's first field, so that the auctioneer need not
 * parse other commands. The auctioneer marks a command in a wrong currency, and every replica then rejects it. A log
 * therefore replays to the same results even if a later version knows more spellings.
 */
public final class NamedCurrency {
    private static final String NAMED = "namedCurrency";
    private static final String OBJECTION = "wrongCurrency";
    private static final byte[] NAMED_FIRST = first(NAMED);
    private static final byte[] OBJECTION_FIRST = first(OBJECTION);
    private static final int TEXT_CHARS_MAX = 400;

    private NamedCurrency() {}

    private static byte[] first(String field) {
        return ("{\"" + field + "\":").getBytes(StandardCharsets.US_ASCII);
    }

    static byte[] add(String currency, byte[] command) {
        return currency.isEmpty() ? command : prepend(NAMED, currency, command);
    }

    private static byte[] prepend(String field, String value, byte[] command) {
        byte[] head = JsonFields.bytes(Json.object(field, value));
        return ByteBuffer.allocate(head.length + command.length - 1)
                .put(head, 0, head.length - 1)
                .put((byte) ',')
                .put(command, 1, command.length - 1)
                .array();
    }

    public static boolean isIn(byte[] command) {
        return JsonBytes.startsWith(command, 0, NAMED_FIRST);
    }

    /** Returns a command that {@link #isIn names a currency}, with a mark if that is not the auction's. */
    public static byte[] checked(byte[] command, String currency) {
        Optional<String> objection;
        try {
            JsonFields fields = JsonFields.parse(command, "the command");
            String named = fields.text(NAMED, TEXT_CHARS_MAX);
            boolean isList = SaleAction.LOTS.word().equals(fields.textOr("type", TEXT_CHARS_MAX, ""));
            // A sale without a currency would otherwise add up lists in several.
            objection = isList && currency.isBlank()
                    ? Optional.of(PlainText.line("these prices are in " + named + ", but the sale has no currency; give"
                            + " it one with the clerk's command 'currency', or write the numbers alone"))
                    : Currencies.objection(named, currency);
        } catch (MalformedException e) {
            objection = Optional.of("the currency cannot be read");
        }
        return objection.map(text -> prepend(OBJECTION, text, command)).orElse(command);
    }

    /**
     * Returns the reason for rejecting the command that extends from {@code start}, if the auctioneer has marked it.
     */
    public static Optional<Reason> rejection(byte[] bytes, int start) throws MalformedException {
        if (!JsonBytes.startsWith(bytes, start, OBJECTION_FIRST)) {
            return Optional.empty();
        }
        JsonFields command = JsonFields.parse(Arrays.copyOfRange(bytes, start, bytes.length), "the command");
        return Optional.of(ReasonCode.WRONG_CURRENCY.with(command.text(OBJECTION, TEXT_CHARS_MAX)));
    }
}
