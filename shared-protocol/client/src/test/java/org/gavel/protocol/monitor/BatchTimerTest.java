package org.gavel.protocol.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchTimerTest {
    private final SimulatedNetwork network = new SimulatedNetwork(1);
    private final SimulatedHost host = network.newHost("node");
    private final long startMs = host.nowMs();
    private final List<Long> runsMs = new ArrayList<>();
    private final BatchTimer gathering = new BatchTimer(host, () -> runsMs.add(host.nowMs() - startMs));

    @Test
    void shouldRunOnceAtTheEarliestRequestedTime() {
        List.of(500L, 200L, 700L).forEach(gathering::runWithin);
        network.run(1_000);

        assertThat(runsMs).containsExactly(200L);
    }

    @ParameterizedTest
    @CsvSource({"50,150", "900,260"})
    void shouldWaitForAnElectionButNotForEver(long electionMs, long expectedMs) {
        gathering.runWithin(10);
        for (long ms = 0; ms <= electionMs; ms += 50) {
            host.schedule(ms, gathering::onElectionEvent);
        }
        network.run(1_000);

        assertThat(runsMs).containsExactly(expectedMs);
    }
}
