package org.gavel.protocol.client;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Adds the sentence that users read to an outcome, which arrives with only the code and arguments of its reason. */
final class ReasonSentences {
    private ReasonSentences() {}

    /** Reads the reason of an outcome that has this code. If the arguments are unreadable, the code alone is used. */
    static Reason read(byte[] outcome, String code) {
        try {
            return Reason.fromJson(JsonFields.parse(outcome, "the outcome"));
        } catch (MalformedException e) {
            return new Reason(code, List.of(), "");
        }
    }

    /** Returns the outcome's JSON with the sentence of the reason. Invalid JSON is returned unchanged. */
    static String addTo(byte[] outcome, Reason reason) {
        String json = new String(outcome, StandardCharsets.UTF_8);
        try {
            return withSentence(JsonParser.parseString(json).getAsJsonObject(), reason.sentence())
                    .toString();
        } catch (JsonParseException e) {
            return json;
        }
    }

    /**
     * Copies the object and puts the sentence in front of the code. The order of the fields is kept, because the record
     * of a finished sale must stay last. That record repeats the reason of the result, so it gets the sentence too.
     */
    private static JsonObject withSentence(JsonObject object, String sentence) {
        JsonObject copy = new JsonObject();
        for (Map.Entry<String, JsonElement> field : object.entrySet()) {
            String name = field.getKey();
            JsonElement value = field.getValue();
            if (name.equals(Reason.CODE_FIELD)) {
                copy.addProperty(Reason.TEXT_FIELD, sentence);
            }
            boolean saleRecord = name.equals("record") && value.isJsonObject();
            copy.add(name, saleRecord ? withSentence(value.getAsJsonObject(), sentence) : value);
        }
        return copy;
    }
}
