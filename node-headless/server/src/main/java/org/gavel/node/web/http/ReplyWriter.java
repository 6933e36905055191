package org.gavel.node.web.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Sends replies, with the security and CORS headers, and compressed where the client accepts that. */
final class ReplyWriter {
    private static final int FILE_BUFFER_BYTES = 8_192;
    private static final HttpField NO_SNIFFING = new PreEncodedHttpField("X-Content-Type-Options", "nosniff");
    /** Browsers ignore these on scripts and style sheets, where they would add 10 kB to the page's first load. */
    private static final List<HttpField> POLICIES = List.of(
            new PreEncodedHttpField(
                    "Content-Security-Policy",
                    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' http:; "
                            + "connect-src 'self' http:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
                            + "require-trusted-types-for 'script'"),
            new PreEncodedHttpField("Referrer-Policy", "no-referrer"),
            new PreEncodedHttpField("Access-Control-Allow-Origin", "*"),
            new PreEncodedHttpField("Access-Control-Expose-Headers", "Retry-After"));

    private final SendBudget budget = new SendBudget(Limits.BUFFERED_BYTES);

    /** Throws a {@link Problem}, before anything is sent, if the reply cannot be sent. */
    void write(Reply reply, Request request, Response response, Callback done, OpenConnections.Client client) {
        HttpFields.Mutable headers = writeHead(reply, response);
        boolean headOnly = request.getMethod().equals("HEAD");
        if (reply.content() instanceof Reply.Text text) {
            boolean gzip = text.body().plain().length >= Gzip.WORTHWHILE_BYTES && negotiateGzip(request, headers);
            writeBytes(gzip ? text.body().gzipped() : text.body().plain(), response, done, client);
        } else if (reply.content() instanceof Reply.Bytes bytes) {
            writeBytes(bytes.bytes(), response, done, client);
        } else if (reply.content() instanceof Reply.File file) {
            writeFile(file.path(), request, response, done);
        } else if (reply.content() instanceof Reply.Events events && !headOnly) {
            EventResponse sink = new EventResponse(response, done, client, budget, negotiateGzip(request, headers));
            events.source().accept(sink);
            sink.open();
        } else {
            done.succeeded();
        }
    }

    void writeProblem(Problem problem, Response response, Callback done) {
        Reply reply = problem.reply();
        writeHead(reply, response).remove(HttpHeader.CONTENT_ENCODING);
        response.write(
                true, ByteBuffer.wrap(((Reply.Text) reply.content()).body().plain()), done);
    }

    private static HttpFields.Mutable writeHead(Reply reply, Response response) {
        response.setStatus(reply.status());
        HttpFields.Mutable headers = response.getHeaders();
        headers.put(NO_SNIFFING);
        String type = reply.headers().getOrDefault("Content-Type", "");
        if (!type.startsWith("text/javascript") && !type.startsWith("text/css")) {
            POLICIES.forEach(headers::put);
        }
        reply.headers().forEach(headers::put);
        if (!headers.contains(HttpHeader.CONNECTION) && !response.getRequest().consumeAvailable()) {
            // A body that is left unread ends the connection, and the client must know that before it sends more.
            headers.put(HttpHeader.CONNECTION, "close");
        }
        return headers;
    }

    private static boolean negotiateGzip(Request request, HttpFields.Mutable headers) {
        headers.put(HttpHeader.VARY, "Accept-Encoding");
        boolean gzip = request.getHeaders().getQualityCSV(HttpHeader.ACCEPT_ENCODING).stream()
                .anyMatch("gzip"::equalsIgnoreCase);
        if (gzip) {
            headers.put(HttpHeader.CONTENT_ENCODING, "gzip");
        }
        return gzip;
    }

    private void writeBytes(byte[] bytes, Response response, Callback done, OpenConnections.Client client) {
        budget.hold(bytes, client);
        response.write(true, ByteBuffer.wrap(bytes), Callback.from(() -> budget.release(bytes, client), done));
    }

    private static void writeFile(Path file, Request request, Response response, Callback done) {
        try {
            response.getHeaders().put(HttpHeader.CONTENT_LENGTH, Files.size(file));
        } catch (IOException e) {
            throw new Problem(404, "not-found", "The file has just been removed. Load the page again.");
        }
        ByteBufferPool pool = request.getComponents().getByteBufferPool();
        Content.copy(
                Content.Source.from(new ByteBufferPool.Sized(pool, true, FILE_BUFFER_BYTES), file), response, done);
    }
}
