package org.gavel.node.runtime.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /metrics}, {@code /healthz} and {@code /readyz} without authentication. All three are read-only. It
 * uses the JDK's server, because Jetty would add about 0.2 s to the start of a node that serves no phones.
 */
final class MetricsPort implements AutoCloseable {
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int METHOD_NOT_ALLOWED = 405;
    private static final int FAILED = 500;
    private static final int UNAVAILABLE = 503;
    private static final String PLAIN = "text/plain; charset=utf-8";
    /** This many requests are served at once. Further requests wait in a queue, and are rejected when that is full. */
    private static final int THREADS = 4;

    private static final int WAITING_MAX = 16;
    /**
     * The JDK's HTTP server reads these limits on first use: connection counts, and request, response and idle timeouts
     * in seconds.
     */
    private static final Map<String, String> LIMITS = Map.of(
            "jdk.httpserver.maxConnections",
            "32",
            "sun.net.httpserver.maxReqTime",
            "2",
            "sun.net.httpserver.maxRspTime",
            "10",
            "sun.net.httpserver.idleInterval",
            "60",
            "sun.net.httpserver.maxIdleConnections",
            "8");

    /** An HTTP response. */
    private record Response(int status, String type, byte[] body) {
        static Response of(int status, String message) {
            return new Response(status, PLAIN, (message + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private final HttpServer server;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS, THREADS, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(WAITING_MAX), task -> {
                Thread thread = new Thread(task, "node-metrics");
                thread.setDaemon(true);
                return thread;
            });

    private MetricsPort(HttpServer server) {
        this.server = server;
    }

    static MetricsPort open(InetSocketAddress at) throws IOException {
        LIMITS.forEach((name, value) -> System.setProperty(name, System.getProperty(name, value)));
        try {
            return new MetricsPort(HttpServer.create(at, 0));
        } catch (IOException e) {
            throw new IOException(
                    "cannot serve metrics at " + hostPort(at) + " (" + e.getMessage()
                            + "); give --metrics another port",
                    e);
        }
    }

    private static String hostPort(InetSocketAddress at) {
        String host = at.getAddress().getHostAddress();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + at.getPort();
    }

    String url() {
        return "http://" + hostPort(server.getAddress());
    }

    void start(NodeMetrics metrics) {
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                send(exchange, response(exchange, metrics));
            }
        });
        server.start();
        threads.execute(
                () -> response("/metrics", metrics)); // Load all classes now, before an upgrade can overwrite the jar.
    }

    private static Response response(HttpExchange exchange, NodeMetrics metrics) {
        return exchange.getRequestMethod().equals("GET")
                        || exchange.getRequestMethod().equals("HEAD")
                ? response(exchange.getRequestURI().getPath(), metrics)
                : Response.of(METHOD_NOT_ALLOWED, "only GET is supported");
    }

    private static Response response(String path, NodeMetrics metrics) {
        try {
            return switch (path) {
                case "/metrics" -> new Response(OK, PrometheusTextFormatWriter.CONTENT_TYPE, metrics.text());
                case "/healthz" -> {
                    metrics.notReadyReason(); // Any result shows that the node is responding.
                    yield Response.of(OK, "ok");
                }
                case "/readyz" -> {
                    String notReadyReason = metrics.notReadyReason();
                    yield notReadyReason.isEmpty() ? Response.of(OK, "ok") : Response.of(UNAVAILABLE, notReadyReason);
                }
                default -> Response.of(NOT_FOUND, "not found; the available paths are /metrics, /healthz and /readyz");
            };
        } catch (TimeoutException e) {
            return Response.of(UNAVAILABLE, "this node has not responded for " + NodeMetrics.ANSWER_MS / 1_000 + " s");
        } catch (RuntimeException e) {
            LoggerFactory.getLogger(MetricsPort.class).warn("a metrics request failed", e);
            return Response.of(FAILED, "internal error; see the node's log");
        }
    }

    private static void send(HttpExchange exchange, Response response) throws IOException {
        boolean withBody = !exchange.getRequestMethod().equals("HEAD");
        exchange.getResponseHeaders().set("Content-Type", response.type);
        exchange.sendResponseHeaders(response.status, withBody ? response.body.length : -1);
        if (withBody) {
            exchange.getResponseBody().write(response.body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
