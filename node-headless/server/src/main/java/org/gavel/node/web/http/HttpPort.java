package org.gavel.node.web.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens on a TCP port and serves routes. */
public final class HttpPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HttpPort.class);
    /** One thread selects. The others never wait for the network, so a few keep any machine's cores busy. */
    private static final int THREADS = 8;
    /** Lets all phones of a room connect at once, as they do when another node has died. */
    private static final int ACCEPT_QUEUE = 1_024;
    /** Keeps the backlog of a slow reader short, so that it gets merged changes instead of stale ones. */
    private static final int SEND_BUFFER_BYTES = 65_536;

    private static final int POOLED_BYTES = 2 << 20;
    private static final long STOP_MS = 200;
    private static final int CHECKS_PER_DEADLINE = 10;

    private final Limits limits;
    private final Server server;
    private final OpenConnections connections;
    private final ReplyWriter writer = new ReplyWriter();
    private final ServerConnector connector;
    private volatile long pausedUntilNs = System.nanoTime();

    private HttpPort(InetSocketAddress at, Limits limits) throws IOException {
        this.limits = limits;
        QueuedThreadPool threads = new QueuedThreadPool(THREADS, 2);
        threads.setName("web");
        threads.setDaemon(true);
        threads.setStopTimeout(STOP_MS);
        server = new Server(
                threads,
                new ScheduledExecutorScheduler("web-timer", true),
                new ArrayByteBufferPool(0, -1, -1, -1, POOLED_BYTES, POOLED_BYTES));
        server.setErrorHandler((request, response, done) -> {
            // Jetty closes the connection after a malformed request line, but does not always say so.
            writer.writeProblem(Problem.ofStatus(response.getStatus()).header("Connection", "close"), response, done);
            return true;
        });
        connections = new OpenConnections(limits);
        connector = bind(at);
        server.addConnector(connector);
    }

    /** Binds the port. Connections wait until {@link #start} is called. */
    public static HttpPort open(InetSocketAddress at, Limits limits) throws IOException {
        return new HttpPort(at, limits);
    }

    private ServerConnector bind(InetSocketAddress at) throws IOException {
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(Limits.HEAD_BYTES);
        // The cache would cost each connection tens of kilobytes.
        http.setHeaderCacheSize(0);
        // Paths never name files, and a lot's number may contain any character.
        http.setUriCompliance(UriCompliance.DEFAULT.with(
                "lots",
                UriCompliance.Violation.AMBIGUOUS_PATH_SEPARATOR,
                UriCompliance.Violation.AMBIGUOUS_PATH_ENCODING,
                UriCompliance.Violation.SUSPICIOUS_PATH_CHARACTERS));
        ServerConnector bound = new ServerConnector(server, 0, 1, FewHeadersConnection.factory(http));
        bound.setHost(at.getAddress().getHostAddress());
        bound.setPort(at.getPort());
        bound.setAcceptQueueSize(ACCEPT_QUEUE);
        bound.setAcceptedSendBufferSize(SEND_BUFFER_BYTES);
        bound.setIdleTimeout(Limits.IDLE_MS);
        bound.addEventListener(connections);
        try {
            bound.open();
        } catch (IOException e) {
            throw e.getCause() instanceof IOException cause ? cause : e;
        }
        return bound;
    }

    public void start(List<HttpRoute> routes) throws IOException {
        server.setHandler(new Dispatcher(new Router(routes, limits)));
        try {
            server.start();
        } catch (Exception e) {
            throw new IOException(e.getMessage(), e);
        }
        closeOverdueConnections();
    }

    private void closeOverdueConnections() {
        server.getScheduler()
                .schedule(
                        this::closeOverdueConnections, limits.requestMs() / CHECKS_PER_DEADLINE, TimeUnit.MILLISECONDS);
        connections.closeOverdue();
    }

    public int port() {
        return connector.getLocalPort();
    }

    /** Leaves requests unanswered for this time, as a frozen process would. */
    public void pauseFor(long ms) {
        pausedUntilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
    }

    public boolean isPaused() {
        return pausedUntilNs - System.nanoTime() > 0;
    }

    @Override
    public void close() {
        try {
            server.stop();
        } catch (Exception e) {
            LOG.debug("the web server did not stop in good order", e);
        }
        connector.close();
    }

    /** Passes each request to the router, and turns every failure into a problem document. */
    private final class Dispatcher extends Handler.Abstract {
        private final Router router;

        Dispatcher(Router router) {
            this.router = router;
        }

        @Override
        public boolean handle(Request request, Response response, Callback callback) {
            OpenConnections.Client client =
                    connections.client(request.getConnectionMetaData().getConnection());
            if (client == null) {
                callback.succeeded();
                return true;
            }
            client.onRequest();
            Callback done = Callback.from(client::onIdle, callback);
            Runnable answer = () -> answer(request, response, done, client);
            if (isPaused()) {
                server.getScheduler()
                        .schedule(
                                () -> server.getThreadPool().execute(answer),
                                pausedUntilNs - System.nanoTime(),
                                TimeUnit.NANOSECONDS);
            } else {
                answer.run();
            }
            return true;
        }

        private void answer(Request request, Response response, Callback done, OpenConnections.Client client) {
            try {
                router.answer(request, client)
                        .thenAccept(reply -> {
                            client.onWriting();
                            writer.write(reply, request, response, done, client);
                        })
                        .exceptionally(failure -> refuse(failure, request, response, done, client));
            } catch (RuntimeException e) {
                refuse(e, request, response, done, client);
            }
        }

        private Void refuse(
                Throwable failure, Request request, Response response, Callback done, OpenConnections.Client client) {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (!(cause instanceof Problem)) {
                LOG.warn("a web request failed", cause);
            }
            client.onWriting();
            Problem problem = cause instanceof Problem known ? known : Problem.ofStatus(500);
            if (hasUnreadBody(request) && problem.status() != HttpStatus.REQUEST_TIMEOUT_408) {
                response.getHeaders().put(HttpHeader.CONNECTION, "close");
                writer.writeProblem(problem, response, afterTheBody(request, done));
            } else {
                writer.writeProblem(problem, response, done);
            }
            return null;
        }

        private static boolean hasUnreadBody(Request request) {
            return request.getHeaders().contains(HttpHeader.TRANSFER_ENCODING)
                    || Request.getContentBytesRead(request) < request.getLength();
        }

        /**
         * Closing a socket with unread data resets the connection, and the client may then lose the refusal. So the
         * rest of the body is discarded first, within the time that the client has to read a response.
         */
        private static Callback afterTheBody(Request request, Callback done) {
            return Callback.from(
                    () -> Content.Source.consumeAll(request, Callback.from(done::succeeded)), done::failed);
        }
    }
}
