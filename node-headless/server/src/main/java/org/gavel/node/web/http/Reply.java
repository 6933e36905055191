package org.gavel.node.web.http;

import com.google.gson.JsonElement;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Describes a response. Clients must not store it, unless {@link #cacheFor} or {@link #immutable} is called. */
public final class Reply {
    private final int status;
    private final Content content;
    private final Map<String, String> headers = new LinkedHashMap<>();

    /** Says where the response's body comes from. */
    sealed interface Content {}

    /** Is compressed if the client accepts that. */
    record Text(Body body) implements Content {}

    /** Is sent as it is. */
    record Bytes(byte[] bytes) implements Content {}

    /** Is read from disk piece by piece. */
    record File(Path path) implements Content {}

    /** Is written by the route for as long as it likes. */
    record Events(Consumer<EventSink> source) implements Content {}

    private Reply(int status, String type, Content content) {
        this.status = status;
        this.content = content;
        headers.put("Cache-Control", "no-store");
        if (type != null) {
            headers.put("Content-Type", type);
        }
    }

    /** Returns a reply with text, which is compressed for clients that accept it. */
    public static Reply of(int status, String type, Body body) {
        return new Reply(status, type, new Text(body));
    }

    public static Reply json(int status, JsonElement json) {
        return json(status, Body.json(json));
    }

    public static Reply json(int status, Body body) {
        return of(status, "application/json", body);
    }

    /** Returns a reply that is never compressed. */
    public static Reply bytes(int status, String type, byte[] bytes) {
        return new Reply(status, type, new Bytes(bytes));
    }

    /** Returns a reply with a file's content, which is not held in memory. */
    public static Reply file(String type, Path file) {
        return new Reply(200, type, new File(file));
    }

    public static Reply empty(int status) {
        return bytes(status, null, new byte[0]);
    }

    /** Returns a stream of server-sent events. The source may refuse it by throwing a {@link Problem}. */
    public static Reply events(Consumer<EventSink> source) {
        return new Reply(200, "text/event-stream", new Events(source));
    }

    public Reply header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    public Reply cacheFor(long seconds) {
        return header("Cache-Control", "max-age=" + seconds);
    }

    /** Marks content that never changes under its URL. */
    public Reply immutable() {
        return header("Cache-Control", "max-age=31536000, immutable");
    }

    int status() {
        return status;
    }

    Content content() {
        return content;
    }

    Map<String, String> headers() {
        return headers;
    }
}
