package org.gavel.node.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;

/**
 * Is one HTTP/1.1 connection. Unlike Java's clients, it counts the bytes on the wire, never repeats a request by
 * itself, and is cheap enough for 600 of them to share two cores with the nodes that they measure.
 */
final class PhoneConnection implements Closeable {
    private final String server;
    private final Socket socket = new Socket(Proxy.NO_PROXY);
    private final InputStream in;
    private volatile long receivedBytes;
    private volatile long sentBytes;

    /** Holds a response whose body is decompressed as it is read. */
    record Response(int status, InputStream body) {
        String text() throws IOException {
            try (body) {
                return new String(body.readAllBytes(), UTF_8);
            }
        }

        JsonObject json() throws IOException {
            return JsonParser.parseString(text()).getAsJsonObject();
        }
    }

    /** Connects to a server, and gives up on it whenever it is silent for the given time. */
    PhoneConnection(String server, int silenceMs) throws IOException {
        this.server = server;
        URI uri = URI.create(server);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(silenceMs);
        socket.connect(new InetSocketAddress(uri.getHost(), uri.getPort()), silenceMs);
        in = new BufferedInputStream(socket.getInputStream());
    }

    String server() {
        return server;
    }

    /** Counts headers and compressed bodies, as far as they have been read. */
    long receivedBytes() {
        return receivedBytes;
    }

    long sentBytes() {
        return sentBytes;
    }

    /** Sends a POST, or a GET if the body is null. The previous response must have been read. */
    Response request(String path, Map<String, String> headers, JsonObject body) throws IOException {
        StringBuilder request = new StringBuilder(body == null ? "GET " : "POST ");
        request.append(path).append(" HTTP/1.1\r\nAccept-Encoding: gzip\r\n");
        request.append("Host: ").append(URI.create(server).getAuthority()).append("\r\n");
        headers.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
        String content = body == null ? "" : body.toString();
        if (body != null) {
            request.append("Content-Type: application/json\r\n");
            request.append("Content-Length: " + content.getBytes(UTF_8).length + "\r\n");
        }
        byte[] bytes = (request + "\r\n" + content).getBytes(UTF_8);
        sentBytes += bytes.length;
        socket.getOutputStream().write(bytes);
        return response();
    }

    private Response response() throws IOException {
        int status = Integer.parseInt(line().split(" ")[1]);
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String line = line(); !line.isEmpty(); line = line()) {
            String[] header = line.split(": *", 2);
            headers.put(header[0], header[1]);
        }
        String length = status == 204 ? "0" : headers.get("Content-Length");
        InputStream body = length == null ? new Body(0, true) : new Body(Integer.parseInt(length), false);
        return new Response(status, "gzip".equals(headers.get("Content-Encoding")) ? new GZIPInputStream(body) : body);
    }

    private String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException(server + " has closed the connection");
            }
            line.write(next);
        }
        receivedBytes += line.size() + 1;
        return line.toString(UTF_8).strip();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    /** Reads a body of a known length, or one in chunks. */
    private final class Body extends InputStream {
        private int left;
        private boolean hasMoreChunks;

        Body(int length, boolean chunked) {
            left = length;
            hasMoreChunks = chunked;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            if (left == 0 && hasMoreChunks) {
                String size = line();
                left = Integer.parseInt(size.isEmpty() ? line() : size, 16);
                hasMoreChunks = left > 0;
                if (!hasMoreChunks) {
                    line();
                }
            }
            if (left == 0) {
                return -1;
            }
            int count = in.read(buffer, offset, Math.min(length, left));
            if (count < 0) {
                throw new EOFException(server + " has closed the connection");
            }
            left -= count;
            receivedBytes += count;
            return count;
        }
    }
}
