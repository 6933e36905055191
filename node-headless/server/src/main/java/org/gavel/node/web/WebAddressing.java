package org.gavel.node.web;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.Address;

/**
 * Decides where a web node listens, and which address it tells to phones.
 *
 * @param wanted the address from {@code --web}, or null
 * @param node the present address of the node itself
 */
record WebAddressing(InetAddress wanted, InetAddress node) {
    static WebAddressing of(InetAddress wanted, Address node) {
        try {
            return new WebAddressing(wanted, InetAddress.getByName(node.host()));
        } catch (UnknownHostException e) {
            throw new UncheckedIOException(e);
        }
    }

    InetSocketAddress listenAt(int port) {
        return new InetSocketAddress(wanted == null ? node : wanted, port);
    }

    String url(int port) {
        return "http://" + hostAndPort(reachable(), port);
    }

    /** A phone would take a loopback address for its own, so only a cluster on one machine may list one. */
    boolean isForPhones() {
        return node.isLoopbackAddress() || !reachable().isLoopbackAddress();
    }

    /** A node on loopback that serves on all addresses is meant to be reached over the local network. */
    private InetAddress reachable() {
        if (wanted == null || !wanted.isAnyLocalAddress()) {
            return listenAt(0).getAddress();
        }
        try {
            return node.isLoopbackAddress() ? BindAddress.resolve("lan").local() : node;
        } catch (IllegalArgumentException noNetwork) {
            return node;
        }
    }

    /** Explains why the port could not be bound. */
    IOException failure(int port, IOException cause) throws IOException {
        InetAddress address = listenAt(port).getAddress();
        boolean foreign = !address.isAnyLocalAddress()
                && !address.isLoopbackAddress()
                && NetworkInterface.getByInetAddress(address) == null;
        String reason = foreign
                ? ", because this machine does not have that address; give --web only a port to use the node's own"
                : " (" + cause.getMessage() + "); give --web another port, above 1023";
        return new IOException("cannot serve the bidding page at " + hostAndPort(address, port) + reason, cause);
    }

    private static String hostAndPort(InetAddress address, int port) {
        String host = address.getHostAddress().replaceFirst("%.*", "");
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
