package org.gavel.node.web.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.zip.GZIPInputStream;
import org.gavel.node.web.WebCluster;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Talks to the HTTP layer over plain sockets, as no well-behaved client would. */
class HttpPortTest {
    private static final String TEXT = "going once, going twice; ".repeat(1_000);
    private static final String GET = "GET /text HTTP/1.1\r\nHost: hall\r\n";
    private static final String POST = "POST /echo HTTP/1.1\r\nHost: hall\r\n";
    private static final String LAST = "Connection: close\r\n\r\n";
    private static final long NEVER_MS = 600_000;
    private static final long SOON_MS = 200;

    private final List<Socket> sockets = new ArrayList<>();
    private final CompletableFuture<EventSink> stream = new CompletableFuture<>();
    private HttpPort port;

    private void serve(int connections, int requests, long requestMs, long responseMs) throws IOException {
        Limits.Rate rate = new Limits.Rate(requests, 1, 1);
        port = HttpPort.open(
                new InetSocketAddress("127.0.0.1", 0),
                new Limits(connections, connections, 1, 1, rate, rate, rate, rate, requestMs, responseMs, 1));
        Body text = new Body(TEXT.getBytes(ISO_8859_1));
        port.start(List.of(
                new HttpRoute("GET", "/text", call -> completedFuture(Reply.of(200, "text/plain", text))),
                new HttpRoute("GET", "/events", call -> completedFuture(Reply.events(stream::complete))),
                new HttpRoute(
                        "GET", "/bug", call -> CompletableFuture.failedFuture(new IllegalStateException("secret"))),
                new HttpRoute("POST", "/echo", call -> call.body(10).thenApply(body -> Reply.bytes(200, null, body)))));
    }

    private void serve() throws IOException {
        serve(100, 100, NEVER_MS, NEVER_MS);
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        port.close();
    }

    private Socket send(String request) throws IOException {
        Socket socket = new Socket("127.0.0.1", port.port());
        sockets.add(socket);
        socket.setSoTimeout((int) WebCluster.PATIENCE_MS);
        socket.getOutputStream().write(request.getBytes(ISO_8859_1));
        return socket;
    }

