package org.gavel.protocol.host.udp;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;

/**
 * Detects features of this machine's kernel. Each is probed on the loopback interface on first use, and cached for the
 * life of the process.
 */
final class KernelFeatures {
    private static final InetAddress LOOPBACK = AddressCache.toInet(127 << 24 | 1);
    /** The kernel normally delivers within the send call. The timeout allows for a very busy machine. */
    private static final int TIMEOUT_MS = 100;

    private KernelFeatures() {}

    /** Returns whether loopback broadcasts reach every process. They do on Linux and Windows, but not on macOS. */
    static boolean deliversLoopbackBroadcasts() {
        return Broadcasts.DELIVERED;
    }

    /**
     * Whether a port can be shared after it is bound, so that a connected channel gets its peer's datagrams and the
     * unconnected one gets all others. Linux can do this; Windows cannot.
     */
    static boolean sortsBySender() {
        return Senders.SORTED;
    }

    private static final class Broadcasts {
        private static final boolean DELIVERED = measure();

        private static boolean measure() {
            InetAddress any = AddressCache.toInet(0);
            try (DatagramChannel one = open();
                    DatagramChannel other = open()) {
                // Like the discovery port, this one is shared before it is bound: Windows ignores a later call.
                Ports.share(one);
                Ports.share(other);
                one.bind(new InetSocketAddress(any, 0));
                int port = ((InetSocketAddress) one.getLocalAddress()).getPort();
                other.bind(new InetSocketAddress(any, port));
                one.setOption(StandardSocketOptions.SO_BROADCAST, true);
                // The kernel may have picked a port that a cluster shares. Its nodes ignore a probe.
                one.send(CrashProbe.create(), new InetSocketAddress(AddressCache.toInet(127 << 24 | 0xffffff), port));
                return receives(one) && receives(other);
            } catch (IOException e) {
                return false;
            }
        }
    }

    private static final class Senders {
        private static final boolean SORTED = measure();

        private static boolean measure() {
            try (DatagramChannel unconnected = open();
                    DatagramChannel one = open();
                    DatagramChannel sender = open()) {
                unconnected.bind(new InetSocketAddress(LOOPBACK, 0));
                sender.bind(new InetSocketAddress(LOOPBACK, 0));
                Ports.share(unconnected);
                Ports.share(one);
                one.bind(unconnected.getLocalAddress());
                one.connect(sender.getLocalAddress());
                sender.send(ByteBuffer.wrap(new byte[1]), unconnected.getLocalAddress());
                // No channel is connected to the shared port itself, so this datagram counts as one from an unknown
                // sender.
                unconnected.send(ByteBuffer.wrap(new byte[1]), unconnected.getLocalAddress());
                return receives(one) && receives(unconnected);
            } catch (IOException e) {
                return false;
            }
        }
    }

    private static DatagramChannel open() throws IOException {
        return DatagramChannel.open(StandardProtocolFamily.INET);
    }

    private static boolean receives(DatagramChannel channel) throws IOException {
        channel.socket().setSoTimeout(TIMEOUT_MS);
        channel.socket().receive(new DatagramPacket(new byte[1], 1));
        return true;
    }
}
