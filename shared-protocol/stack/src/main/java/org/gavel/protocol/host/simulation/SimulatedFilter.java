package org.gavel.protocol.host.simulation;

import java.util.Optional;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.seal.Door;
import org.gavel.protocol.wire.ClusterListing;

/** Connects a simulated host's ingress filter to the network and to the protocols. */
record SimulatedFilter(SimulatedHost host) implements Door.Sides {
    @Override
    public void toNetwork(Address to, byte[] datagram, int length) {
        host.leave(to, datagram, length);
    }

    @Override
    public void toProtocols(Address from, byte[] datagram, int length) {
        host.enter(from, datagram, length);
    }

    @Override
    public Optional<ClusterListing> listing() {
        return host.listing();
    }

    @Override
    public long nowMs() {
        return host.nowMs();
    }

    @Override
    public long secret() {
        return host.random();
    }

    @Override
    public Address address() {
        return host.address();
    }
}
