package org.gavel.desktop.feed;

import java.io.IOException;
import java.util.List;
import org.gavel.node.client.ClusterSearch;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.wire.ClusterListing;

/**
 * A cluster that has answered a search.
 *
 * @param bind the network on which it answered, in the form of {@code --bind}
 */
public record FoundCluster(ClusterListing listing, String bind) {
    /** Searches one network for about a second. A network that this computer does not have has no clusters. */
    public static List<FoundCluster> search(String bind, FeedSettings settings) {
        try {
            List<BindAddress> networks = BindAddress.candidates(bind);
            List<Address> peers = settings.peers().stream()
                    .filter(peer ->
                            peer.host().startsWith("127.") == networks.get(0).isLoopback())
                    .toList();
            return ClusterSearch.find(networks, settings.port(), peers).stream()
                    .map(listing -> new FoundCluster(listing, bind))
                    .toList();
        } catch (IOException | IllegalArgumentException e) {
            return List.of(); // The search is repeated, so it finds a network that appears later.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    public boolean isOnThisComputer() {
        return bind.equals(FeedSettings.LOOPBACK) || bind.startsWith("127.");
    }
}
