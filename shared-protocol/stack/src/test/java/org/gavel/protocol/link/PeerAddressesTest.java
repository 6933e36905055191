package org.gavel.protocol.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Message;
import org.junit.jupiter.api.Test;

class PeerAddressesTest {
    private static final PeerId PEER = new PeerId(new Uid(1), 1);
    private static final Address OLD = Address.parse("10.0.0.1:1000");
    private static final Address NEW = Address.parse("10.0.0.1:2000");

    private final SimulatedNetwork network = new SimulatedNetwork(1);
    private final List<Message.ProbeReply> replies = new ArrayList<>();
    private final PeerAddresses addresses = new PeerAddresses(
            network.newHost("amber"), (at, peer, probe) -> replies.add(new Message.ProbeReply(probe.nonce(), peer)));

    private void hearFrom(Address address) {
        addresses.onDatagram(PEER, address, OLD);
        network.run(150);
    }

    @Test
    void shouldAcceptAReplyThatArrivesAfterTheProbeWasRepeated() {
        hearFrom(NEW);
        hearFrom(NEW);

        assertThat(replies).hasSize(2);
        assertThat(addresses.onReply(PEER, NEW, replies.get(0))).isTrue();
        assertThat(addresses.of(PEER, OLD)).isEqualTo(NEW);
    }

    @Test
    void shouldNotAcceptTheReplyToAProbeOfAnotherAddress() {
        hearFrom(Address.parse("10.0.0.2:3000"));
        hearFrom(NEW);

        assertThat(addresses.onReply(PEER, NEW, replies.get(0))).isFalse();
    }
}
