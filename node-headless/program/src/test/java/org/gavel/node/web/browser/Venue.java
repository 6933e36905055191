package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.gavel.node.web.Phone;
import org.gavel.node.web.WebCluster;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.Phrase;

/** Joins a browser to a real cluster with two web nodes, each behind a proxy with a made-up host name. */
final class Venue implements AutoCloseable {
    private static final String CLUSTER = "hall";
    private static final String FAILED_REQUEST = "Failed to load resource: net::ERR_";

    final FaultyProxy east;
    final FaultyProxy west;
    final WebCluster cluster;
    final Chromium browser;
    final Page page;

    private final List<Pattern> expectedStatuses = new ArrayList<>();

    /** Returns a key for a secured cluster. */
    static ClusterKey key() {
        return ClusterKey.of(new Phrase(Phrase.list().subList(0, Phrase.WORDS)), CLUSTER);
    }

    /** Starts everything. The key is null for an open cluster. */
    Venue(ClusterKey key, Device device) throws Exception {
        Chromium.assumeInstalled();
        east = new FaultyProxy("east.test", this::renameAll);
        west = new FaultyProxy("west.test", this::renameAll);
        cluster = new WebCluster(CLUSTER, key, WebCluster.NODES_FOR_ONE_SALE, 2);
        try {
            browser = new Chromium(servers(), device);
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
        page = new Page(browser);
    }

    private String renameAll(String response) {
        return west.rename(east.rename(response));
    }

    List<FaultyProxy> servers() {
        return List.of(east, west);
    }

    /** Returns the idempotency key of each bid that the browser has sent, repeats included. */
    List<String> bidKeys() {
        return servers().stream().flatMap(server -> server.bidKeys().stream()).toList();
    }

    /** Provides a phone that has never seen the page, and servers that work. */
    void reset() throws Exception {
        east.reset(cluster.node(0).url());
        west.reset(cluster.node(1).url());
        browser.reset();
        expectedStatuses.clear();
    }

    /** Allows the browser to log responses with this status, for the API's paths that begin like this. */
    void expectStatus(int status, String path) {
        expectedStatuses.add(Pattern.compile(Phone.API + path + ".* responded with a status of " + status));
    }

    /** Fails on any script error, CSP violation or failed request that the test has not caused itself. */
    void assertCleanConsole() {
        assertThat(browser.console().stream().filter(line -> !isExpected(line)))
                .as("the browser's console")
                .isEmpty();
    }

    private boolean isExpected(String line) {
        // A node's own address gets through in a compressed stream, and from a node without a proxy.
        boolean isUnreachable = line.startsWith("http://127.0.0.1:")
                || servers().stream().anyMatch(proxy -> proxy.hasFailed() && line.startsWith(proxy.url()));
        return isUnreachable && line.contains(FAILED_REQUEST)
                || expectedStatuses.stream()
                        .anyMatch(status -> status.matcher(line).find());
    }

    @Override
    public void close() throws IOException {
        try (cluster;
                east;
                west) {
            browser.close();
        }
    }
}
