package org.gavel.node.process;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import org.gavel.protocol.host.udp.UdpHostSettings;
import org.gavel.protocol.wire.DatagramCodec;

/** Stands in for a node of the previous protocol version, which refuses every datagram of this one. */
final class OtherVersionNode {
    private static final int VERSION_OFFSET = 2;
    private static final int DATAGRAM_BYTES_MAX = 65_536;

    private OtherVersionNode() {}

    /** Runs until it is killed. The argument is the cluster's name. */
    public static void main(String[] args) throws IOException {
        byte[] refusal = DatagramCodec.refusal(DatagramCodec.clusterId(args[0]), "another version");
        refusal[VERSION_OFFSET] = DatagramCodec.VERSION - 1;
        DatagramCodec.protect(refusal, refusal.length);
        try (DatagramSocket socket = new DatagramSocket(UdpHostSettings.DISCOVERY_PORT)) {
            while (true) {
                DatagramPacket received = new DatagramPacket(new byte[DATAGRAM_BYTES_MAX], DATAGRAM_BYTES_MAX);
                socket.receive(received);
                socket.send(new DatagramPacket(refusal, refusal.length, received.getSocketAddress()));
            }
        }
    }
}
