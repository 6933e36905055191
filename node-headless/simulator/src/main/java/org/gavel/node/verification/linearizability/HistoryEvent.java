package org.gavel.node.verification.linearizability;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import org.gavel.node.files.SavedJson;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * One line of a history (docs/reference/history-checker.md).
 *
 * @param time       as {@link HistoryClock#read} returns it; null: not told. Within a file the order of the lines is the order in time
 * @param process    whose operations never overlap; empty for terms
 * @param type       what the line tells
 * @param op         null for terms, and where an answer leaves it to its call
 * @param auction    id of the auction; null where an answer leaves it to its call
 * @param client     whose identity the operation is made under; NOBODY for terms; null where an answer leaves it to its call
 * @param value      what was asked, or answered
 */
record HistoryEvent(Double time, String process, Type type, Op op, String auction, Uid client, HistoryValue value) {
    /** Where a history tells of one auction only, it need not name it. */
    static final String THE_AUCTION = "auction";
    private static final int WORD_CHARS_MAX = 20;

    /** What a line tells. */
    enum Type {
        /** An operation is called. */
        INVOKE,
        /** It was answered. */
        OK,
        /** It certainly did not take effect. */
        FAIL,
        /** Nobody knows whether it took effect, or will. */
        INFO,
        /** No operation: what the auction was started with. */
        TERMS;

        String word() {
            return name().toLowerCase(java.util.Locale.ROOT);
        }

        static Type ofWord(String word) {
            for (Type type : values()) {
                if (type.word().equals(word)) {
                    return type;
                }
            }
            return null;
        }
    }

    static String line(long timeMicros, String process, Type type, Op op, String auction, Uid client, JsonObject value) {
        boolean operation = type != Type.TERMS;
        return new String(JsonFields.bytes(Json.object("time", timeMicros, "process", operation ? process : null, "type", type.word(), "op", operation ? op.word() : null,
            "client", operation ? client.toString() : null, "auction", auction, "value", value)), StandardCharsets.UTF_8);
    }

    /**
     * Reads one line. What can be known without being said may be missing: process or client where both are the same, the auction where there is one only, and in
     * an answer all that its call has said. What belongs into {@code value} may stand beside it.
     */
    static HistoryEvent parse(String line, ClientIds parties, HistoryClock clock) throws MalformedException {
        JsonFields in = JsonFields.ofFile(json(line), "the line");
        Type type = type(in);
        Double time = clock.read(in.raw("time"));
        HistoryValue fields = new HistoryValue(in, parties);
        String auction = in.textOr("auction", HistoryValue.NAME_CHARS_MAX, null);
        if (type == Type.TERMS) {
            return new HistoryEvent(time, "", type, null, auction == null ? THE_AUCTION : auction, Uid.NOBODY, value(in, parties));
        }
        if (!in.has("process") && !in.has("client")) {
            throw new MalformedException("the line names no client; write \"client\":\"ana\", and add \"process\" if ana has several requests in flight at once");
        }
        String process = in.textOr("process", HistoryValue.NAME_CHARS_MAX, in.textOr("client", HistoryValue.NAME_CHARS_MAX, ""));
        boolean call = type == Type.INVOKE;
        Uid client = in.has("client") ? fields.party("client") : call ? parties.of(process) : null;
        HistoryValue value = value(in, parties);
        return new HistoryEvent(time, process, type, op(in, call, value), auction == null && call ? THE_AUCTION : auction, client, value);
    }

    private static JsonElement json(String line) throws MalformedException {
        try {
            JsonElement json = SavedJson.parseLine(line);
            if (json.isJsonObject()) {
                return json;
            }
        } catch (MalformedException e) {
            throw new MalformedException(e.getMessage() + "; a history has one complete JSON object per line, without [ ] or commas around them", e);
        }
        throw new MalformedException("a history has one complete JSON object per line, without [ ] or commas around them");
    }

    private static Type type(JsonFields in) throws MalformedException {
        if (!in.has("type")) {
            throw new MalformedException("the line: type is missing; write \"type\":\"invoke\" for a request and \"type\":\"ok\" for its answer");
        }
        Type type = Type.ofWord(in.text("type", WORD_CHARS_MAX));
        if (type == null) {
            throw new MalformedException("unknown type " + in.text("type", WORD_CHARS_MAX) + "; use invoke (a request), ok (an answer), fail, info or terms");
        }
        return type;
    }

    private static HistoryValue value(JsonFields in, ClientIds parties) throws MalformedException {
        if (in.has("value") && !in.raw("value").isJsonObject()) {
            throw new MalformedException("its value is " + in.raw("value") + "; use named fields, such as \"amount\":12.50 in a call and \"result\":\"accepted\" in an answer");
        }
        return new HistoryValue(in.has("value") ? in.object("value", "its value") : in, parties);
    }

    private static Op op(JsonFields in, boolean call, HistoryValue value) throws MalformedException {
        if (!in.has("op") && (!call || value.hasCents("amount"))) {
            return call ? Op.BID : null;
        }
        Op op = Op.ofWord(in.text("op", WORD_CHARS_MAX));
        if (op == null) {
            throw new MalformedException("unknown operation " + in.text("op", WORD_CHARS_MAX) + "; use bid, maximum, buy-now, join, leave, result or a clerk's command, such as sold");
        }
        return op;
    }
}
