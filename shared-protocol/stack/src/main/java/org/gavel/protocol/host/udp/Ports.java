package org.gavel.protocol.host.udp;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.identity.Address;

/** Holds a host's ports on one local address: its unicast port and the shared discovery port. */
final class Ports {
    /** The IPv4 wildcard is given explicitly, because Java's default wildcard is IPv6 where IPv6 is preferred. */
    private static final InetAddress ANY = AddressCache.toInet(0);

    private final SocketPolicy policy;
    private final BindAddress bind;
    private final DatagramChannel unicast;
    /** Null unless this host listens on the discovery port. */
    private final DatagramChannel discovery;

    private final List<PublicChannel> open;
    private final Address local;
    private final List<InetSocketAddress> broadcastTargets;

    private Ports(
            UdpHostSettings settings,
            SocketPolicy policy,
            BindAddress bind,
            DatagramChannel unicast,
            DatagramChannel discovery,
            Selector selector)
            throws IOException {
        this.policy = policy;
        this.bind = bind;
        this.unicast = unicast;
        this.discovery = discovery;
        local = new Address(
                AddressCache.toBits(bind.local()), ((InetSocketAddress) unicast.getLocalAddress()).getPort());
        broadcastTargets = DiscoveryRoute.targets(bind, settings.discoveryPort(), unicast);
        // An open cluster rejects nobody. Without per-peer channels, throttling would also drop members' datagrams.
        RejectionBudget budget =
                settings.admission().isSealed() && policy.sharesOwnPort() ? new RejectionBudget() : null;
        open = new ArrayList<>();
        for (DatagramChannel channel : discovery == null ? List.of(unicast) : List.of(unicast, discovery)) {
            SelectionKey key = channel.register(selector, SelectionKey.OP_READ);
            key.attach(new PublicChannel(channel, key, policy.bufferBytes(), budget, System::nanoTime));
            open.add((PublicChannel) key.attachment());
        }
    }

    /**
     * Opens the ports.
     *
     * @param preferred the unicast port to use if it is free, or 0 for no preference
     * @param selector the selector with which the channels are registered
     */
    static Ports open(UdpHostSettings settings, SocketPolicy policy, BindAddress bind, int preferred, Selector selector)
            throws PortUnavailableException {
        DatagramChannel unicast = null;
        DatagramChannel discovery = null;
        try {
            unicast = preferred == 0
                    ? openUnicast(settings, policy, bind.local())
                    : openPreferred(settings, policy, bind.local(), preferred);
            discovery = settings.listenDiscovery() ? openDiscovery(policy, settings.discoveryPort(), bind) : null;
            return new Ports(settings, policy, bind, unicast, discovery, selector);
        } catch (PortUnavailableException e) {
            closeQuietly(unicast);
            throw e;
        } catch (IOException e) {
            closeQuietly(unicast);
            closeQuietly(discovery);
            throw new PortUnavailableException(
                    "no UDP port of " + bind.local().getHostAddress() + " can be used (" + e.getMessage() + ")", e);
        }
    }

    private static DatagramChannel openUnicast(UdpHostSettings settings, SocketPolicy policy, InetAddress address)
            throws PortUnavailableException {
        boolean hasChoice = settings.unicastPort() < settings.lastUnicastPort();
        for (int port = settings.unicastPort(); hasChoice && port <= settings.lastUnicastPort(); port++) {
            try {
                if (port != settings.discoveryPort()) {
                    return bindExclusively(policy, address, port);
                }
            } catch (IOException e) {
                continue; // Another node has this port, so try the next one.
            }
        }
        int port = hasChoice ? 0 : settings.unicastPort();
        try {
            return bindExclusively(policy, address, port);
        } catch (IOException e) {
            throw new PortUnavailableException(
                    port == 0
                            ? "no UDP port is available on " + address.getHostAddress() + " (" + e.getMessage()
                                    + "); choose another network interface with --bind"
                            : "UDP port " + port + " of " + address.getHostAddress() + " is not available ("
                                    + e.getMessage() + "); choose another port, or 0 for any free port",
                    e);
        }
    }

    private static DatagramChannel openPreferred(
            UdpHostSettings settings, SocketPolicy policy, InetAddress address, int port)
            throws PortUnavailableException {
        try {
            return bindExclusively(policy, address, port);
        } catch (IOException e) {
            return openUnicast(settings, policy, address);
        }
    }

    /**
     * Binds exclusively and enables sharing only afterwards. A shared bind could get a port that another node already
     * has: the kernel hands out shared ephemeral ports twice, and a conflict on a fixed port would go unnoticed.
     */
    private static DatagramChannel bindExclusively(SocketPolicy policy, InetAddress address, int port)
            throws IOException {
        DatagramChannel channel = policy.openChannel();
        try {
            channel.bind(new InetSocketAddress(address, port));
            if (policy.sharesOwnPort()) {
                share(channel);
            }
            channel.setOption(StandardSocketOptions.SO_BROADCAST, true);
            return channel;
        } catch (IOException e) {
            closeQuietly(channel);
            throw e;
        }
    }

    private static DatagramChannel openDiscovery(SocketPolicy policy, int port, BindAddress bind)
            throws PortUnavailableException {
        DatagramChannel channel = null;
        try {
            channel = policy.openChannel();
            share(channel);
            channel.bind(new InetSocketAddress(ANY, port));
            DiscoveryRoute.listen(bind, channel);
            return channel;
        } catch (IOException e) {
            closeQuietly(channel);
            throw new PortUnavailableException(
                    "the discovery port " + port + " is in use by a program that does not share it (" + e.getMessage()
                            + "); stop that program, or give this cluster another port with --port",
                    e);
        }
    }

    static void share(DatagramChannel channel) throws IOException {
        channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
        if (channel.supportedOptions().contains(StandardSocketOptions.SO_REUSEPORT)) {
            channel.setOption(StandardSocketOptions.SO_REUSEPORT, true);
        }
    }

    /**
     * Opens a channel that is connected to the peer, and so receives its "port unreachable" errors. It is on the host's
     * own port if the policy shares that, and on any free port otherwise.
     */
    DatagramChannel openTowards(InetSocketAddress peer) throws IOException {
        DatagramChannel channel = policy.openChannel();
        try {
            if (policy.sharesOwnPort()) {
                share(channel);
                channel.bind(unicast.getLocalAddress());
            } else {
                channel.bind(new InetSocketAddress(bind.local(), 0));
            }
            channel.connect(peer);
            return channel;
        } catch (IOException e) {
            closeQuietly(channel);
            throw e;
        }
    }

    BindAddress bind() {
        return bind;
    }

    DatagramChannel unicast() {
        return unicast;
    }

    /** Returns the channels that accept datagrams from any sender. */
    List<PublicChannel> open() {
        return open;
    }

    boolean isDiscovery(PublicChannel channel) {
        return channel.channel() == discovery;
    }

    Address local() {
        return local;
    }

    /** Returns the destinations of a broadcast. */
    List<InetSocketAddress> broadcastTargets() {
        return broadcastTargets;
    }

    void close() {
        closeQuietly(unicast);
        closeQuietly(discovery);
    }

    static void closeQuietly(DatagramChannel channel) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            throw new IllegalStateException("cannot close a datagram channel", e);
        }
    }
}
