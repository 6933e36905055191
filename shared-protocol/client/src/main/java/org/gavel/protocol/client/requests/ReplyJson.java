package org.gavel.protocol.client.requests;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.nio.charset.StandardCharsets;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Reads the JSON of the answer to a request. An answer that cannot be read counts as no answer. */
public final class ReplyJson {
    private static final Gson GSON = new Gson();

    private ReplyJson() {}

    /** Inspects the type in advance, which the first answer would otherwise wait for. */
    public static void prepare(Class<?> type) {
        GSON.getAdapter(type);
    }

    public static <T> T read(String body, Class<T> type) {
        try {
            T value = GSON.fromJson(body, type);
            if (value != null) {
                return value;
            }
        } catch (JsonParseException e) {
            throw new NoAnswerException("the manager's answer cannot be read: " + e.getMessage());
        }
        throw new NoAnswerException("the manager's answer is empty");
    }

    public static <T> T parse(String body, JsonFields.Reader<T> reader) {
        try {
            return reader.read(JsonFields.parse(body.getBytes(StandardCharsets.UTF_8), "the answer"));
        } catch (MalformedException e) {
            throw new NoAnswerException("the cluster's answer cannot be read: " + e.getMessage());
        }
    }
}
