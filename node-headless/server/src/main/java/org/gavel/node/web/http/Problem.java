package org.gavel.node.web.http;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.eclipse.jetty.http.HttpStatus;
import org.gavel.protocol.wire.Json;

/** Refuses a request. The client receives it as a problem document (RFC 9457). */
public final class Problem extends RuntimeException {
    private static final String TYPE_PREFIX = "/api/v1/openapi.json#problem/";

    private final int status;
    private final String code;
    private final Map<String, String> headers = new LinkedHashMap<>();

    /**
     * Creates a problem.
     *
     * @param code a stable word for programs, such as {@code no-such-sale}
     * @param detail sentences for people, with the cause and the remedy
     */
    public Problem(int status, String code, String detail) {
        super(detail, null, false, false);
        this.status = status;
        this.code = code;
    }

    /** Creates a problem from a message that was written for a terminal, without a capital or a full stop. */
    public static Problem ofMessage(int status, String code, String message) {
        String sentence = message.substring(0, 1).toUpperCase(Locale.ROOT) + message.substring(1);
        return new Problem(status, code, sentence.endsWith(".") ? sentence : sentence + ".");
    }

    /** Refuses a request that is malformed. */
    public static Problem badRequest(String detail) {
        return new Problem(400, "bad-request", detail);
    }

    /** Refuses a request because a limit is reached. */
    public static Problem tooMany(String code, String cause, long retrySeconds) {
        return new Problem(429, code, cause + " Try again in " + retrySeconds + " s.").retryAfter(retrySeconds);
    }

    /** Describes an error that Jetty found before any route saw the request. */
    static Problem ofStatus(int status) {
        return switch (status) {
            case 414 ->
                new Problem(
                        status, "uri-too-long", "The URL is too long. Keep it below " + Limits.HEAD_BYTES + " bytes.");
            case 431 ->
                new Problem(
                        status,
                        "headers-too-large",
                        "The headers are too large. Send at most " + Limits.HEADERS + ", with less than "
                                + Limits.HEAD_BYTES + " bytes in all.");
            case 500 ->
                new Problem(
                        status, "internal-error", "Something unexpected went wrong. The node's log has the details.");
            case 503 ->
                new Problem(status, "unavailable", "This node is shutting down. Use another one.").retryAfter(1);
            default -> new Problem(status, "bad-request", "The request is malformed. Send valid HTTP/1.1.");
        };
    }

    public Problem retryAfter(long seconds) {
        return header("Retry-After", Long.toString(seconds));
    }

    public Problem header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    public int status() {
        return status;
    }

    Reply reply() {
        String title = HttpStatus.getMessage(status);
        Body body = Body.json(Json.object(
                "type", TYPE_PREFIX + code, "title", title, "status", status, "detail", getMessage(), "code", code));
        Reply reply = Reply.of(status, "application/problem+json", body);
        headers.forEach(reply::header);
        return reply;
    }
}
