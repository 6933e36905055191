package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.Phone.API;

import com.google.gson.JsonObject;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.gavel.node.client.web.NewTokens;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.wire.Json;
import org.gavel.testing.Eventually;

/**
 * Uses the web API as the page does. It holds an event stream, and after a failure it moves to the next server, resumes
 * the stream there and repeats its request with the same key.
 */
final class SimulatedGuest implements Closeable {
    /** The page gives up on a silent stream after this time. */
    private static final int STREAM_SILENCE_MS = 5_000;
    /** The page gives up on a request after this time. */
    private static final int REQUEST_MS = 6_500;

    private static final Map<BidKind, String> FIELDS =
            Map.of(BidKind.BID, "amountCents", BidKind.MAXIMUM, "maximumCents", BidKind.BUY_NOW, "buyNowCents");

    private final String saleId;
    private final List<String> servers;
    private final PhoneScreen screen;
    private final String token = new NewTokens().get();
    private volatile String server;
    private volatile PhoneConnection stream;
    private volatile boolean closed;
    private PhoneConnection requests;
    private int paddle;
    private long checkInBytes;
    private volatile long firstEventsBytes;

    /** Holds a bid with its idempotency key. */
    record Bid(String key, String lot, BidKind kind, long cents) {
        Bid(String lot, BidKind kind, long cents) {
            this(UUID.randomUUID().toString(), lot, kind, cents);
        }
    }

    /** Holds the final response to a request, and the number of times that it was sent. */
    record Answer(JsonObject json, int attempts) {
        boolean isAccepted() {
            return json.get("result").getAsString().equals("accepted");
        }

        /** Returns whether the auction knew the key, and gave its first answer again. */
        boolean isRepeated() {
            return json.get("repeated").getAsBoolean();
        }

        long seq() {
            return json.get("seq").getAsLong();
        }
    }

    SimulatedGuest(String saleId, List<String> servers, String firstServer, PhoneScreen screen) {
        this.saleId = saleId;
        this.servers = servers;
        this.screen = screen;
        server = firstServer;
    }

    void checkIn(String name) throws IOException {
        Answer answer = post("/bidders", Map.of(), Json.object("name", name, "token", token));
        paddle = answer.json().get("paddle").getAsInt();
        checkInBytes = requests.receivedBytes();
    }

    int paddle() {
        return paddle;
    }

    String server() {
        return server;
    }

    PhoneScreen screen() {
        return screen;
    }

    long checkInBytes() {
        return checkInBytes;
    }

    /** Counts the bytes of the event stream up to the moment when the phone had everything. */
    long firstEventsBytes() {
        return firstEventsBytes;
    }

    /** Follows the event stream until the guest is closed. */
    void listen() {
        while (!closed) {
            String tried = server;
            String after = screen.seq() < 0 ? "" : "&after=" + saleId + ":" + screen.seq();
            try (PhoneConnection connection = new PhoneConnection(tried, STREAM_SILENCE_MS)) {
                stream = connection;
                PhoneConnection.Response response = connection.request(
                        API + "/events?descriptions=false" + after, Map.of("Authorization", "Bearer " + token), null);
                try (InputStream events = response.body()) {
                    if (!isUnanswered(response.status()) && !closed) {
                        assertThat(response.status())
                                .as("the status of a stream")
                                .isEqualTo(200);
                        screen.follow(events, () -> firstEventsBytes = connection.receivedBytes());
                    }
                }
            } catch (IOException e) {
                leave(tried);
            }
            Eventually.USUALLY.rest();
        }
    }

    /** Sends a bid until the auction has judged it. */
    Answer send(Bid bid) throws IOException {
        return post(
                "/sales/" + saleId + "/lots/" + bid.lot() + "/bids",
                Map.of("Authorization", "Bearer " + token, "Idempotency-Key", bid.key()),
                Json.object(FIELDS.get(bid.kind()), bid.cents()));
    }

    private Answer post(String path, Map<String, String> headers, JsonObject body) throws IOException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ProcessCluster.PATIENCE_MS);
        for (int attempts = 1; ; attempts++) {
            String tried = server;
            String failure;
            try {
                PhoneConnection.Response response = connection(tried).request(API + path, headers, body);
                JsonObject json = response.json();
                if (!isUnanswered(response.status())) {
                    assertThat(response.status()).as("%s: %s", path, json).isBetween(200, 201);
                    return new Answer(json, attempts);
                }
                failure = json.toString();
            } catch (IOException e) {
                failure = e.toString();
            }
            if (closed || System.nanoTime() - deadlineNs > 0) {
                throw new IOException(path + " got no answer in " + attempts + " attempts, lastly " + failure);
            }
            disconnect();
            leave(tried);
            Eventually.USUALLY.rest();
        }
    }

    /** The page also repeats a request after a 500, but a test must not overlook one. */
    private static boolean isUnanswered(int status) {
        return status == 429 || status == 503;
    }

    private synchronized void leave(String failed) {
        if (failed.equals(server)) {
            server = servers.get((servers.indexOf(failed) + 1) % servers.size());
        }
    }

    private synchronized PhoneConnection connection(String to) throws IOException {
        if (requests == null || !requests.server().equals(to)) {
            disconnect();
            requests = new PhoneConnection(to, REQUEST_MS);
        }
        return requests;
    }

    private synchronized void disconnect() throws IOException {
        if (requests != null) {
            requests.close();
            requests = null;
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        disconnect();
        if (stream != null) {
            stream.close();
        }
    }
}
