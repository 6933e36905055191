package org.gavel.node.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.Phone.API;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.gavel.node.client.web.NewTokens;
import org.gavel.protocol.wire.Json;

/** Reads the stream and opens lots as the page does, and notes when each price arrives. */
final class RushPhone implements Closeable {
    /** The page reloads the bids of the open lot at most this often. */
    private static final long HISTORY_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private static final Set<String> EVENTS_WITH_LOTS = Set.of("event: sale", "event: prices", "event: early");

    private final String server;
    private final String saleId;
    /** Is null if the server has no lean stream. */
    private final String leanId;

    private final String token = new NewTokens().get();
    private final Map<String, NavigableMap<Long, Long>> arrivalsNs = new ConcurrentHashMap<>();
    private final Set<String> described = new HashSet<>();
    private final PhoneConnection requests;
    private volatile PhoneConnection stream;
    private volatile boolean loaded;
    private volatile boolean closed;
    private volatile String openLot;
    private volatile long historyCents;
    private volatile long nextHistoryNs;

    RushPhone(String server, String saleId, boolean lean) throws IOException {
        this.server = server;
        this.saleId = saleId;
        leanId = lean ? new NewTokens().get() : null;
        requests = new PhoneConnection(server, (int) ProcessCluster.PATIENCE_MS);
    }

    void checkIn(String name) throws IOException {
        request("/bidders", Map.of(), Json.object("name", name, "token", token));
    }

    /** Follows the stream until the phone is closed. */
    void listen(PhoneScreen.Parser parser) throws IOException {
        stream = new PhoneConnection(server, (int) ProcessCluster.PATIENCE_MS);
        String path = API + "/events?descriptions=false" + (leanId == null ? "" : "&lean=" + leanId);
        try (InputStream events = stream.request(path, credentials(), null).body()) {
            byte[] buffer = new byte[16_384];
            StringBuilder text = new StringBuilder();
            for (int count = events.read(buffer); count >= 0; count = events.read(buffer)) {
                int searched = Math.max(0, text.length() - 1);
                text.append(new String(buffer, 0, count, UTF_8));
                for (int end = text.indexOf("\n\n", searched); end >= 0; end = text.indexOf("\n\n")) {
                    String name = text.substring(0, text.indexOf("\n"));
                    if (EVENTS_WITH_LOTS.contains(name)) {
                        notePrices(parser.parse(text.substring(text.indexOf("{"), end)));
                    } else if (name.equals("event: beat")) {
                        loaded = true;
                    }
                    text.delete(0, end + 2);
                }
            }
        } catch (IOException e) {
            if (!closed) {
                throw e;
            }
        }
    }

    private void notePrices(JsonObject event) {
        Long nowNs = System.nanoTime();
        for (JsonElement lot : event.getAsJsonArray("lots")) {
            if (lot instanceof JsonObject fields) {
                if (fields.get("bids").getAsLong() > 0) {
                    notePrice(fields.get("lot"), fields.get("priceCents"), nowNs);
                }
            } else {
                notePrice(lot.getAsJsonArray().get(0), lot.getAsJsonArray().get(1), nowNs);
            }
        }
    }

    private void notePrice(JsonElement lot, JsonElement cents, Long nowNs) {
        arrivals(lot.getAsString()).putIfAbsent(cents.getAsLong(), nowNs);
    }

    private NavigableMap<Long, Long> arrivals(String lot) {
        return arrivalsNs.computeIfAbsent(lot, number -> new ConcurrentSkipListMap<>());
    }

    boolean isLoaded() {
        return loaded;
    }

    /** Returns when the phone first showed this price or a higher one, or null. */
    Long arrivalNs(String lot, long cents) {
        Map.Entry<Long, Long> arrival = arrivals(lot).ceilingEntry(cents);
        return arrival == null ? null : arrival.getValue();
    }

    /** Shows a lot, or the list if that is null. */
    synchronized void open(String lot) throws IOException {
        if (leanId != null && (lot == null ? openLot != null : !lot.equals(openLot))) {
            String query = lot == null ? "" : "?saleId=" + saleId + "&lot=" + lot;
            request("/events/" + leanId + "/open-lot" + query, Map.of(), new JsonObject());
        }
        if (lot != null && described.add(lot)) {
            request(path(lot), credentials(), null);
        }
        historyCents = 0;
        nextHistoryNs = System.nanoTime();
        openLot = lot;
    }

    /** Returns the open lot if the page would now load its bids, or else null. */
    String takeDueHistory() {
        String lot = openLot;
        if (lot == null || System.nanoTime() - nextHistoryNs < 0 || arrivalNs(lot, historyCents + 1) == null) {
            return null;
        }
        historyCents = arrivals(lot).lastKey();
        nextHistoryNs = System.nanoTime() + HISTORY_PAUSE_NS;
        return lot;
    }

    String loadHistory(String lot) throws IOException {
        return request(path(lot) + "/bids", credentials(), null);
    }

    JsonObject bid(String lot, long cents) throws IOException {
        Map<String, String> headers = Map.of(
                "Authorization",
                "Bearer " + token,
                "Idempotency-Key",
                UUID.randomUUID().toString());
        return JsonParser.parseString(request(path(lot) + "/bids", headers, Json.object("amountCents", cents)))
                .getAsJsonObject();
    }

    long streamBytes() {
        return stream.receivedBytes();
    }

    /** Counts all other requests and their responses. */
    long requestBytes() {
        return requests.sentBytes() + requests.receivedBytes();
    }

    private String path(String lot) {
        return "/sales/" + saleId + "/lots/" + lot;
    }

    private Map<String, String> credentials() {
        return Map.of("Authorization", "Bearer " + token);
    }

    private synchronized String request(String path, Map<String, String> headers, JsonObject body) throws IOException {
        PhoneConnection.Response response = requests.request(API + path, headers, body);
        String text = response.text();
        assertThat(response.status()).as("%s: %s", path, text).isBetween(200, 204);
        return text;
    }

    @Override
    public void close() throws IOException {
        closed = true;
        requests.close();
        if (stream != null) {
            stream.close();
        }
    }
}
