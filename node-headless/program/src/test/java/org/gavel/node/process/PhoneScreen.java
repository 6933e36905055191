package org.gavel.node.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Holds what one phone knows of a single sale from its event streams, and when it learned it. */
final class PhoneScreen {
    private final Parser parser;
    private final Map<String, JsonObject> lots = new HashMap<>();
    private final Map<String, JsonObject> texts = new HashMap<>();
    private final NavigableMap<Long, Long> arrivalsNs = new TreeMap<>();
    private JsonObject sale;
    private JsonObject account;
    private volatile boolean hadBeat;

    /** Parses an event once for all phones, because real phones do not use the nodes' processors. */
    static final class Parser {
        private static final int KEPT_MAX = 200;

        private final Map<String, JsonObject> parsed = new ConcurrentHashMap<>();

        JsonObject parse(String data) {
            if (parsed.size() > KEPT_MAX) {
                parsed.clear();
            }
            return parsed.computeIfAbsent(
                    data, same -> JsonParser.parseString(data).getAsJsonObject());
        }
    }

    PhoneScreen(Parser parser) {
        this.parser = parser;
    }

    /** Applies a stream's events until it ends, and reports the arrival of the first beat, which follows the lots. */
    void follow(InputStream stream, Runnable onFirstBeat) throws IOException {
        byte[] buffer = new byte[8_192];
        ByteArrayOutputStream partial = new ByteArrayOutputStream();
        String name = "";
        for (int count = stream.read(buffer); count >= 0; count = stream.read(buffer)) {
            int start = 0;
            for (int end = 0; end < count; end++) {
                if (buffer[end] == '\n') {
                    partial.write(buffer, start, end - start);
                    name = onLine(name, partial.toString(UTF_8));
                    if (name.equals("beat") && !hadBeat) {
                        onFirstBeat.run();
                        hadBeat = true;
                    }
                    partial = new ByteArrayOutputStream();
                    start = end + 1;
                }
            }
            partial.write(buffer, start, count - start);
        }
    }

    /** Returns the name of the event that is being read. */
    private String onLine(String name, String line) {
        if (line.startsWith("data: ")) {
            onEvent(name, parser.parse(line.substring("data: ".length())));
        }
        return line.startsWith("event: ") ? line.substring("event: ".length()) : name;
    }

    private synchronized void onEvent(String name, JsonObject data) {
        switch (name) {
            case "sale" -> onSale(data);
            case "me" -> account = data;
            default -> {}
        }
    }

    private void onSale(JsonObject event) {
        if (event.get("complete").getAsBoolean()) {
            lots.clear();
            texts.clear();
        }
        for (JsonElement element : event.getAsJsonArray("lots")) {
            JsonObject lot = element.getAsJsonObject();
            String number = lot.get("lot").getAsString();
            lots.put(number, lot);
            if (lot.has("title")) {
                texts.put(number, lot);
            }
        }
        sale = event;
        if (arrivalsNs.isEmpty() || seq() > arrivalsNs.lastKey()) {
            arrivalsNs.put(seq(), System.nanoTime());
        }
    }

    /** Returns whether the first events have all arrived. */
    synchronized boolean isLoaded() {
        return sale != null && account != null && hadBeat;
    }

    /** Returns the seq of the latest event, or -1. */
    synchronized long seq() {
        return sale == null ? -1 : sale.get("seq").getAsLong();
    }

    /** Returns when the phone first showed the sale as of this seq, which it must have reached. */
    synchronized long arrivalNs(long seq) {
        return arrivalsNs.ceilingEntry(seq).getValue();
    }

    synchronized boolean isFinished() {
        return sale.get("state").getAsString().equals("finished");
    }

    synchronized JsonObject lot(String number) {
        return lots.get(number);
    }

    synchronized String title(String number) {
        return texts.get(number).get("title").getAsString();
    }

    synchronized int lotCount() {
        return lots.size();
    }

    synchronized JsonObject account() {
        return account;
    }
}
