package org.gavel.node.client.web;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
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

    /** Far more than the answer of a web node, which mostly consists of the addresses of the others. */
    private static final int ANSWER_BYTES_MAX = 100_000;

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

    private static List<CompletableFuture<Optional<String>>> probeAll(List<String> urls, int timeoutMs) {
        return urls.stream()
                .map(url -> CompletableFuture.supplyAsync(
                                () -> Optional.of(url).filter(it -> answers(it, timeoutMs)), WebAddresses::runInThread)
                        .completeOnTimeout(Optional.empty(), timeoutMs, TimeUnit.MILLISECONDS))
                .toList();
    }

    private static void runInThread(Runnable probe) {
        Thread thread = new Thread(probe, "gavel-web-probe");
        thread.setDaemon(true);
        thread.start();
    }

    /** Another program may have taken the port, so the answer has to look like a web node's. */
    private static boolean answers(String url, int timeoutMs) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create(url + "/api/v1/event").toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(timeoutMs);
            connection.setReadTimeout(timeoutMs);
            connection.setInstanceFollowRedirects(false);
            try (InputStream body = connection.getInputStream()) {
                return JsonFields.parse(body.readNBytes(ANSWER_BYTES_MAX), "the answer")
                        .has("cluster");
            } finally {
                connection.disconnect();
            }
        } catch (IOException | MalformedException | IllegalArgumentException e) {
            return false;
        }
    }
}
