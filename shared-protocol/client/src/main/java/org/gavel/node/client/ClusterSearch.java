package org.gavel.node.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.host.udp.UdpHost;
import org.gavel.protocol.host.udp.UdpHostSettings;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.wire.ClusterListing;

/**
 * Asks which clusters are in reach, whatever their names. With {@code --bind lan} it asks on every network interface
 * that leads to other machines.
 */
public final class ClusterSearch {
    /** The question is repeated, because a broadcast is easily lost on Wi-Fi. */
    private static final int QUESTIONS = 3;

    private static final long PAUSE_MS = 250;
    private static final long POLL_MS = 50;

    private final List<UdpHost> hosts = new ArrayList<>();

    private ClusterSearch() {}

    /** Searches several networks at once. A cluster that answers on more than one is listed once. */
    public static List<ClusterListing> find(List<BindAddress> networks, int port, List<Address> peers)
            throws IOException, InterruptedException {
        return search(networks, port, peers, ClusterSearch::listings, listings -> false);
    }

    /**
     * Resolves a value of {@code --bind}. If it leaves a choice, the result is the network on which the cluster
     * answers, or else the most likely one.
     *
     * @throws IllegalArgumentException if this machine has no such network
     */
    public static BindAddress locate(String bind, String cluster, int port, List<Address> peers) {
        List<BindAddress> networks = BindAddress.candidates(bind);
        try {
            return networks.size() == 1
                    ? networks.get(0)
                    : search(
                                    networks,
                                    port,
                                    peers,
                                    search -> search.location(cluster, networks),
                                    ClusterLocation::isKnown)
                            .best()
                            .orElse(networks.get(0));
        } catch (IOException e) {
            return networks.get(0); // The caller opens a port there next, and reports the failure.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return networks.get(0);
        }
    }

    /** Searches for about a second, and returns the networks on which the cluster's nodes are. */
    public static ClusterLocation survey(List<BindAddress> networks, String cluster, int port, List<Address> peers)
            throws IOException, InterruptedException {
        return search(networks, port, peers, search -> search.location(cluster, networks), location -> false);
    }

    private static <T> T search(
            List<BindAddress> networks,
            int port,
            List<Address> peers,
            Function<ClusterSearch, T> result,
            Predicate<T> isEnough)
            throws IOException, InterruptedException {
        ClusterSearch search = new ClusterSearch();
        try {
            search.open(networks, port, peers);
            for (long ms = POLL_MS; ; ms += POLL_MS) {
                Thread.sleep(POLL_MS);
                T found = result.apply(search);
                if (ms >= QUESTIONS * PAUSE_MS || isEnough.test(found)) {
                    return found;
                }
            }
        } finally {
            search.hosts.forEach(UdpHost::close);
        }
    }

    /** Fails only if none of the networks can be used, because one may disappear at any time. */
    private void open(List<BindAddress> networks, int port, List<Address> peers) throws IOException {
        IOException failure = null;
        for (BindAddress network : networks) {
            try {
                UdpHost host = UdpHost.open(UdpHostSettings.of(network, port)
                        .withPeers(peers)
                        .withListenDiscovery(false)
                        .withDaemon(true));
                hosts.add(host);
                host.start(new Deaf()).execute(() -> {
                    for (int i = 0; i < QUESTIONS; i++) {
                        host.schedule(i * PAUSE_MS, host::survey);
                    }
                });
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null && hosts.isEmpty()) {
            throw failure;
        }
    }

    private List<ClusterListing> listings() {
        Map<ClusterListing, ClusterListing> largest = new TreeMap<>(Comparator.comparing(ClusterListing::name)
                .thenComparing(ClusterListing::secured)
                .thenComparing(ClusterListing::compatible));
        for (UdpHost host : hosts) {
            for (ClusterListing listing : read(host, UdpHost::surveyed)) {
                largest.merge(listing, listing, (one, other) -> other.nodes() > one.nodes() ? other : one);
            }
        }
        return List.copyOf(largest.values());
    }

    private ClusterLocation location(String cluster, List<BindAddress> networks) {
        List<ClusterLocation.Answer> answers = new ArrayList<>();
        for (UdpHost host : hosts) {
            for (int sender : read(host, asking -> asking.respondents(cluster))) {
                answers.add(new ClusterLocation.Answer(host.settings().bind(), sender));
            }
        }
        return ClusterLocation.of(networks, answers);
    }

    private static <T> T read(UdpHost host, Function<UdpHost, T> reader) {
        return CompletableFuture.supplyAsync(() -> reader.apply(host), host).join();
    }

    /** The host itself collects the answers, and nothing else concerns the search. */
    private static final class Deaf implements DatagramReceiver {
        @Override
        public void onDatagram(Address from, byte[] bytes, int length) {}

        @Override
        public void onCrashHint(Address peer) {}
    }
}
