package org.gavel.protocol.host.udp;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lists this machine's network interfaces, and ranks them by how likely they are to reach the LAN. */
final class NetworkInterfaces {
    /**
     * This address is reserved for documentation (RFC 5737). Nothing is sent to it, because connecting a datagram
     * socket only consults the routing table.
     */
    private static final int EXTERNAL_ADDRESS = 198 << 24 | 51 << 16 | 100 << 8 | 1;

    private static final int DISCARD_PORT = 9;
    /** Networks with fewer host bits have no broadcast address (RFC 3021). */
    private static final int BROADCAST_PREFIX_MAX = 30;

    private static final int SINGLE_ADDRESS_PREFIX = 32;
    /**
     * Matches tunnel names. A tunnel takes the default route from the physical interface but does not reach the LAN.
     */
    private static final Pattern TUNNEL = Pattern.compile(
            "vpn|\\b(tunnel|tun\\d|utun|tap\\d|tap\\b|wg\\d|ppp|ipsec|gpd|tailscale|zerotier|zt\\w{8}|wireguard|wintun|anyconnect|pangp|fortinet|nordlynx|hamachi)");
    /** Matches interfaces that connect this machine to its own containers and virtual machines. */
    private static final Pattern INTERNAL = Pattern.compile(
            "\\b(docker|podman|br-|virbr|lxcbr|lxdbr|incusbr|cni|flannel|cali|veth|vmnet|vboxnet|vnet\\d|bridge1\\d\\d|virtualbox|vmware|vethernet|hyper-v virtual|vnic\\d|parallels|npcap|km-test)");

    /**
     * One IPv4 address of an interface that is up.
     *
     * @param broadcast the network's broadcast address, or null if it has none
     */
    record Nic(NetworkInterface device, InetAddress address, int prefixLength, InetAddress broadcast) {
        /** Returns the destinations of broadcasts on this interface. */
        List<InetAddress> broadcasts() {
            return broadcast == null ? List.of() : List.of(broadcast);
        }

        boolean isCalled(String name) {
            return device.getName().equals(name) || name.equalsIgnoreCase(device.getDisplayName());
        }

        private boolean looksLike(Pattern kind) {
            return kind.matcher(names().toLowerCase(Locale.ROOT)).find();
        }

        private String names() {
            return device.getName() + " " + device.getDisplayName();
        }

        private boolean isTunnel() {
            try {
                return device.isPointToPoint()
                        || !device.isLoopback()
                                && NetworkInterfaces.isTunnel(
                                        prefixLength, device.getHardwareAddress() != null, names());
            } catch (SocketException e) {
                return true; // The interface has just disappeared.
            }
        }

        /** Returns whether the interface leads to a LAN, judging by its name and its address. */
        private boolean isReal() {
            return !isTunnel() && !looksLike(INTERNAL) && !isSelfAssigned();
        }

        /** A system picks an address in 169.254.0.0/16 when no router has given it one. */
        boolean isSelfAssigned() {
            return address.isLinkLocalAddress();
        }

        /** On a network without IPv4, a system gives itself an address in 192.0.0.0/29 for translation (RFC 7335). */
        boolean isTranslated() {
            return address.getHostAddress().matches("192\\.0\\.0\\.[0-7]");
        }

        @Override
        public String toString() {
            return device.getName() + " (" + address.getHostAddress() + ")";
        }
    }

    private NetworkInterfaces() {}

    /** A card on a LAN has neighbours and a hardware address. Only its name reveals a tunnel that imitates both. */
    static boolean isTunnel(int prefixLength, boolean hasHardwareAddress, String names) {
        return prefixLength == SINGLE_ADDRESS_PREFIX
                || !hasHardwareAddress
                || TUNNEL.matcher(names.toLowerCase(Locale.ROOT)).find();
    }

    /** Returns the usable IPv4 addresses of every interface that is up. Self-assigned addresses come last. */
    static List<Nic> all() {
        return listed().stream().filter(nic -> !nic.isTranslated()).toList();
    }

