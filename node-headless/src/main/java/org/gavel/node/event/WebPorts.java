package org.gavel.node.event;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.stream.IntStream;
import org.gavel.protocol.host.udp.BindAddress;

/** Chooses the TCP port of an event's page for phones. Printed cards name it, so an event keeps its first one. */
final class WebPorts {
    static final int FIRST = 8080;
    static final int LAST = 8089;

    private WebPorts() {}

    /** Returns the preferred port if it is free on that network, else another, or 0 to let the system choose. */
    static int free(int preferred, String bind) {
        return IntStream.concat(IntStream.of(preferred), IntStream.rangeClosed(FIRST, LAST))
                .filter(port -> port != 0 && isFree(port, bind))
                .findFirst()
                .orElse(0);
    }

    private static boolean isFree(int port, String bind) {
        try (ServerSocket probe =
                new ServerSocket(port, 1, BindAddress.resolve(bind).local())) {
            return probe.isBound();
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }
}
