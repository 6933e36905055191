package org.gavel.node.server;

import java.util.Optional;
import java.util.function.Supplier;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.wire.ClusterListing;

/**
 * Drops the datagrams that arrive before a node has resumed from its data folder. Until then the node looks like a new
 * one, and would replace its logs to join whichever ring it hears first.
 */
final class StartGate implements DatagramReceiver {
    private final DatagramReceiver links;
    private final Supplier<ClusterListing> listing;
    private boolean open;

    StartGate(DatagramReceiver links, Supplier<ClusterListing> listing) {
        this.listing = listing;
        this.links = links;
    }

    void open() {
        open = true;
    }

    @Override
    public void onDatagram(Address from, byte[] bytes, int length) {
        if (open) {
            links.onDatagram(from, bytes, length);
        }
    }

    @Override
    public void onCrashHint(Address peer) {
        links.onCrashHint(peer);
    }

    @Override
    public Optional<ClusterListing> listing() {
        return open ? Optional.of(listing.get()) : Optional.empty();
    }

    @Override
    public void onMoved() {
        links.onMoved();
    }
}
