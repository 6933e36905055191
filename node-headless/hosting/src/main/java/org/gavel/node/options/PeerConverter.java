package org.gavel.node.options;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.gavel.protocol.identity.Address;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads {@code host} or {@code host:port}, by number or by name (IPv4). Without a port it is 0: wherever nodes listen on that machine. */
public final class PeerConverter implements ITypeConverter<Address> {
    @Override
    public Address convert(String text) {
        int colon = text.lastIndexOf(':');
        String host = colon < 0 ? text : text.substring(0, colon);
        int port = colon < 0 ? 0 : port(text.substring(colon + 1));
        if (host.isBlank() || host.contains(":") || port < 0 || port > 65_535 || colon >= 0 && port == 0) {
            throw new TypeConversionException("'" + text + "' is not an address; write it like 192.168.1.7, 192.168.1.7:45454 or server:45454");
        }
        try {
            for (InetAddress candidate : InetAddress.getAllByName(host)) {
                if (candidate instanceof Inet4Address) {
                    return Address.parse(candidate.getHostAddress() + ":" + port);
                }
            }
        } catch (UnknownHostException e) {
            throw new TypeConversionException("unknown host '" + host + "'; use its IPv4 address");
        }
        throw new TypeConversionException("'" + host + "' has no IPv4 address");
    }

    private static int port(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}
