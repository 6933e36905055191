package org.gavel.desktop.model.event;

import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import org.gavel.protocol.host.udp.BindAddress;

/**
 * A network that this computer is connected to.
 *
 * @param bind its interface, in the form of {@code --bind}
 * @param description its interface and address, for people
 */
public record LocalNetwork(String bind, String description) {
    /** Returns this computer's networks. It may block. */
    static List<LocalNetwork> all() {
        try {
            return BindAddress.localNetworks().stream()
                    .map(network -> new LocalNetwork(
                            network.card(),
                            displayName(network.card()) + " (" + network.local().getHostAddress() + ")"))
                    .toList();
        } catch (IllegalArgumentException e) {
            return List.of(); // The system cannot list its interfaces, so there is nothing to choose from.
        }
    }

    /** On Windows, only the display name says whether an interface is the cable or the Wi-Fi. */
    private static String displayName(String name) {
        try {
            NetworkInterface device = NetworkInterface.getByName(name);
            return device == null || device.getDisplayName() == null ? name : device.getDisplayName();
        } catch (SocketException e) {
            return name;
        }
    }
}
