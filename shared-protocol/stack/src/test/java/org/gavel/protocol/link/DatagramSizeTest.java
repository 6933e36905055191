package org.gavel.protocol.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.Phrase;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that no datagram between machines needs IP fragments, which VPNs and some routers drop. */
class DatagramSizeTest {
    /** This is the smallest MTU that tunnels use. */
    private static final int MTU = 1_280;

    private static final int IP_AND_UDP_HEADER_BYTES = 28;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDeliverMessagesOfEverySizeWhereLongerDatagramsAreDropped(boolean secured) {
        SimulatedNetwork network = new SimulatedNetwork(1);
        if (secured) {
            ClusterKey key = ClusterKey.of(Phrase.parse("amber kite lemon otter wire"), "gavel");
            network.admit(Admission.to("gavel", key, () -> {}));
        }
        network.dropWhen(sent -> sent.length() + IP_AND_UDP_HEADER_BYTES > MTU);
        Party sender = new Party(network.newHost("a"), 0xA, 100);
        Party receiver = new Party(network.newHost("b"), 0xB, 100);

        for (int number = 1; number <= 200; number++) {
            sender.send(receiver, Party.large(number, number * 15));
        }
        network.run(5_000);

        assertThat(receiver.numbersFrom(sender)).hasSize(200).isSorted();
    }
}
