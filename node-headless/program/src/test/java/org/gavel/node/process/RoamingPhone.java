package org.gavel.node.process;

import com.google.gson.JsonObject;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.gavel.node.web.Phone;
import org.gavel.protocol.wire.Json;

/** Follows all sales of an event, and repeats a bid on its computers as web-api.md advises, for as long as it takes. */
final class RoamingPhone {
    private static final Pattern SALE_ID = Pattern.compile("\"saleId\":\"([^\"]+)\"");
    private static final int LATE_MS = 500;
    private static final int HEAD_START_MS = 400;
    private static final int REQUEST_MS = 6_500;
    private static final int STREAM_SILENCE_MS = 5_000;
    private static final long PAUSE_MS_MIN = 250;
    private static final long PAUSE_MS_MAX = 4_000;

    private final String authorization;
    private final ExecutorService threads;
    private final Map<Integer, PhoneConnection> idle = new ConcurrentHashMap<>();
    private volatile int computer;

    RoamingPhone(String token, int computer, ExecutorService threads) {
        authorization = "Bearer " + token;
        this.computer = computer;
        this.threads = threads;
    }

    /** Reads the event stream, and resumes it after a failure, until the threads are shut down. */
    void listen() {
        Map<String, String> headers = Map.of("Authorization", authorization);
        Map<String, String> positions = new HashMap<>();
        for (int failures = 0; !threads.isShutdown(); pause(failures++)) {
            int tried = computer;
            String path = Phone.API + "/events?descriptions=false&after=" + String.join(",", positions.values());
            try (PhoneConnection connection = new PhoneConnection(EventComputers.url(tried), STREAM_SILENCE_MS);
                    BufferedReader lines = new BufferedReader(new InputStreamReader(
                            connection.request(path, headers, null).body(), StandardCharsets.UTF_8))) {
                String seq = null;
                for (String line = lines.readLine(); line != null && !threads.isShutdown(); line = lines.readLine()) {
                    if (line.startsWith("id: ")) {
                        seq = line.substring("id: ".length());
                    } else if (seq != null && line.startsWith("data: ")) {
                        String saleId = SALE_ID.matcher(line)
                                .results()
                                .findFirst()
                                .map(match -> match.group(1))
                                .orElseThrow(EOFException::new);
                        positions.put(saleId, saleId + ":" + seq);
                        seq = null;
                        failures = 0;
                    }
                }
            } catch (IOException e) {
                leave(tried);
            }
        }
    }

    /** Returns whether the sale has accepted the bid. */
    boolean bid(String saleId, String lot, long cents) throws Exception {
        String path = Phone.API + "/sales/" + saleId + "/lots/" + lot + "/bids";
        Map<String, String> headers = Map.of(
                "Authorization",
                authorization,
                "Idempotency-Key",
                UUID.randomUUID().toString());
        CompletableFuture<JsonObject> answer = new CompletableFuture<>();
        for (int failures = 0; ; failures++) {
            int tried = computer;
            CompletableFuture<Void> attempt = CompletableFuture.runAsync(
                    () -> post(tried, path, headers, Json.object("amountCents", cents), answer), threads);
            CompletableFuture<Object> either = CompletableFuture.anyOf(answer, attempt);
            boolean waiting = true;
            for (int checks = 0; waiting; checks++) {
                waiting = !completes(either, checks == 0 ? LATE_MS : pauseMs(checks)) && !isAnotherQuicker(tried);
            }
            if (completes(answer, failures == 0 ? 0 : pauseMs(failures - 1))) {
                return answer.join().get("result").getAsString().equals("accepted");
            }
            leave(tried);
        }
    }

    private void post(
            int server,
            String path,
            Map<String, String> headers,
            JsonObject body,
            CompletableFuture<JsonObject> answer) {
        request(server, path, headers, body).ifPresent(json -> {
            if (json.has("result")) {
                answer.complete(json);
            } else if (!List.of(429, 503).contains(json.get("status").getAsInt())) {
                answer.completeExceptionally(new AssertionError(path + " on computer " + server + ": " + json));
            }
        });
    }

    /** The present computer has a head start, as on the page. */
    private boolean isAnotherQuicker(int present) throws Exception {
        CompletableFuture<Integer> quickest = new CompletableFuture<>();
        for (int i = 0; i < EventComputers.ALL.size(); i++) {
            int server = (present - 1 + i) % EventComputers.ALL.size() + 1;
            threads.execute(() ->
                    request(server, Phone.API + "/event", Map.of(), null).ifPresent(json -> quickest.complete(server)));
            if (completes(quickest, HEAD_START_MS)) {
                computer = quickest.join();
                return quickest.join() != present;
            }
        }
        return false;
    }

    /** Keeps the connection for the next request, and replaces one that the server has closed, as a browser does. */
    private Optional<JsonObject> request(int server, String path, Map<String, String> headers, JsonObject body) {
        PhoneConnection kept = idle.remove(server);
        PhoneConnection spare = kept;
        try {
            try {
                spare = kept == null ? new PhoneConnection(EventComputers.url(server), REQUEST_MS) : kept;
                JsonObject json = spare.request(path, headers, body).json();
                spare = idle.put(server, spare);
                return Optional.of(json);
            } finally {
                if (spare != null) {
                    spare.close();
                }
            }
        } catch (IOException e) {
            return kept == null || e instanceof SocketTimeoutException
                    ? Optional.empty()
                    : request(server, path, headers, body);
        }
    }

    private static boolean completes(CompletableFuture<?> future, long withinMs) throws Exception {
        try {
            future.get(withinMs, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    private synchronized void leave(int failed) {
        if (computer == failed) {
            computer = failed % EventComputers.ALL.size() + 1;
        }
    }

    private static void pause(int failures) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMs(failures)));
    }

    private static long pauseMs(int failures) {
        long longestMs = (long) Math.min(PAUSE_MS_MAX, PAUSE_MS_MIN * Math.pow(2, failures));
        return ThreadLocalRandom.current().nextLong(longestMs / 2, longestMs);
    }
}
