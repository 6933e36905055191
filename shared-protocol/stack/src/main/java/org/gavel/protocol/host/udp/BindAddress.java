package org.gavel.protocol.host.udp;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.gavel.protocol.host.udp.NetworkInterfaces.Nic;
import org.gavel.protocol.identity.Address;

/**
 * Where a host receives, and where its broadcasts go.
 *
 * @param wanted      what was asked for: the same may have another address later
 * @param local       an IPv4 address of this machine
 * @param broadcasts  each is sent every broadcast; empty where the card's network has none
 * @param card        the network card's name, for people
 * @param rivals      other cards that may have been meant
 * @param provisional taken for want of a better one: that is taken as soon as it is there
 * @param prefixLength the number of leading bits that the addresses of its subnet share
 */
public record BindAddress(String wanted, InetAddress local, List<InetAddress> broadcasts, String card, List<String> rivals, boolean provisional,
                          int prefixLength) {
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1?\\d?\\d)";
    private static final Pattern LOOPBACK_ADDRESS = Pattern.compile("127(\\." + OCTET + "){3}");
    private static final String LAN = "lan";

    /**
     * Returns every network that the text can mean, the most likely one first. Only {@code lan} can mean several.
     *
     * @throws IllegalArgumentException like {@link #resolve}
     */
    public static List<BindAddress> candidates(String text) {
        List<BindAddress> networks = text.equals(LAN) ? localNetworks() : List.of();
        return networks.isEmpty() ? List.of(resolve(text)) : networks;
    }

    /** Returns this machine's LANs, the most likely one first. Tunnels, virtual adapters and self-assigned addresses do not count. */
    public static List<BindAddress> localNetworks() {
        List<Nic> real = NetworkInterfaces.rankedForLan().stream().filter(nic -> !NetworkInterfaces.isProvisional(nic)).toList();
        return real.stream().map(nic -> of(LAN, nic, real.stream().filter(other -> other != nic).toList(), false)).toList();
    }

    /**
     * Understands {@code loopback}; {@code lan}: the card that leads to the machines around; an interface name; an IPv4 address of this machine.
     *
     * @throws IllegalArgumentException with a sentence that names the cards there are
     */
    public static BindAddress resolve(String text) {
        if (text.equals("loopback")) {
            return loopback("127.0.0.1");
        }
        if (LOOPBACK_ADDRESS.matcher(text).matches()) {
            return loopback(text);
        }
        if (text.equals(LAN)) {
            Optional<BindAddress> best = localNetworks().stream().findFirst()
                .or(() -> NetworkInterfaces.rankedForLan().stream().findFirst().map(nic -> of(LAN, nic, List.of(), true)));
            if (best.isPresent()) {
                return best.get();
            }
        }
        List<Nic> cards = NetworkInterfaces.all();
        return cards.stream().filter(card -> card.isCalled(text) || card.address().getHostAddress().equals(text)).findFirst()
            .map(card -> of(text, card, List.of(), card.isSelfAssigned())).orElseThrow(() -> new IllegalArgumentException(lackOfIpv4(text).orElseGet(() -> mistake(text)) + "; this machine has "
                + (cards.isEmpty() ? "no active network interface" : cards.stream().map(Nic::toString).collect(Collectors.joining(", ")))
                + ". Use --bind with loopback, lan, an interface name or one of these addresses."));
    }

    /** Returns the cause and the remedy if the text names a network that offers only IPv6. */
    public static Optional<String> lackOfIpv4(String text) {
        return NetworkInterfaces.lackOfIpv4(text);
    }

    private static String mistake(String text) {
        if (text.equals(LAN)) {
            return "no network interface other than loopback is up and has an IPv4 address (is this machine connected?)";
        }
        if (text.matches("[0-9.]+")) {
            return text + " is not an address of this machine";
        }
        return "there is no network interface '" + text + "' with an IPv4 address (if this machine has it, is it switched on and connected?)";
    }

    public boolean isLoopback() {
        return local.isLoopbackAddress();
    }

    /** Returns the local address in the form of {@link Address#ipv4}. */
    public int ipv4() {
        return AddressCache.toBits(local);
    }

    /** Returns whether an address is reached from here without a router. */
    public boolean isInSubnet(int otherIpv4) {
        return Integer.numberOfLeadingZeros(otherIpv4 ^ ipv4()) >= Math.max(1, prefixLength);
    }

    /** Returns the networks that {@link #wanted} can mean now, which may be none. */
    List<BindAddress> alternatives() {
        try {
            return candidates(wanted);
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    /** An address was asked for, not a card: then no other one will do. */
    boolean isLiteral() {
        return wanted.equals(local.getHostAddress());
    }

    /** What the card has instead of this address; null if it has nothing, or nothing else will do. */
    BindAddress onTheSameCard() {
        return isLiteral() ? null : NetworkInterfaces.all().stream().filter(other -> other.device().getName().equals(card))
            .filter(other -> provisional || !other.isSelfAssigned()).findFirst()
            .map(other -> new BindAddress(wanted, other.address(), other.broadcasts(), card, rivals, provisional && other.isSelfAssigned() == local.isLinkLocalAddress(),
                other.prefixLength())).orElse(null);
    }

    /** What the same wish leads to now; null if that is nothing, this very address, or only for want of a better one. */
    BindAddress better() {
        try {
            BindAddress now = resolve(wanted);
            return now.provisional || now.local.equals(local) ? null : now;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** For people: the address, and the card that has it. */
    String where() {
        return local.getHostAddress() + " (" + card + ")";
    }

    /** For whoever asked for 'lan' on a machine with several cards: which one was taken, and how to name another. Else empty. */
    public String choice() {
        return rivals.isEmpty() ? "" : "--bind lan uses the network interface " + card + " (" + local.getHostAddress() + "); there " + (rivals.size() == 1 ? "is" : "are")
            + " also " + String.join(", ", rivals) + "; choose the one that reaches the other machines, such as --bind " + rivals.get(0).replaceFirst(" .*", "");
    }

    private static BindAddress of(String wanted, Nic card, List<Nic> rivals, boolean provisional) {
        if (card.address().isLoopbackAddress()) {
            return loopback(card.address().getHostAddress());
        }
        return new BindAddress(wanted, card.address(), card.broadcasts(), card.device().getName(),
            rivals.stream().map(Nic::toString).toList(), provisional, card.prefixLength());
    }

    private static BindAddress loopback(String address) {
        // The loopback card itself claims to have no broadcast address.
        return new BindAddress(address, literal(address), List.of(literal("127.255.255.255")), "loopback", List.of(), false, Integer.SIZE);
    }

    private static InetAddress literal(String ipv4) {
        return AddressCache.toInet(Address.parse(ipv4 + ":0").ipv4());
    }
}
