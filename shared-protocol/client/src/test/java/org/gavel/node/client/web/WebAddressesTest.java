package org.gavel.node.client.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebDirectories;
import org.gavel.protocol.web.WebDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Probes small servers on loopback that answer like a web node, like another program, or not at all. */
class WebAddressesTest {
    private static final String EVENT = "{\"cluster\":\"hall\"}";

    private final List<ServerSocket> servers = new ArrayList<>();

    @AfterEach
    void closeServers() throws IOException {
        for (ServerSocket server : servers) {
            server.close();
        }
    }

    private String silent() throws IOException {
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
        servers.add(server);
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    private String answeringOnce(String status, String body) throws IOException {
        String url = silent();
        ServerSocket server = servers.get(servers.size() - 1);
        new Thread(() -> answer(server, status, body)).start();
        return url;
    }

    private static void answer(ServerSocket server, String status, String body) {
        try (Socket socket = server.accept()) {
            List<String> request = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
            if (request.get(0).startsWith("GET /api/v1/event ")) {
                socket.getOutputStream()
                        .write(("HTTP/1.1 " + status + "\r\nConnection: close\r\n\r\n" + body).getBytes(UTF_8));
            }
        } catch (IOException closed) {
            // The test has ended without waiting for this server.
        }
    }

    @Test
    void shouldKeepOnlyWebNodesInTheirOrder() throws IOException {
        String first = answeringOnce("200 OK", EVENT);
        String last = answeringOnce("200 OK", EVENT);
        List<String> urls =
                List.of(first, answeringOnce("200 OK", "<html>"), answeringOnce("404 Not Found", EVENT), last);
        assertThat(WebAddresses.living(urls, 60_000).join()).containsExactly(first, last);
    }

    @Test
    void shouldGiveUpOnASilentServer() throws IOException {
        assertThat(WebAddresses.living(List.of(silent()), 50).join()).isEmpty();
    }

    @Test
    void shouldLinkToTheFirstNodeThatAnswers() throws IOException {
        String living = answeringOnce("200 OK", EVENT);
        List<WebAddress> addresses = Stream.of(answeringOnce("503 Unavailable", ""), living, silent())
                .map(url -> new WebAddress(new Uid(1), 1, url))
                .toList();
        assertThat(WebAddresses.links(WebDirectories.of("C0DE", List.of(), List.of(), addresses))
                        .join())
                .hasValue(new WebLinks(living, "C0DE"));
        assertThat(WebAddresses.links(WebDirectory.EMPTY).join()).isEmpty();
    }
}
