package org.gavel.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Reads server-sent events on the test's thread. */
public final class EventStream implements AutoCloseable {
    private final InputStream in;
    private final BiConsumer<String, JsonObject> check;
    private final StringBuilder received = new StringBuilder();

    /** Holds one event; its ID may be null. */
    public record Item(String name, String id, JsonObject data) {}

    EventStream(InputStream in, BiConsumer<String, JsonObject> check) {
        this.in = in;
        this.check = check;
    }

    /** Returns the next event, or null at the end of the stream. */
    public Item next() throws IOException {
        Map<String, String> fields = new HashMap<>();
        for (String line = line(); line != null; line = line()) {
            if (line.isEmpty()) {
                JsonObject data = JsonParser.parseString(fields.get("data")).getAsJsonObject();
                check.accept(fields.get("event"), data);
                return new Item(fields.get("event"), fields.get("id"), data);
            }
            received.append(line).append('\n');
            fields.put(line.substring(0, line.indexOf(':')), line.substring(line.indexOf(':') + 2));
        }
        return null;
    }

    /** Reads byte by byte, because a buffer over a gzip stream would wait for more than has been sent. */
    private String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                return null;
            }
            line.write(next);
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    /** Skips events up to the next one with this name, and returns its data. */
    public JsonObject await(String name) throws IOException {
        return await(name, data -> true);
    }

    /** Skips events up to the next one that matches, and returns its data. */
    public JsonObject await(String name, Predicate<JsonObject> wanted) throws IOException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WebCluster.PATIENCE_MS);
        while (true) {
            Item item = next();
            assertThat(item != null && System.nanoTime() - deadlineNs < 0)
                    .as(() -> "the stream carries the expected '" + name + "' event; it had: " + received)
                    .isTrue();
            if (item.name().equals(name) && wanted.test(item.data())) {
                return item.data();
            }
        }
    }

    /** Returns all text that has been read. */
    public String received() {
        return received.toString();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
