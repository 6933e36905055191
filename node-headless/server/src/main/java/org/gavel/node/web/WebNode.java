package org.gavel.node.web;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gavel.node.web.http.HttpPort;
import org.gavel.node.web.http.Limits;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.Uid;
import org.slf4j.LoggerFactory;

/**
 * Serves the bidding page beside a node, on threads of its own. It follows the node's address. If it fails, it closes
 * its port, so that phones move to another node, and starts again; the node itself is not affected.
 */
public final class WebNode implements AutoCloseable {
    /** The pause between checks while the ring does not list this node's address. */
    private static final long ANNOUNCING_CHECK_MS = 100;

    /** The check notices a failed client, and a phone's first arrival. A new address brings it forward. */
    private static final long CHECK_MS = 1_000;

    private static final long RESTART_MS = 5_000;

    private final WebSettings settings;
    private final Consumer<String> onUrl;
    private final Consumer<String> onNotice;
    private final ScheduledExecutorService keeper = WebSession.singleThread("web-keeper");
    private final int portNumber;
    private volatile Address nodeAddress;
    /** Is null between a failure and the restart. */
    private volatile HttpPort port;
    /** Is null while nothing is served. */
    private volatile WebSession session;

    private volatile WebAddressing addressing;
    private String lastFailure;
    private Future<?> nextCheck = CompletableFuture.completedFuture(null);
    private volatile Runnable check = () -> {};

    private WebNode(WebSettings settings, Address nodeAddress, Consumer<String> onUrl, Consumer<String> onNotice)
            throws IOException {
        this.settings = settings;
        this.nodeAddress = nodeAddress;
        this.onUrl = onUrl;
        this.onNotice = onNotice;
        bind(settings.port());
        portNumber = port.port();
    }

    /**
     * Binds the port.
     *
     * @param onUrl receives the page's address when it is served, and when it changes
     * @param onNotice receives warnings for the node's user
     * @throws IOException with the cause and the remedy
     */
    public static WebNode open(
            WebSettings settings, Address nodeAddress, Consumer<String> onUrl, Consumer<String> onNotice)
            throws IOException {
        return new WebNode(settings, nodeAddress, onUrl, onNotice);
    }

    private void bind(int number) throws IOException {
        addressing = WebAddressing.of(settings.address(), nodeAddress);
        try {
            port = HttpPort.open(addressing.listenAt(number), Limits.STANDARD);
        } catch (IOException e) {
            throw addressing.failure(number, e);
        }
    }

    /** Begins to serve, in the background. The data folder is null if the node stores nothing. */
    public void start(Uid node, Path dataFolder) {
        if (!addressing.isForPhones()) {
            onNotice.accept("phones cannot reach the bidding page at a loopback address, so no QR code will lead to "
                    + "this node; give --web only a port to use the node's own address");
        }
        check = () -> keepServing(node, dataFolder);
        checkNow();
    }

    private void checkNow() {
        keeper.execute(check);
    }

    private synchronized void keepServing(Uid node, Path dataFolder) {
        if (keeper.isShutdown()) {
            return;
        }
        nextCheck.cancel(false);
        long nextMs;
        try {
            serve(node, dataFolder);
            lastFailure = null;
            nextMs = addressing.isForPhones() && !session.isListed() ? ANNOUNCING_CHECK_MS : CHECK_MS;
        } catch (IOException | RuntimeException | LinkageError e) {
            stopServing();
            report(e);
            nextMs = RESTART_MS;
        }
        nextCheck = keeper.schedule(check, nextMs, TimeUnit.MILLISECONDS);
    }

    private void serve(Uid node, Path dataFolder) throws IOException {
        if (!WebAddressing.of(settings.address(), nodeAddress).equals(addressing)) {
            stopServing();
        }
        if (port == null) {
            bind(portNumber);
        }
        if (session == null) {
            String url = addressing.url(portNumber);
            session = new WebSession(settings, node, nodeAddress, dataFolder, port, url);
            port.start(session.routes());
            onUrl.accept(url);
        }
        if (session.client().isClosed()) {
            throw new IOException("its connection to the cluster has failed");
        }
        if (addressing.isForPhones()) {
            session.announce().ifPresent(onNotice);
        }
    }

    private void report(Throwable failure) {
        String reason = failure instanceof IOException ? failure.getMessage() : failure.toString();
        if (!reason.equals(lastFailure)) {
            lastFailure = reason;
            LoggerFactory.getLogger(WebNode.class).info("the web server failed", failure);
            onNotice.accept("the web server has stopped (" + reason + "); the node keeps running, and starts it again "
                    + "every " + TimeUnit.MILLISECONDS.toSeconds(RESTART_MS) + " s until that works");
        }
    }

    private void stopServing() {
        if (port != null) {
            port.close();
            port = null;
        }
        if (session != null) {
            session.close();
            session = null;
        }
    }

    /** Returns false if the page is served at an address that phones cannot reach. */
    public boolean isForPhones() {
        return addressing.isForPhones();
    }

    /** Reports the node's present address. It returns at once. */
    public void onNodeAddress(Address address) {
        if (!address.equals(nodeAddress)) {
            nodeAddress = address;
            checkNow();
        }
    }

    /** Reports that the node's replica of the ring has changed. It returns at once. */
    public void onRingChanged() {
        WebSession running = session;
        if (running != null) {
            running.onRingChanged();
        }
    }

    /** Falls silent for this time, as the frozen node does. It returns at once. */
    public void pauseFor(long ms) {
        HttpPort openPort = port;
        WebSession running = session;
        if (openPort != null && running != null) {
            openPort.pauseFor(ms);
            running.client().pauseFor(ms);
        }
    }

    /** Loses the cluster for this time, as the isolated node does, but still tells phones so. It returns at once. */
    public void isolateFor(long ms) {
        WebSession running = session;
        if (running != null) {
            running.client().isolateFor(ms);
        }
    }

    @Override
    public synchronized void close() {
        keeper.shutdownNow();
        stopServing();
    }
}
