package org.gavel.node.server.state.command;

import com.google.gson.JsonArray;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.client.requests.StoredRefusal;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Worded;

/**
 * What the ring made of the last requests of clients, by request id, but for starts that it accepted: their auctions
 * answer for them. A request that comes again, to whichever INM, gets the same answer and changes nothing more.
 */
public final class RequestAnswers {
    /** Clients ask again after a second, so the oldest are long known. */
    public static final int KEPT_MAX = 1_024;
    /** Longer sentences repeat what somebody made up, and would fill every snapshot. */
    public static final int REASON_CHARS_MAX = 400;

    private static final String TOO_LONG = "the request was refused; the reason is too long to be stored";

    /**
     * One answer.
     *
     * @param reason why the request was refused; empty if it was carried out
     * @param result what the client has to be told about a change of the catalogue, or the code of a refusal that has
     *     one; otherwise empty
     */
    public record Answer(String reason, String result) {}

    /** Oldest first. */
    private final Map<String, Answer> answers = BoundedCollections.map(KEPT_MAX);

    /**
     * Returns the accepted requests that another table has never had. A full one may have forgotten those before the
     * last that both know.
     */
    public Set<String> missingIn(RequestAnswers other) {
        Set<String> missing = new HashSet<>();
        answers.forEach((id, answer) -> {
            if (!other.answers.containsKey(id) && answer.reason().isEmpty()) {
                missing.add(id);
            } else if (other.answers.containsKey(id) && other.answers.size() >= KEPT_MAX) {
                missing.clear();
            }
        });
        return missing;
    }

    public void put(String requestId, RingOutcome outcome, RefusalCode code) {
        String reason = outcome.reason().length() <= REASON_CHARS_MAX ? outcome.reason() : TOO_LONG;
        answers.putIfAbsent(requestId, new Answer(reason, code == RefusalCode.OTHER ? "" : code.word()));
    }

    public void putResult(String requestId, String result) {
        answers.put(requestId, new Answer("", result));
    }

    /** Of the request that a command of this type carries. */
    public Optional<RingOutcome> of(String requestId, String type) {
        return Optional.ofNullable(answers.get(requestId))
                .map(Answer::reason)
                .map(reason -> new RingOutcome(type, reason.isEmpty(), "", 0, "", true, reason));
    }

    public String resultOf(String requestId) {
        return answers.containsKey(requestId) ? answers.get(requestId).result() : "";
    }

    /** Returns the code of a refusal. An unknown ID is stored without its code, as every release has stored it. */
    public RefusalCode refusalCodeOf(String requestId) {
        Answer answer = answers.get(requestId);
        return answer == null
                ? RefusalCode.OTHER
                : Worded.findOr(
                        RefusalCode.class,
                        answer.result(),
                        StoredRefusal.read(answer.reason()).code());
    }

    public JsonArray toJson() {
        return Json.array(
                answers.entrySet(),
                one -> Json.object(
                        "requestId",
                        one.getKey(),
                        "reason",
                        one.getValue().reason(),
                        "result",
                        one.getValue().result().isEmpty()
                                ? null
                                : one.getValue().result()));
    }

    public static Map<String, Answer> fromJson(List<JsonFields> all) throws MalformedException {
        Map<String, Answer> read = new LinkedHashMap<>();
        for (JsonFields one : all) {
            read.put(
                    one.text("requestId", RingCommand.REQUEST_ID_CHARS_MAX),
                    new Answer(
                            one.text("reason", REASON_CHARS_MAX), one.textOr("result", ItemCatalogue.ITEMS_MAX, "")));
        }
        return read;
    }

    public void replaceAll(Map<String, Answer> restored) {
        answers.clear();
        answers.putAll(restored);
    }
}
