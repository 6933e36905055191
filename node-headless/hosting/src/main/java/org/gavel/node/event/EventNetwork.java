package org.gavel.node.event;

import java.util.List;
import java.util.stream.Collectors;
import org.gavel.node.client.event.Networks;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.host.udp.UdpHostSettings;
import org.gavel.protocol.identity.Address;

/**
 * Where an event's computers look for each other.
 *
 * @param bind the preferred network, in the form of {@code --bind}
 * @param port the discovery port
 * @param peers computers that are asked directly
 */
public record EventNetwork(String bind, int port, List<Address> peers) {
    /** The local network, whichever that is at the time. */
    public static final String LAN = Networks.LAN;

    public static final String LOOPBACK = Networks.LOOPBACK;
    public static final EventNetwork DEFAULT = new EventNetwork(LAN, UdpHostSettings.DISCOVERY_PORT, List.of());

    public EventNetwork {
        peers = List.copyOf(peers);
    }

    /** Returns the network to use now: the preferred one, else any local network, else this computer alone. */
    public String availableBind() {
        return exists(bind) ? bind : exists(LAN) ? LAN : LOOPBACK;
    }

    /** Returns the peers in the form of {@code --peer}, or an empty string. */
    public String peersOption() {
        return peers.stream()
                .map(peer -> peer.port() == 0 ? peer.host() : peer.toString())
                .collect(Collectors.joining(","));
    }

    /** Returns true if a computer that uses this network does so only because it has no other. */
    boolean isFallback(String used) {
        return used.equals(LOOPBACK) && !bind.equals(LOOPBACK);
    }

    /** Returns the same settings with another preferred network. */
    public EventNetwork withBind(String other) {
        return new EventNetwork(other, port, peers);
    }

    /** Phones cannot reach a virtual adapter or a self-assigned address, but named peers may be behind a tunnel. */
    private boolean exists(String network) {
        try {
            return !BindAddress.resolve(network).provisional() || !network.equals(LAN) || !peers.isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
