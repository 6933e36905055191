package org.gavel.node.pictures;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Uploads pictures to web nodes and downloads them. A server is given as {@code http://host:port}. Calls block, and may
 * come from any thread.
 */
public final class PictureClient {
    /** The value of {@code Cache-Control} that keeps a web node from asking the others (RFC 9111, 5.2.1.7). */
    public static final String ONLY_IF_CACHED = "only-if-cached";

    /** A machine on the LAN accepts a connection within milliseconds, or after one lost packet within a second. */
    private static final int CONNECT_TIMEOUT_MS = 2_000;
    /** A node that stores an upload may have to ask the ring and wait for its disk. */
    private static final int READ_TIMEOUT_MS = 8_000;

    /** Returns the picture from the first server that has it, and skips servers that fail. */
    public Optional<StoredPicture> download(List<String> servers, String id) {
        for (String server : servers) {
            try {
                Optional<StoredPicture> picture = download(server, id);
                if (picture.isPresent()) {
                    return picture;
                }
            } catch (IOException e) {
                // Every web node keeps all pictures, so the next one will do.
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the picture, or nothing if the server has not stored it.
     *
     * @throws IOException also if the content does not match the ID
     */
    public Optional<StoredPicture> download(String server, String id) throws IOException {
        Optional<byte[]> small = get(server, id, PictureSize.SMALL);
        Optional<byte[]> large = small.isEmpty() ? Optional.empty() : get(server, id, PictureSize.LARGE);
        if (large.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(StoredPicture.verify(
                        id, StoredPicture.of(small.get(), large.get()).bytes())
                .orElseThrow(() -> new IOException("the picture does not match its ID")));
    }

    /** Returns whether the server has stored the picture. */
    boolean has(String server, String id) throws IOException {
        return isFound(open("HEAD", server, id, "/" + PictureSize.SMALL.word()));
    }

    /** Uploads a picture that the ring names. */
    public void upload(String server, StoredPicture picture) throws IOException {
        HttpURLConnection connection = open("PUT", server, picture.id(), "");
        connection.setRequestProperty("Content-Type", "application/octet-stream");
        connection.setDoOutput(true);
        try (OutputStream out = connection.getOutputStream()) {
            out.write(picture.bytes());
        }
        if (!isFound(connection)) {
            throw new IOException("it knows no lot with this picture");
        }
    }

    /** Returns one size of a picture, which cannot be checked against the ID without the other. */
    public static Optional<byte[]> get(String server, String id, PictureSize size) throws IOException {
        HttpURLConnection connection = open("GET", server, id, "/" + size.word());
        if (!isFound(connection)) {
            return Optional.empty();
        }
        try (InputStream in = connection.getInputStream()) {
            return Optional.of(in.readNBytes(StoredPicture.BYTES_MAX));
        }
    }

    private static boolean isFound(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        if (status >= HttpURLConnection.HTTP_OK && status < HttpURLConnection.HTTP_MULT_CHOICE) {
            return true;
        }
        InputStream problem = connection.getErrorStream();
        if (problem != null) {
            problem.close(); // This lets the next request use the same connection.
        }
        if (status == HttpURLConnection.HTTP_NOT_FOUND) {
            return false;
        }
        throw new IOException("it answered " + status + " " + connection.getResponseMessage());
    }

    private static HttpURLConnection open(String method, String server, String id, String suffix) throws IOException {
        if (!StoredPicture.isId(id) || !server.startsWith("http://")) {
            throw new IOException("'" + server + "' and '" + id + "' do not name a picture on a web node");
        }
        HttpURLConnection connection;
        try {
            URI uri = URI.create(server).resolve("/api/v1/pictures/" + id + suffix);
            connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        } catch (IllegalArgumentException e) {
            throw new IOException("'" + server + "' is not a web address", e);
        }
        connection.setRequestMethod(method);
        connection.setRequestProperty("Cache-Control", ONLY_IF_CACHED);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
        connection.setReadTimeout(READ_TIMEOUT_MS);
        return connection;
    }
}
