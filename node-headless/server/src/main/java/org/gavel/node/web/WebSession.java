package org.gavel.node.web;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.gavel.node.client.GavelClient;
import org.gavel.node.web.api.WebApi;
import org.gavel.node.web.http.HttpPort;
import org.gavel.node.web.http.HttpRoute;
import org.gavel.node.web.http.Limits;
import org.gavel.node.web.pictures.WebPictures;
import org.gavel.node.web.view.LiveModel;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.JoinCode;

/** Holds the parts that serve phones: a client of the cluster, its model, and the routes. They end together. */
final class WebSession implements AutoCloseable {
    private final GavelClient client;
    private final String url;
    private final LiveModel model;
    private final WebPictures pictures;
    private final Announcer announcer;
    private final PhoneArrivals phones;
    private final ScheduledThreadPoolExecutor streamThread = singleThread("web-streams");
    private final List<HttpRoute> routes = new ArrayList<>();

    WebSession(WebSettings settings, Uid node, Address nodeAddress, Path dataFolder, HttpPort port, String url)
            throws IOException {
        this.url = url;
        Uid uid = new Uid(new SecureRandom().nextLong() | 1);
        ClientSettings clientSettings = new ClientSettings(
                settings.cluster(),
                uid,
                "web-" + uid,
                settings.heartbeatMs(),
                ClientSettings.TIMEOUT_MS,
                ClientSettings.DISCOVERY_MS);
        List<Address> peers = new ArrayList<>(settings.peers());
        peers.add(nodeAddress);
        BindAddress bind = presentAddress(settings.bind(), nodeAddress);
        // The node itself reports whatever the client would.
        client = GavelClient.open(
                bind, settings.discoveryPort(), peers, clientSettings, settings.admission(), news -> {});
        model = LiveModel.start(client);
        model.onRingChanged();
        announcer = new Announcer(url, () -> client.announceWebAddress(node, url));
        phones = new PhoneArrivals(url, client::changeEvent);
        String joinCode = JoinCode.of(settings.admission().key());
        WebApi api = new WebApi(
                model, settings.cluster(), joinCode, Limits.STANDARD, streamThread, port::isPaused, phones::onAdmitted);

        pictures = WebPictures.open(dataFolder, client, model::directory, () -> url);
        routes.addAll(api.routes(pictures::storedIds));
        routes.addAll(pictures.routes());
        model.addListener(new WebModel.Listener() {
            @Override
            public void onEvent() {
                pictures.onDirectoryChanged();
            }
        });
    }

    void onRingChanged() {
        model.onRingChanged();
    }

    boolean isListed() {
        return model.event().servers().contains(url);
    }

    private static BindAddress presentAddress(BindAddress atStart, Address nodeAddress) throws IOException {
        try {
            return atStart.local().getHostAddress().equals(nodeAddress.host())
                    ? atStart
                    : BindAddress.resolve(nodeAddress.host());
        } catch (IllegalArgumentException e) {
            throw new IOException("this machine has lost the address " + nodeAddress.host(), e);
        }
    }

    static ScheduledThreadPoolExecutor singleThread(String name) {
        return new ScheduledThreadPoolExecutor(
                1,
                task -> {
                    Thread thread = new Thread(task, name);
                    thread.setDaemon(true);
                    return thread;
                },
                new ThreadPoolExecutor.DiscardPolicy());
    }

    List<HttpRoute> routes() {
        return routes;
    }

    GavelClient client() {
        return client;
    }

    /**
     * Tells the ring what it lacks about this node. It returns a warning for the node's user, if there is a new one.
     */
    Optional<String> announce() {
        phones.check(model.directory());
        return announcer.check(model.event(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    @Override
    public void close() {
        streamThread.shutdownNow();
        pictures.close();
        client.close();
    }
}
