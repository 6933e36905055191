package org.gavel.node.runtime;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gavel.node.web.WebNode;
import org.gavel.node.web.WebSettings;
import org.gavel.protocol.host.udp.UdpHost;
import org.gavel.protocol.identity.Uid;

/** Connects a node's process to its web server. Only this class of the runtime makes Java load the web packages. */
final class WebServerLink implements AutoCloseable {
    private static final long ADDRESS_PERIOD_MS = 1_000;
    /** Limits the shutdown, so that the page does not hold up the exit. */
    private static final long SHUTDOWN_TIMEOUT_MS = 500;

    private final UdpHost host;
    private final WebNode web;

    private WebServerLink(UdpHost host, WebNode web) {
        this.host = host;
        this.web = web;
    }

    /** Binds the port, so that a mistake is reported before the node joins its cluster. */
    static WebServerLink open(NodeConfig config, UdpHost host, NodeOutput output) {
        NodeConfig.Network network = config.network();
        WebSettings settings = new WebSettings(
                config.web().address(),
                config.web().port(),
                config.cluster(),
                network.admission(),
                network.bind(),
                network.discoveryPort(),
                network.peers(),
                config.protocol().heartbeatMs());
        try {
            return new WebServerLink(
                    host, WebNode.open(settings, host.address(), output::onWebAddress, output::onNotice));
        } catch (IOException e) {
            throw new NodeStartException(e);
        }
    }

    /** Begins to serve. The data folder is null if the node stores nothing. */
    void start(Uid node, Path dataFolder) {
        // The node replays its logs first. Waiting phones would take most of a slow computer's time from that.
        host.execute(() -> web.start(node, dataFolder));
        host.execute(this::passOnAddress);
        Runtime.getRuntime().addShutdownHook(new Thread(this::closeInTime, "web-shutdown"));
    }

    private void closeInTime() {
        CompletableFuture.runAsync(web::close)
                .completeOnTimeout(null, SHUTDOWN_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .join();
    }

    /** Runs on the host's thread, which alone may read the address. It changes when the machine's does. */
    private void passOnAddress() {
        web.onNodeAddress(host.address());
        host.schedule(ADDRESS_PERIOD_MS, this::passOnAddress);
    }

    void onRingChanged() {
        web.onRingChanged();
    }

    boolean isForPhones() {
        return web.isForPhones();
    }

    void pauseFor(long ms) {
        web.pauseFor(ms);
    }

    void isolateFor(long ms) {
        web.isolateFor(ms);
    }

    @Override
    public void close() {
        web.close();
    }
}
