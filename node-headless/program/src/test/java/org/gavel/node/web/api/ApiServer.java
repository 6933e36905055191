package org.gavel.node.web.api;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import org.gavel.node.web.OpenApi;
import org.gavel.node.web.Phone;
import org.gavel.node.web.http.HttpPort;
import org.gavel.node.web.http.HttpRoute;
import org.gavel.node.web.http.Limits;

/** Serves the real API on loopback, over a {@link FakeModel}. */
final class ApiServer implements AutoCloseable {
    static final String JOIN_CODE = "7H2K9QX4MB";
    /** These limits are reached within a few requests, and no time limit but that for the cluster's answer is. */
    static final Limits TIGHT = new Limits(
            100,
            100,
            2,
            2,
            Limits.STANDARD.requests(),
            new Limits.Rate(2, 1, 1),
            new Limits.Rate(2, 1, 1),
            new Limits.Rate(2, 1, 1),
            Limits.STANDARD.requestMs(),
            Limits.STANDARD.responseMs(),
            1);

    final FakeModel model = new FakeModel();
    final OpenApi openApi = new OpenApi();
    final List<HttpRoute> routes = new ArrayList<>();
    /** Has neither a token nor a join code. */
    final Phone stranger;

    final Phone guest;

    private final ScheduledExecutorService thread =
            new ScheduledThreadPoolExecutor(1, new ThreadPoolExecutor.DiscardPolicy());
    private final HttpPort port;

    /** Counts the requests that were taken for those of a guest. */
    final AtomicInteger admitted = new AtomicInteger();

    ApiServer(String joinCode, Limits limits, List<HttpRoute> otherRoutes) throws IOException {
        port = HttpPort.open(new InetSocketAddress("127.0.0.1", 0), limits);
        routes.addAll(new WebApi(
                        model, "hall", joinCode, limits, thread, port::isPaused, address -> admitted.incrementAndGet())
                .routes(() -> Set.of("a".repeat(32))));
        routes.addAll(otherRoutes);
        port.start(routes);
        stranger = new Phone("http://127.0.0.1:" + port.port(), openApi);
        guest = stranger.withToken(FakeModel.TOKEN);
    }

    ApiServer(String joinCode, Limits limits) throws IOException {
        this(joinCode, limits, List.of());
    }

    @Override
    public void close() {
        port.close();
        thread.shutdownNow();
    }
}