    /** Says why an interface that the text can mean is left out, if it is on a network without IPv4. */
    static Optional<String> lackOfIpv4(String wanted) {
        return listed().stream()
                .filter(Nic::isTranslated)
                .filter(nic -> wanted.equals("lan")
                        || nic.isCalled(wanted)
                        || nic.address.getHostAddress().equals(wanted))
                .findFirst()
                .map(
                        nic -> "the network of " + nic
                                + " offers only IPv6, so no other machine can reach that address; use a network with IPv4, such as that of your own router");
    }

    private static List<Nic> listed() {
        List<Nic> found = new ArrayList<>();
        try {
            for (NetworkInterface device : NetworkInterface.networkInterfaces().collect(Collectors.toList())) {
                if (device.isUp()) {
                    device.getInterfaceAddresses().stream()
                            .filter(Objects::nonNull)
                            .filter(address -> address.getAddress() instanceof Inet4Address)
                            .forEach(address -> found.add(new Nic(
                                    device,
                                    address.getAddress(),
                                    address.getNetworkPrefixLength(),
                                    broadcast(device, address))));
                }
            }
        } catch (SocketException e) {
            throw new IllegalArgumentException(
                    "the network interfaces of this machine cannot be listed (" + e.getMessage()
                            + "). Use --bind loopback.",
                    e);
        }
        found.sort(Comparator.comparing(Nic::isSelfAssigned));
        return found;
    }

    /**
     * Returns one address for each interface except loopback. The interface that most likely reaches the LAN is first.
     */
    static List<Nic> rankedForLan() {
        InetAddress route = addressOfDefaultRoute();
        List<Nic> interfaces = new ArrayList<>();
        all().stream()
                .filter(nic -> !nic.address.isLoopbackAddress())
                .sorted(Comparator.comparingInt((Nic nic) -> rank(nic, route))
                        .thenComparingInt(nic -> nic.device.getIndex()))
                .filter(nic -> interfaces.stream().noneMatch(better -> better.device.equals(nic.device)))
                .forEach(interfaces::add);
        return interfaces;
    }

    /**
     * Returns whether the interface is internal, a tunnel or without a router, in which case the right one may still
     * come up.
     */
    static boolean isProvisional(Nic nic) {
        return !nic.isReal() && rank(nic, addressOfDefaultRoute()) > 0;
    }

    private static int rank(Nic nic, InetAddress route) {
        boolean isRoute = nic.address.equals(route);
        if (nic.isSelfAssigned()) {
            // Two laptops that are joined by a cable have such addresses, so these precede the internal interfaces.
            return nic.isTunnel() || nic.looksLike(INTERNAL) ? 5 : 3;
        }
        return isRoute && !nic.isTunnel() ? 0 : nic.isReal() ? 1 : isRoute ? 2 : 4;
    }

    /** Returns the local address of the default route, or null if there is no default route. */
    private static InetAddress addressOfDefaultRoute() {
        try (DatagramChannel channel = DatagramChannel.open(StandardProtocolFamily.INET)) {
            channel.connect(new InetSocketAddress(AddressCache.toInet(EXTERNAL_ADDRESS), DISCARD_PORT));
            return ((InetSocketAddress) channel.getLocalAddress()).getAddress();
        } catch (IOException e) {
            return null; // There is no route out of this network.
        }
    }

    /** Returns the broadcast address. If none is configured, it is computed from the prefix length. */
    private static InetAddress broadcast(NetworkInterface device, InterfaceAddress address) {
        try {
            int prefix = address.getNetworkPrefixLength();
            if (device.isLoopback() || device.isPointToPoint() || prefix < 1 || prefix > BROADCAST_PREFIX_MAX) {
                return null;
            }
            InetAddress given = address.getBroadcast();
            return given != null && !given.isAnyLocalAddress()
                    ? given
                    : AddressCache.toInet(AddressCache.toBits(address.getAddress()) | -1 >>> prefix);
        } catch (SocketException e) {
            return null; // The interface has just disappeared.
        }
    }
}