    /** Returns all that the server sends until it closes the connection. */
    private String exchange(String request) throws IOException {
        try (Socket socket = send(request)) {
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }

    private void assertProblem(String request, int status, String code) throws IOException {
        assertThat(exchange(request))
                .startsWith("HTTP/1.1 " + status)
                .contains("Content-Type: application/problem+json", "Access-Control-Allow-Origin: *", "nosniff")
                .contains("\"status\":" + status, "/" + code + "\"", "\"code\":\"" + code + "\"")
                .doesNotContain("secret", "Jetty");
    }

    @Test
    void shouldAnswerEveryErrorWithAProblemDocument() throws IOException {
        serve();
        String large = "x".repeat(Limits.HEAD_BYTES);

        assertProblem("\1\2\3\r\n\r\n", 400, "bad-request");
        assertProblem("GET /text HTTP/1.1\r\n" + LAST, 400, "bad-request");
        assertProblem("GET /%zz HTTP/1.1\r\nHost: hall\r\n" + LAST, 400, "bad-request");
        assertProblem("GET /../text HTTP/1.1\r\nHost: hall\r\n" + LAST, 400, "bad-request");
        assertProblem(POST + "Transfer-Encoding: chunked\r\n" + LAST + "zz\r\n", 400, "bad-request");
        assertProblem("GET /other HTTP/1.1\r\nHost: hall\r\n" + LAST, 404, "not-found");
        assertProblem("DELETE /text HTTP/1.1\r\nHost: hall\r\n" + LAST, 405, "method-not-allowed");
        assertProblem("GET /" + large + " HTTP/1.1\r\nHost: hall\r\n" + LAST, 414, "uri-too-long");
        assertProblem("PUT /text HTTP/1.1\r\nHost: hall\r\nNote: " + large + "\r\n" + LAST, 431, "headers-too-large");
        assertProblem(GET + "a:b\r\n".repeat(Limits.HEADERS) + LAST, 431, "headers-too-large");
        assertProblem("GET /bug HTTP/1.1\r\nHost: hall\r\n" + LAST, 500, "internal-error");
    }

    /** Cookies ignore ports, so a browser also sends those of other programs on the same address. */
    @Test
    void shouldAcceptAnotherProgramsLargestCookie() throws IOException {
        serve();

        assertThat(exchange(GET + "Cookie: session=" + "x".repeat(4_096) + "\r\n" + LAST))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void shouldSayThatItClosesTheConnectionAfterARequestThatItHasNotReadToItsEnd() throws IOException {
        serve();
        String large = "x".repeat(Limits.HEAD_BYTES);

        for (String request : List.of(
                "GET /" + large + " HTTP/1.1\r\nHost: hall\r\n\r\n",
                GET + "Note: " + large + "\r\n\r\n",
                POST + "Content-Length: 1000000000\r\n\r\n",
                GET + "Content-Length: 1000000000\r\n\r\n")) {
            assertThat(exchange(request)).contains("Connection: close");
        }
    }

    @Test
    void shouldRefuseALargeBodyWithoutWaitingForIt() throws IOException {
        serve();

        assertThat(exchange(POST + "Content-Length: 10\r\n" + LAST + "0123456789"))
                .endsWith("\r\n0123456789");
        assertProblem(POST + "Content-Length: 1000000000\r\n\r\n", 413, "too-large");
        assertProblem(POST + "Transfer-Encoding: chunked\r\n\r\n6\r\n012345\r\n6\r\n012345\r\n", 413, "too-large");
    }

    /** The body is larger than the sockets' buffers, so it can only be sent if the server reads it. */
    @Test
    void shouldLetAClientFinishItsUploadAndReadTheRefusal() throws IOException {
        serve();
        String body = "x".repeat(32 << 20);

        assertProblem(POST + "Content-Length: " + body.length() + "\r\n\r\n" + body, 413, "too-large");
    }

    @Test
    void shouldCompressOnlyForAClientThatAcceptsIt() throws IOException {
        serve();
        String response = exchange(GET + "Accept-Encoding: br, gzip\r\n" + LAST);
        byte[] body = response.substring(response.indexOf("\r\n\r\n") + 4).getBytes(ISO_8859_1);

        assertThat(response).contains("Content-Encoding: gzip", "Vary: Accept-Encoding", "default-src 'none'");
        assertThat(body.length).isLessThan(TEXT.length() / 10);
        assertThat(new GZIPInputStream(new ByteArrayInputStream(body))).hasContent(TEXT);
        assertThat(exchange(GET + "Accept-Encoding: gzip;q=0\r\n" + LAST)).endsWith(TEXT);
    }

    @Test
    void shouldAnswerHeadAndPreflights() throws IOException {
        serve();

        assertThat(exchange(GET.replace("GET", "HEAD") + LAST))
                .contains("Content-Length: " + TEXT.length())
                .endsWith("\r\n\r\n");
        assertThat(exchange("HEAD /events HTTP/1.1\r\nHost: hall\r\n" + LAST)).startsWith("HTTP/1.1 200");
        assertThat(exchange(POST.replace("POST", "OPTIONS") + LAST))
                .startsWith("HTTP/1.1 204")
                .contains("Access-Control-Max-Age", "Authorization", "Idempotency-Key")
                .doesNotContain("Allow-Credentials");
    }

    @Test
    void shouldLimitRequests() throws Exception {
        serve(100, 2, NEVER_MS, NEVER_MS);

        Eventually.USUALLY.holds(
                "a request is refused", () -> exchange(GET + LAST).contains("too-many-requests"));
    }

    @Test
    void shouldRefuseAConnectionTooManyUntilAnotherIsIdle() throws Exception {
        serve(1, 10_000, NEVER_MS, NEVER_MS);
        Socket first = send("GET /events HTTP/1.1\r\nHost: hall\r\n\r\n");
        EventSink sink = WebCluster.await(stream);
        Eventually.USUALLY.holds("the stream is open", sink::isReady);

        assertProblem(GET + "\r\n", 429, "too-many-connections");
        sink.close();
        Eventually.USUALLY.holds(
                "a connection is accepted", () -> exchange(GET + LAST).endsWith(TEXT));
        assertThat(first.getInputStream().readAllBytes()).asString().startsWith("HTTP/1.1 200");
    }

    @Test
    void shouldCloseAConnectionWhoseHeadTricklesIn() throws Exception {
        serve(100, 100, SOON_MS, NEVER_MS);
        for (String earlier : List.of("", GET + "\r\n")) {
            Socket socket = send(earlier + GET + "Note: ");
            Eventually.USUALLY.holds("the connection is closed", () -> {
                try {
                    socket.getOutputStream().write('x');
                    return false;
                } catch (SocketException closed) {
                    return true;
                }
            });
        }
    }

    @Test
    void shouldGiveUpOnABodyThatDoesNotArrive() throws Exception {
        serve(100, 10_000, SOON_MS, NEVER_MS);

        // On a busy machine, the connection may be closed before even its head is read.
        Eventually.USUALLY.holds("the answer is 408", () -> {
            try {
                return exchange(POST + "Content-Length: 5\r\n\r\n01").contains("too-slow");
            } catch (SocketException closed) {
                return false;
            }
        });
    }

    @Test
    void shouldCloseAStreamThatIsNotRead() throws Exception {
        serve(100, 100, 10_000, SOON_MS);
        send("GET /events HTTP/1.1\r\nHost: hall\r\n\r\n");
        EventSink sink = WebCluster.await(stream);
        Event event = new Event("sale", null, TEXT.repeat(40));

        Eventually.USUALLY.holds("the stream is closed", () -> {
            if (sink.isReady()) {
                sink.send(event);
            }
            return sink.isClosed();
        });
    }

    @Test
    void shouldAnswerOnlyAfterAPause() throws IOException {
        serve();
        long startNs = System.nanoTime();
        port.pauseFor(SOON_MS);

        assertThat(exchange(GET + LAST)).endsWith(TEXT);
        assertThat(System.nanoTime() - startNs).isGreaterThanOrEqualTo(SOON_MS * 1_000_000);
    }
}
