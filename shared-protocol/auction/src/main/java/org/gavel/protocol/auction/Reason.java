package org.gavel.protocol.auction;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import org.gavel.protocol.auction.codec.FlatJsonWriter;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Explains an outcome: why a command was rejected, or how an auction ended.
 *
 * <p>Clients replay the log of a sale and compare their outcomes with the nodes' byte for byte. The rules therefore
 * produce only a code and its arguments, and {@link #sentence} turns them into words where they are shown.
 *
 * @param code the code of a {@link ReasonCode}, or empty if the reason is only text
 * @param arguments the values that the sentence mentions, such as amounts in cents or lot numbers
 * @param text words that are shown as they are, such as a clerk's explanation or a sentence in data that was stored
 *     without a code; otherwise empty
 */
public record Reason(String code, List<String> arguments, String text) {
    /** The reason of an outcome that needs no explanation. */
    public static final Reason NONE = new Reason("", List.of(), "");

    public static final String TEXT_FIELD = "reason";
    public static final String CODE_FIELD = "reasonCode";
    public static final String ARGUMENTS_FIELD = "reasonArgs";

    private static final int TEXT_CHARS_MAX = 4_000;

    public Reason {
        arguments = List.copyOf(arguments);
    }

    /** Returns a reason that has no code and is shown as it is. */
    public static Reason ofText(String text) {
        return text.isEmpty() ? NONE : new Reason("", List.of(), text);
    }

    /**
     * Returns the reason why the auction cannot read a command, with the mistake spelled out. The replicated outcome
     * has only the code, so the sender of the command finds the mistake by parsing its own copy.
     */
    public static Reason ofMalformed(byte[] command) {
        try {
            AuctionCommand.parse(command);
            return ReasonCode.MALFORMED_COMMAND.with(); // Only the node's version finds a mistake.
        } catch (MalformedException e) {
            return new Reason(ReasonCode.MALFORMED_COMMAND.code(), List.of(), e.getMessage() + "; nothing was changed");
        }
    }

    /** Returns the reason in words, or an empty string for {@link #NONE}. An unknown code is shown as it is. */
    public String sentence() {
        return sentence(Money::format);
    }

    /** Returns the reason in words, with its amounts written by {@code money}. */
    public String sentence(LongFunction<String> money) {
        if (!text.isEmpty() || code.isEmpty()) {
            return text;
        }
        return ReasonCode.find(code)
                .map(known -> known.sentence(arguments, money))
                .orElseGet(() -> arguments.isEmpty() ? code : code + " (" + String.join(", ", arguments) + ")");
    }

    /** Returns true if this reason has the code, or the text that an earlier release stored in its place. */
    public boolean is(ReasonCode other) {
        return code.equals(other.code()) || OlderReasons.means(text, other);
    }

    /** Returns this reason without the reserve, which stored outcomes have as an argument or in their text. */
    public Reason withoutReserve() {
        return is(ReasonCode.RESERVE_NOT_REACHED) ? ReasonCode.RESERVE_NOT_REACHED.with() : this;
    }

    /** Reads the reason from the fields of an outcome or a snapshot. Any of the fields may be missing. */
    public static Reason fromJson(JsonFields json) throws MalformedException {
        List<String> arguments = new ArrayList<>();
        if (json.has(ARGUMENTS_FIELD)) {
            if (!json.raw(ARGUMENTS_FIELD).isJsonArray()) {
                throw new MalformedException(ARGUMENTS_FIELD + " is not an array");
            }
            for (JsonElement argument : json.raw(ARGUMENTS_FIELD).getAsJsonArray()) {
                if (!argument.isJsonPrimitive()) {
                    throw new MalformedException(ARGUMENTS_FIELD + " contains something other than strings");
                }
                arguments.add(argument.getAsString());
            }
        }
        return new Reason(
                json.textOr(CODE_FIELD, TEXT_CHARS_MAX, ""), arguments, json.textOr(TEXT_FIELD, TEXT_CHARS_MAX, ""));
    }

    /** Adds the fields that are not empty to a JSON object, and returns that object. */
    public JsonObject addTo(JsonObject json) {
        return Json.add(
                json,
                TEXT_FIELD,
                text.isEmpty() ? null : text,
                CODE_FIELD,
                code.isEmpty() ? null : code,
                ARGUMENTS_FIELD,
                arguments.isEmpty() ? null : Json.array(arguments, argument -> argument));
    }

    /** Is written out for the same reason as {@link CommandId#equals}. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Reason that
                && Objects.equals(code, that.code)
                && arguments.equals(that.arguments)
                && Objects.equals(text, that.text);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * Objects.hashCode(code) + arguments.hashCode()) + Objects.hashCode(text);
    }

    void writeTo(FlatJsonWriter json) {
        if (!text.isEmpty()) {
            json.field(TEXT_FIELD, text);
        }
        if (!code.isEmpty()) {
            json.field(CODE_FIELD, code);
        }
        if (!arguments.isEmpty()) {
            json.field(ARGUMENTS_FIELD, arguments);
        }
    }
}
