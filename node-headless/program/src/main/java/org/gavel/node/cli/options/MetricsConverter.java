package org.gavel.node.cli.options;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import org.gavel.protocol.text.Digits;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses {@code 9480}, which only this machine can reach, or {@code 192.168.1.7:9480}. {@code 0.0.0.0:9480} means all
 * of this machine's addresses.
 */
public final class MetricsConverter implements ITypeConverter<InetSocketAddress> {
    private static final int PORT_MAX = 65_535;

    @Override
    public InetSocketAddress convert(String text) {
        int colon = text.lastIndexOf(':');
        String host = colon < 0 ? "127.0.0.1" : text.substring(0, colon);
        String port = Digits.toAscii(text.substring(colon + 1));
        if (host.isBlank()
                || !port.matches("[0-9]{1,5}")
                || Integer.parseInt(port) < 1
                || Integer.parseInt(port) > PORT_MAX) {
            throw new TypeConversionException("'" + text
                    + "' is not a port; write it like 9480, or like 192.168.1.7:9480 to let other machines reach it");
        }
        try {
            return new InetSocketAddress(InetAddress.getByName(host), Integer.parseInt(port));
        } catch (UnknownHostException e) {
            throw new TypeConversionException("this machine has no address '" + host + "'");
        }
    }
}
