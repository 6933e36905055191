package org.gavel.node.cli.options;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.gavel.node.runtime.NodeConfig;
import org.gavel.protocol.text.Digits;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses {@code 8080}, which stands for the node's own address, or {@code 192.168.1.7:8080}. */
public final class WebConverter implements ITypeConverter<NodeConfig.Web> {
    private static final int PORT_MAX = 65_535;

    @Override
    public NodeConfig.Web convert(String text) {
        int colon = text.lastIndexOf(':');
        String host = colon < 0 ? null : text.substring(0, colon);
        String port = Digits.toAscii(text.substring(colon + 1));
        if (!port.matches("[0-9]{1,5}")
                || Integer.parseInt(port) > PORT_MAX
                || host != null && (host.isBlank() || host.contains("/"))) {
            throw new TypeConversionException("'" + text
                    + "' is not a port; write it like 8080, or like 192.168.1.7:8080 to choose the address too");
        }
        try {
            return new NodeConfig.Web(host == null ? null : InetAddress.getByName(host), Integer.parseInt(port));
        } catch (UnknownHostException e) {
            throw new TypeConversionException("this machine has no address '" + host + "'");
        }
    }
}
