package org.gavel.protocol.host.udp;

import java.nio.ByteBuffer;

/**
 * A datagram that is sent only to provoke "port unreachable" from a peer that has crashed. A live peer ignores it.
 *
 * <p>Java reports that error on connected channels only. On Windows, a connected channel cannot use the host's own
 * port: Java binds exclusively there, and a port that is bound as shared does not sort datagrams by their sender.
 * Traffic therefore leaves by the unconnected channel, and a probe follows it through a connected one on another port.
 */
final class CrashProbe {
    /** The minimum time between two probes of one peer. */
    static final long INTERVAL_NS = 50_000_000;

    private CrashProbe() {}

    /** Returns a probe. It is a single zero byte, because a connected channel does not send empty datagrams. */
    static ByteBuffer create() {
        return ByteBuffer.allocate(1);
    }

    /** Returns whether a buffer into which a datagram has just been received holds a probe. */
    static boolean isIn(ByteBuffer received) {
        return received.position() == 1 && received.get(0) == 0;
    }
}
