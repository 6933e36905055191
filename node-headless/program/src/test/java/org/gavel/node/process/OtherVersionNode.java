package org.gavel.node.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.client.ClusterSearch;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.host.udp.UdpHost;
import org.gavel.protocol.host.udp.UdpHostSettings;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.wire.DatagramCodec;

/**
 * Stands in for an event's node of the previous protocol version. It has the event's key, because a refusal in plain
 * text counts for nothing, and refuses every datagram of this version.
 */
final class OtherVersionNode {
    private static final int VERSION_OFFSET = 2;

    private OtherVersionNode() {}

    /** Runs until it is killed. The arguments are the event's name, and the file with its passphrase. */
    public static void main(String[] args) throws IOException {
        String name = args[0];
        byte[] refusal = DatagramCodec.refusal(DatagramCodec.clusterId(name), "another version");
        refusal[VERSION_OFFSET] = DatagramCodec.VERSION - 1;
        DatagramCodec.protect(refusal, refusal.length);
        ClusterKey key =
                ClusterKey.of(Phrase.parse(Files.readString(Path.of(args[1])).strip()), name);
        int port = UdpHostSettings.DISCOVERY_PORT;
        UdpHost host = UdpHost.open(UdpHostSettings.of(ClusterSearch.locate("eth0", name, port, List.of()), port)
                .withAdmission(Admission.to(name, key, () -> {})));
        host.start(new DatagramReceiver() {
            @Override
            public void onDatagram(Address from, byte[] bytes, int length) {
                host.send(from, refusal, refusal.length);
            }

            @Override
            public void onCrashHint(Address peer) {}
        });
    }
}
