package org.gavel.protocol.host.udp;

import java.util.List;
import java.util.stream.Collectors;
import org.gavel.protocol.identity.Address;

/**
 * Builds the advice for a user whose machine finds no other: where it searched, and what may be blocking the traffic.
 */
final class NetworkAdvice {
    private NetworkAdvice() {}

    static String of(UdpHostSettings settings, BindAddress bind) {
        return where(settings, bind)
                + (settings.admission().isSealed()
                        ? " Only nodes with the same passphrase can be found; to reach an open cluster, omit --passphrase-file."
                        : "");
    }

    private static String where(UdpHostSettings settings, BindAddress bind) {
        List<Address> peers = settings.peers();
        String peerList = peers.stream()
                .map(peer -> peer.port() == 0 ? peer.host() : peer.toString())
                .collect(Collectors.joining(", "));
        if (bind.isLoopback()) {
            return " Gavel searched only this machine" + (peers.isEmpty() ? "" : " and tried " + peerList)
                    + "; use --bind lan to search the network.";
        }
        String searched = " Gavel searched on the network interface " + bind.card() + " ("
                + bind.local().getHostAddress() + ")";
        if (Wsl.isCutOff()) {
            return searched + (peers.isEmpty() ? "" : " and tried " + peerList) + ". " + Wsl.NAT.advice();
        }
        String ports = "UDP ports " + ports(settings.discoveryPort());
        String choice = bind.choice().isEmpty() ? "" : " " + bind.choice() + ".";
        return choice
                + (peers.isEmpty()
                        ? searched + "; if a node runs on another machine, a firewall may be blocking it: open " + ports
                                + " there, and name that machine with --peer HOST."
                        : searched + " and tried " + peerList + ": is that machine on, and are its " + ports + " open?")
                + Wsl.adviceSuffix();
    }

    /** Describes the discovery port and the default range of the nodes' own ports. */
    private static String ports(int discoveryPort) {
        int last = UdpHostSettings.LISTEN_PORT + UdpHostSettings.LISTEN_PORTS - 1;
        return discoveryPort == UdpHostSettings.LISTEN_PORT - 1
                ? discoveryPort + " to " + last
                : discoveryPort + " and " + UdpHostSettings.LISTEN_PORT + " to " + last;
    }
}
