package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Forwards the browser's TCP connections to a web node on loopback, and fails in the ways that a server does. In the
 * lists of servers that pass through it, the proxies' addresses replace those of the nodes.
 */
final class FaultyProxy implements AutoCloseable {
    /** The browser writes a request's head at once, so it arrives in one piece. */
    private static final Pattern BID = Pattern.compile("(?is)^POST \\S+/bids .*?\r\nIdempotency-Key: (\\S+)");
    /** Finds the header that would get a list of servers compressed. */
    private static final Pattern COMPRESSION =
            Pattern.compile("(?is)^(GET /api/v1/event.*?\r\n)Accept-Encoding:.*?\r\n");

    private enum Fault {
        NONE,
        HOLD_BIDS,
        DROP_ANSWERS,
        SILENT,
        DEAD
    }

    private final String host;
    private final UnaryOperator<String> renameAll;
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Set<Link> links = ConcurrentHashMap.newKeySet();
    private final List<String> bidKeys = new CopyOnWriteArrayList<>();
    private volatile URI target;
    private volatile boolean allowsCompression;
    private volatile Fault fault = Fault.NONE;
    private volatile CompletableFuture<Void> faultOver = new CompletableFuture<>();
    private volatile boolean hasFailed;

    /**
     * Starts to listen.
     *
     * @param host the name by which the browser knows the proxy; as long as "127.0.0.1", so that responses keep their
     *     length
     * @param renameAll applies {@link #rename} of every proxy
     */
    FaultyProxy(String host, UnaryOperator<String> renameAll) throws IOException {
        this.host = host;
        this.renameAll = renameAll;
        start(this::accept);
    }

    String host() {
        return host;
    }

    int port() {
        return listener.getLocalPort();
    }

    String url() {
        return "http://" + host + ":" + port();
    }

    /** Replaces the node's address with the proxy's. */
    String rename(String response) {
        return response.replace(target.toString(), url());
    }

    /** Lets event streams be compressed, as they are for a phone. The browser then knows no other server. */
    void allowCompression() {
        allowsCompression = true;
    }

    /** Forgets all connections, bids and faults, and forwards to the web node at this address. */
    void reset(String nodeUrl) {
        die();
        assertThat(url()).hasSameSizeAs(nodeUrl);
        target = URI.create(nodeUrl);
        allowsCompression = false;
        bidKeys.clear();
        recover();
        hasFailed = false;
    }

    /** Returns the idempotency key of each bid that the browser has sent here, repeats included. */
    List<String> bidKeys() {
        return List.copyOf(bidKeys);
    }

    boolean hasFailed() {
        return hasFailed;
    }

    /** Keeps bids from the node until the fault ends. Everything else passes. */
    void holdBids() {
        set(Fault.HOLD_BIDS);
    }

    /** Lets bids reach the node, and loses its answers to them. Everything else passes. */
    void dropAnswersToBids() {
        set(Fault.DROP_ANSWERS);
    }

    /** Passes nothing and closes nothing, like a machine that is unplugged. */
    void fallSilent() {
        silenceOpenConnections(); // A bid that was held must not pass.
        set(Fault.SILENT);
        silenceOpenConnections();
    }

    /** Loses the open connections without any notice. New connections work. */
    void silenceOpenConnections() {
        hasFailed = true;
        links.forEach(link -> link.isSilent = true);
    }

    /** Closes every connection, with the bids that it holds, and each new one. */
    void die() {
        silenceOpenConnections();
        set(Fault.DEAD);
        dropConnections();
    }

    /** Closes the open connections. New connections work. */
    void dropConnections() {
        hasFailed = true;
        links.forEach(Link::close);
    }

    /** Ends the fault, and passes on the bids that were held. */
    void recover() {
        set(Fault.NONE);
    }

    private void set(Fault next) {
        CompletableFuture<Void> previous = faultOver;
        hasFailed |= next != Fault.NONE;
        faultOver = new CompletableFuture<>();
        fault = next;
        previous.complete(null);
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Link link = new Link(listener.accept());
                links.add(link);
                start(link::open);
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void start(Runnable task) {
        Thread thread = new Thread(task, "proxy-" + host);
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        die();
    }

    /** Joins one connection of the browser to one of the node. */
    private final class Link {
        private final Socket browser;
        private final Socket node = new Socket(Proxy.NO_PROXY);
        private volatile boolean isSilent;

        Link(Socket browser) {
            this.browser = browser;
        }

        void open() {
            if (fault == Fault.SILENT) {
                isSilent = true;
            } else if (fault == Fault.DEAD) {
                close();
                return;
            }
            try {
                node.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), target.getPort()));
                start(() -> pump(node, browser));
                pump(browser, node);
            } catch (IOException nodeIsDown) {
                close();
            }
        }

        private void pump(Socket from, Socket to) {
            byte[] bytes = new byte[16_384];
            try {
                to.setTcpNoDelay(true);
                for (int count; (count = from.getInputStream().read(bytes)) > 0; ) {
                    String text = new String(bytes, 0, count, StandardCharsets.ISO_8859_1);
                    Matcher bid = BID.matcher(text);
                    boolean losesAnswer = bid.find() && admit(bid.group(1)) == Fault.DROP_ANSWERS;
                    if (!isSilent) {
                        if (losesAnswer) {
                            isSilent = true;
                        }
                        String edited = from == node ? renameAll.apply(text) : editRequest(text);
                        to.getOutputStream().write(edited.getBytes(StandardCharsets.ISO_8859_1));
                    }
                }
            } catch (IOException closed) {
                // The link ends in the same way as at the end of the stream.
            }
            if (from == browser || !isSilent) {
                close();
            }
        }

        private String editRequest(String request) {
            return allowsCompression ? request : COMPRESSION.matcher(request).replaceFirst("$1");
        }

        /** Notes a bid, waits for as long as it is held, and returns the fault that it has met. */
        private Fault admit(String key) {
            CompletableFuture<Void> over = faultOver;
            Fault met = fault;
            bidKeys.add(key);
            if (met == Fault.HOLD_BIDS) {
                over.join();
            }
            return met;
        }

        void close() {
            links.remove(this);
            try (browser) {
                node.close();
            } catch (IOException alreadyBroken) {
                // Nothing is left to release.
            }
        }
    }
}
