package org.gavel.node.event;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.ClusterLocation;
import org.gavel.node.client.ClusterSearch;
import org.gavel.node.client.event.Networks;
import org.gavel.node.client.event.PhotoHandover;
import org.gavel.node.pictures.PictureClient;
import org.gavel.node.web.pictures.PictureStore;
import org.gavel.protocol.host.udp.BindAddress;

/** Gives the service's decisions this computer's real networks and disk. */
record LocalDevices(String cluster, EventNetwork network, PictureStore pictures)
        implements Networks, PhotoHandover.Disk {
    @Override
    public String available(String preferred) {
        return network.withBind(preferred).availableBind();
    }

    /** A search fails if the networks have just changed, and the next one sees the new networks. */
    @Override
    public CompletableFuture<Survey> survey() {
        return inThread(this::search).exceptionally(failure -> Survey.NOTHING);
    }

    private Survey search() throws IOException, InterruptedException {
        List<BindAddress> networks = BindAddress.localNetworks();
        if (networks.size() < 2) {
            return Survey.NOTHING;
        }
        ClusterLocation found = ClusterSearch.survey(networks, cluster, network.port(), network.peers());
        return new Survey(
                found.own().stream().map(BindAddress::card).toList(),
                found.others().stream().map(BindAddress::card).toList());
    }

    @Override
    public CompletableFuture<Set<String>> pictureIds() {
        return inThread(() -> {
            pictures.repair();
            return pictures.completeIds();
        });
    }

    @Override
    public CompletableFuture<Void> upload(String id, String url) {
        return inThread(() -> {
            new PictureClient().upload(url, pictures.read(id));
            return null;
        });
    }

    private static <T> CompletableFuture<T> inThread(Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        result.complete(work.call());
                    } catch (Exception e) {
                        result.completeExceptionally(e);
                    }
                },
                "local-devices");
        thread.setDaemon(true);
        thread.start();
        return result;
    }
}
