package org.gavel.node.web.pictures;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.web.http.HttpPort;
import org.gavel.node.web.http.HttpRoute;
import org.gavel.node.web.http.Limits;
import org.gavel.node.web.http.Reply;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.wire.Json;

/** Serves the picture routes on a loopback port. It makes no passes in the background, so tests decide what it has. */
public final class PictureNode implements AutoCloseable {
    private final HttpPort port;
    private final WebPictures pictures;
    private final String url;

    public PictureNode(Path dataFolder, AuctionHouse house, Supplier<WebDirectory> polled) throws IOException {
        port = HttpPort.open(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), Limits.STANDARD);
        pictures = new WebPictures(PictureStore.inDataFolder(dataFolder), house, polled, this::url);
        List<HttpRoute> routes = new ArrayList<>(pictures.routes());
        routes.add(new HttpRoute(
                "GET",
                "/api/v1/event",
                call -> CompletableFuture.completedFuture(Reply.json(200, Json.object("cluster", "test")))));
        port.start(routes);
        url = "http://127.0.0.1:" + port.port();
    }

    public String url() {
        return url;
    }

    @Override
    public void close() {
        port.close();
        pictures.close();
    }
}
