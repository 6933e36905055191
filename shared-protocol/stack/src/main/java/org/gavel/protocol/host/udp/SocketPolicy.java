package org.gavel.protocol.host.udp;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;

/**
 * How a host uses the sockets of its operating system.
 *
 * @param bufferBytes the size of the send and receive buffers to ask for; the kernel may grant less
 * @param sharesOwnPort whether the channels that are connected to single peers use the host's own port. Otherwise they
 *     have ports of their own and carry only {@link CrashProbe}s.
 */
public record SocketPolicy(int bufferBytes, boolean sharesOwnPort) {
    /** Asking for fewer bytes with this system property has the same effect as a kernel that caps the buffers. */
    private static final String BUFFER_PROPERTY = "gavel.socketBufferBytes";

    private static final int DEFAULT_BUFFER_BYTES = 2 << 20;
    /** A smaller buffer might never hold the largest datagram. */
    private static final int BUFFER_BYTES_MIN = 64 << 10;

    /** Returns the policy that suits this machine. */
    public static SocketPolicy ofThisMachine() {
        return new SocketPolicy(configuredBufferBytes(), KernelFeatures.sortsBySender());
    }

    private static int configuredBufferBytes() {
        String text = System.getProperty(BUFFER_PROPERTY, String.valueOf(DEFAULT_BUFFER_BYTES));
        if (!text.matches("\\d{1,9}") || Integer.parseInt(text) < BUFFER_BYTES_MIN) {
            throw new IllegalArgumentException(BUFFER_PROPERTY + " must be a number of bytes from " + BUFFER_BYTES_MIN
                    + " to 999999999, not '" + text + "'");
        }
        return Integer.parseInt(text);
    }

    /** Returns the size of the receive buffer that the kernel grants under this policy. */
    public int grantedBufferBytes() throws IOException {
        try (DatagramChannel channel = openChannel()) {
            return channel.getOption(StandardSocketOptions.SO_RCVBUF);
        }
    }

    /** Opens an unbound, non-blocking channel. */
    DatagramChannel openChannel() throws IOException {
        DatagramChannel channel = DatagramChannel.open(StandardProtocolFamily.INET);
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.SO_RCVBUF, bufferBytes);
        channel.setOption(StandardSocketOptions.SO_SNDBUF, bufferBytes);
        return channel;
    }
}
