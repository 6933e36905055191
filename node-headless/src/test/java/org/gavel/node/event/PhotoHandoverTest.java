package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.web.LotPicture;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebDirectory;
import org.junit.jupiter.api.Test;

/** Tests when a leaving computer offers its photos to the others, and when it has to stay. */
class PhotoHandoverTest {
    private static final Uid LEAVING = new Uid(1);
    private static final String PHOTO = "a".repeat(32);

    private static boolean handOver(Departure departure, List<WebAddress> others) throws InterruptedException {
        Computer computer = new Computer(LEAVING, "Desk 1", Computer.Platform.LINUX, List.of(LEAVING), departure);
        WebDirectory directory = WebDirectory.EMPTY.with(new DirectoryPage(
                new DirectoryPage.Position(1, 1, 1),
                false,
                List.of(),
                List.of(new LotPicture("sale-1", "1", PHOTO)),
                others,
                List.of(),
                new EventProfile(Map.of(), List.of(computer))));
        return PhotoHandover.run(directory, LEAVING, computer.nodes());
    }

    @Test
    void shouldLeaveWithoutAnotherPageOnlyIfTheCopiesStay() throws InterruptedException {
        assertThat(handOver(Departure.KEEP_COPIES, List.of())).isTrue();
        assertThat(handOver(Departure.DELETE_COPIES, List.of())).isFalse();
    }

    @Test
    void shouldOfferThePhotosEvenIfTheCopiesStay() throws Exception {
        List<String> paths = new CopyOnWriteArrayList<>();
        HttpServer page = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        page.createContext("/", exchange -> {
            paths.add(exchange.getRequestURI().getPath());
            boolean hasBody = exchange.getRequestMethod().equals("GET");
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, hasBody ? 0 : -1);
            if (hasBody) {
                exchange.getResponseBody().write("{\"cluster\":\"fair\"}".getBytes(StandardCharsets.UTF_8));
            }
            exchange.close();
        });
        page.start();
        try {
            String url = "http://127.0.0.1:" + page.getAddress().getPort();

            handOver(Departure.KEEP_COPIES, List.of(new WebAddress(new Uid(2), 1, url)));

            assertThat(paths).anyMatch(path -> path.contains(PHOTO));
        } finally {
            page.stop(0);
        }
    }
}
