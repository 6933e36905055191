package org.gavel.node.client;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.host.udp.UdpHost;
import org.gavel.protocol.host.udp.UdpHostSettings;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.wire.ClusterListing;

/** Lists the clusters that answer on one network, whatever their names. */
public final class ClusterSearch {
    /** The question is repeated, because a broadcast is easily lost on Wi-Fi. */
    private static final int QUESTIONS = 3;

    private static final long PAUSE_MS = 250;

    private ClusterSearch() {}

    /** Searches for about a second, and returns the clusters sorted by name. */
    public static List<ClusterListing> find(BindAddress bind, int port, List<Address> peers)
            throws IOException, InterruptedException {
        UdpHostSettings settings = UdpHostSettings.of(bind, port)
                .withPeers(peers)
                .withListenDiscovery(false)
                .withDaemon(true);
        try (UdpHost host = UdpHost.open(settings)) {
            CompletableFuture<List<ClusterListing>> found = new CompletableFuture<>();
            host.start(new Deaf()).execute(() -> {
                for (int i = 0; i < QUESTIONS; i++) {
                    host.schedule(i * PAUSE_MS, host::survey);
                }
                host.schedule(QUESTIONS * PAUSE_MS, () -> found.complete(host.surveyed()));
            });
            return Waiting.on(found);
        }
    }

    /** The host itself collects the answers, and nothing else concerns the search. */
    private static final class Deaf implements DatagramReceiver {
        @Override
        public void onDatagram(Address from, byte[] bytes, int length) {}

        @Override
        public void onCrashHint(Address peer) {}
    }
}
