package org.gavel.node.client.web;

import com.google.gson.JsonElement;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Finds the web nodes that answer. The directory keeps a dead node's address until the ring has removed the node, and
 * for as long as the ring has no quorum, so each address is probed. No call blocks, and no future fails.
 */
public final class WebAddresses {
    /** How long a node may take to answer. It allows for the first request of a node that has just started. */
    public static final int TIMEOUT_MS = 2_000;

    /** The longest answer lists 16,000 pictures, and as many that were just replaced, in 35 bytes each. */
    private static final int ANSWER_BYTES_MAX = 1_200_000;

    private WebAddresses() {}

    /** Returns the URLs that answer, in the directory's order. */
    public static CompletableFuture<List<String>> living(WebDirectory directory) {
        return living(directory.urls(), TIMEOUT_MS);
    }

    /** Probes all URLs at once, and returns those that answer in time, in the same order. */
    public static CompletableFuture<List<String>> living(List<String> urls, int timeoutMs) {
        List<CompletableFuture<Optional<String>>> probes = probeAll(urls, timeoutMs);
        return CompletableFuture.allOf(probes.toArray(CompletableFuture<?>[]::new))
                .thenApply(nothing ->
                        probes.stream().flatMap(probe -> probe.join().stream()).toList());
    }

    /**
     * Returns the links for QR codes, or nothing if no web node answers. A browser keeps a guest signed in only on one
     * host, so all codes use the first address in the directory that answers.
     */
    public static CompletableFuture<Optional<WebLinks>> links(WebDirectory directory) {
        CompletableFuture<Optional<String>> first = CompletableFuture.completedFuture(Optional.empty());
        for (CompletableFuture<Optional<String>> probe : probeAll(directory.urls(), TIMEOUT_MS)) {
            first = first.thenCompose(found -> found.isPresent() ? CompletableFuture.completedFuture(found) : probe);
        }
        return first.thenApply(found -> found.map(url -> new WebLinks(url, directory.joinCode())));
    }

    /** Returns the IDs of the pictures that are stored at each of the directory's URLs that answers. */
    public static CompletableFuture<Map<String, Set<String>>> storedPictures(WebDirectory directory) {
        Map<String, Set<String>> answers = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(directory.urls().stream()
                        .map(url -> probe(
                                        url + "/api/v1/pictures",
                                        directory.joinCode(),
                                        TIMEOUT_MS,
                                        WebAddresses::pictureIds)
                                .thenAccept(answer -> answer.ifPresent(ids -> answers.put(url, ids))))
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(nothing -> answers);
    }

    private static Set<String> pictureIds(JsonFields answer) throws MalformedException {
        return answer.array("pictures", ANSWER_BYTES_MAX).stream()
                .filter(JsonElement::isJsonPrimitive)
                .map(JsonElement::getAsString)
                .collect(Collectors.toSet());
    }

    /** Another program may have taken the port, so the answer has to look like a web node's. */
    private static List<CompletableFuture<Optional<String>>> probeAll(List<String> urls, int timeoutMs) {
        return urls.stream()
                .map(url -> probe(url + "/api/v1/event", "", timeoutMs, answer -> answer.has("cluster") ? url : null))
                .toList();
    }

    private static <T> CompletableFuture<Optional<T>> probe(
            String url, String joinCode, int timeoutMs, JsonFields.Reader<T> reader) {
        return CompletableFuture.supplyAsync(() -> get(url, joinCode, timeoutMs, reader), WebAddresses::runInThread)
                .completeOnTimeout(Optional.empty(), timeoutMs, TimeUnit.MILLISECONDS);
    }

    private static void runInThread(Runnable probe) {
        Thread thread = new Thread(probe, "gavel-web-probe");
        thread.setDaemon(true);
        thread.start();
    }

    private static <T> Optional<T> get(String url, String joinCode, int timeoutMs, JsonFields.Reader<T> reader) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
            connection.setRequestProperty("Gavel-Join-Code", joinCode);
            connection.setConnectTimeout(timeoutMs);
            connection.setReadTimeout(timeoutMs);
            connection.setInstanceFollowRedirects(false);
            try (InputStream body = connection.getInputStream()) {
                return Optional.ofNullable(
                        reader.read(JsonFields.parse(body.readNBytes(ANSWER_BYTES_MAX), "the answer")));
            } finally {
                connection.disconnect();
            }
        } catch (IOException | MalformedException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
