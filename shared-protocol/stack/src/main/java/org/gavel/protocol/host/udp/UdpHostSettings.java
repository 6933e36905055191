package org.gavel.protocol.host.udp;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.seal.Admission;

/**
 * How a {@link UdpHost} meets its network.
 *
 * @param bind            where it receives
 * @param discoveryPort   port of all broadcasts, 1..65535
 * @param unicastPort     its own port; 0 takes a free one
 * @param lastUnicastPort the first free one from {@code unicastPort} up to this is taken, and any free one if there is none
 * @param peers           addresses that are sent every broadcast as well; without a port, or with the discovery port: whoever is at home there
 * @param crashHints      whether watching a peer does anything
 * @param listenDiscovery whether it hears broadcasts; a client that is only answered need not
 * @param daemon          whether its thread lets the program end
 * @param admission       to which cluster, openly or sealed
 * @param news            gets sentences for people: that the machine has another address
 * @param onFailure       gets what a callback threw, on the host's thread
 */
public record UdpHostSettings(BindAddress bind, int discoveryPort, int unicastPort, int lastUnicastPort, List<Address> peers,
                              boolean crashHints, boolean listenDiscovery, boolean daemon,
                              Admission admission, Consumer<String> news, Consumer<Throwable> onFailure) {
    public static final int DISCOVERY_PORT = 45_454;
    /** Nodes listen on the first free port from here on, so that a firewall can be opened for them. */
    public static final int LISTEN_PORT = 45_455;
    /** As many as a ring has members: all may run on one machine. */
    static final int LISTEN_PORTS = 100;
    /** So many of them are asked on a machine of which only the name is known; each is sent every broadcast. */
    private static final int ASKED_PORTS = 16;

    public UdpHostSettings {
        peers = List.copyOf(peers);
        if (discoveryPort < 1 || discoveryPort > 65_535 || unicastPort < 0 || unicastPort > 65_535
            || lastUnicastPort < unicastPort || lastUnicastPort > 65_535) {
            throw new IllegalArgumentException("a port is a number from 1 to 65535");
        }
        if (unicastPort == discoveryPort && lastUnicastPort == unicastPort) {
            throw new IllegalArgumentException("port " + unicastPort + " is the discovery port, which all nodes share; choose a different port for the node itself");
        }
    }

    /** A free port, no seeds, hints on, listening; failures reach the thread's uncaught-exception handler. */
    public static UdpHostSettings of(BindAddress bind, int discoveryPort) {
        return new UdpHostSettings(bind, discoveryPort, 0, 0, List.of(), true, true, false, Admission.ANYWHERE, sentence -> { }, UdpHostSettings::tellUncaught);
    }

    private static void tellUncaught(Throwable failure) {
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
    }

    /** This port and no other; 0: any free one. */
    public UdpHostSettings withUnicastPort(int port) {
        return new UdpHostSettings(bind, discoveryPort, port, port, peers, crashHints, listenDiscovery, daemon, admission, news, onFailure);
    }

    /** The first free one of those that a node is looked for on. */
    public UdpHostSettings withListenPort() {
        return new UdpHostSettings(bind, discoveryPort, LISTEN_PORT, LISTEN_PORT + LISTEN_PORTS - 1, peers, crashHints, listenDiscovery, daemon, admission, news, onFailure);
    }

    /** Takes a port that peers ask and that firewalls admit, but that only a machine with many nodes needs for one. */
    public UdpHostSettings withSparePort() {
        return new UdpHostSettings(bind, discoveryPort, LISTEN_PORT + ASKED_PORTS / 2, LISTEN_PORT + LISTEN_PORTS - 1, peers, crashHints, listenDiscovery, daemon, admission, news,
            onFailure);
    }

    public UdpHostSettings withPeers(List<Address> seeds) {
        return new UdpHostSettings(bind, discoveryPort, unicastPort, lastUnicastPort, seeds, crashHints, listenDiscovery, daemon, admission, news, onFailure);
    }

    public UdpHostSettings withCrashHints(boolean hints) {
        return new UdpHostSettings(bind, discoveryPort, unicastPort, lastUnicastPort, peers, hints, listenDiscovery, daemon, admission, news, onFailure);
    }

    public UdpHostSettings withListenDiscovery(boolean listen) {
        return new UdpHostSettings(bind, discoveryPort, unicastPort, lastUnicastPort, peers, crashHints, listen, daemon, admission, news, onFailure);
    }

    public UdpHostSettings withDaemon(boolean isDaemon) {
        return new UdpHostSettings(bind, discoveryPort, unicastPort, lastUnicastPort, peers, crashHints, listenDiscovery, isDaemon, admission, news, onFailure);
    }

    public UdpHostSettings withAdmission(Admission to) {
        return new UdpHostSettings(bind, discoveryPort, unicastPort, lastUnicastPort, peers, crashHints, listenDiscovery, daemon, to, news, onFailure);
    }

    /** Told on any thread. */
    public UdpHostSettings withNews(Consumer<String> sink) {
        return new UdpHostSettings(bind, discoveryPort, unicastPort, lastUnicastPort, peers, crashHints, listenDiscovery, daemon, admission, sink, onFailure);
    }

    public UdpHostSettings withOnFailure(Consumer<Throwable> sink) {
        return new UdpHostSettings(bind, discoveryPort, unicastPort, lastUnicastPort, peers, crashHints, listenDiscovery, daemon, admission, news, sink);
    }

    /**
     * Where the peers are to be asked. What is sent to the discovery port itself reaches one process only of all that share it there, perhaps one of another
     * cluster; and its answer comes from another port, which a firewall on the way takes for a stranger's. So the nodes' own ports are asked too.
     */
    List<Address> seeds() {
        Set<Address> seeds = new LinkedHashSet<>();
        for (Address peer : peers) {
            if (peer.port() != 0 && peer.port() != discoveryPort) {
                seeds.add(peer);
                continue;
            }
            seeds.add(new Address(peer.ipv4(), discoveryPort));
            for (int i = 0; i < ASKED_PORTS; i++) {
                seeds.add(new Address(peer.ipv4(), LISTEN_PORT + i));
            }
        }
        return List.copyOf(seeds);
    }
}
