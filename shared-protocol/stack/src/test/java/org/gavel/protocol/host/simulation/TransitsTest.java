package org.gavel.protocol.host.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TransitsTest {
    @Test
    void shouldNotChangeARunByTrackingItsDatagrams() {
        for (long seed = 1; seed <= 20; seed++) {
            assertThat(hash(seed, true)).isEqualTo(hash(seed, false)).isNotEqualTo(hash(-seed, true));
        }
    }

    private static long hash(long seed, boolean tracked) {
        SimulatedNetwork network = new SimulatedNetwork(seed);
        if (tracked) {
            network.transits();
        }
        network.faults(new Faults(10, 10, 10, 50_000, 300_000, true, 0));
        SimulatedHost sender = network.newHost("sender");
        SimulatedHost receiver = network.newHost("receiver");
        for (byte i = 0; i < 100; i++) {
            sender.send(receiver.address(), new byte[] {i}, 1);
        }
        network.run(10);
        return network.traceHash();
    }
}
