package org.gavel.protocol.host.udp;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.util.List;

/**
 * Chooses how a datagram reaches every listener on the discovery port. It uses the network's broadcast address. If
 * there is none, or broadcasts are not delivered, it uses multicast on the same interface. Every host listens to both,
 * but each datagram is sent by only one of them, so none arrives twice.
 */
final class DiscoveryRoute {
    /** This group is in the administratively scoped range (RFC 2365). */
    private static final InetAddress GROUP = AddressCache.toInet(239 << 24 | 255 << 16 | 45 << 8 | 54);

    private static final InetAddress LOOPBACK = AddressCache.toInet(127 << 24 | 1);

    private DiscoveryRoute() {}

    /** Returns the destinations of a discovery datagram from {@code sender}, which is bound to the given address. */
    static List<InetSocketAddress> targets(BindAddress bind, int port, DatagramChannel sender) {
        boolean broadcasts =
                !bind.broadcasts().isEmpty() && (!bind.isLoopback() || KernelFeatures.deliversLoopbackBroadcasts());
        if (!broadcasts && canMulticast(bind, sender)) {
            return List.of(new InetSocketAddress(GROUP, port));
        }
        return bind.broadcasts().stream()
                .map(address -> new InetSocketAddress(address, port))
                .toList();
    }

    /**
     * Enables multicast on the sender. The interface must be set explicitly, because the system cannot choose one
     * without a default route.
     */
    private static boolean canMulticast(BindAddress bind, DatagramChannel sender) {
        try {
            sender.setOption(StandardSocketOptions.IP_MULTICAST_IF, device(bind));
            sender.setOption(StandardSocketOptions.IP_MULTICAST_LOOP, true);
            return true;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    /** Joins the multicast group. If the interface does not support multicast, broadcasts are still received. */
    static boolean listen(BindAddress bind, DatagramChannel discovery) {
        try {
            discovery.setOption(StandardSocketOptions.IP_MULTICAST_LOOP, true); // Windows uses the receiver's setting.
            discovery.join(GROUP, device(bind));
            return true;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    private static NetworkInterface device(BindAddress bind) throws IOException {
        NetworkInterface device = NetworkInterface.getByInetAddress(bind.isLoopback() ? LOOPBACK : bind.local());
        if (device == null) {
            throw new IOException(
                    "the network interface has lost its address " + bind.local().getHostAddress());
        }
        return device;
    }
}
