package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.StatusReports;
import org.gavel.protocol.replication.Replicas;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what the members of a healthy network report between two managers. */
@Tag("release")
class LeaderlessReportTest {
    private static final int NODES = 8;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldCountMembersFromWhichItHasNeverHeardDirectly(int seed) {
        World world = new World(seed, WorldSettings.DEFAULTS.withLasting(true));
        SimulatedNode manager = world.startNode(new Uid(100));
        world.run(5_000);
        List<SimulatedNode> members = new ArrayList<>();
        for (int id = 1; id < NODES; id++) {
            members.add(world.startNode(new Uid(id)));
            world.run(2_000);
        }

        world.network().faults(world.network().faults().withDelayNs(5_000_000, 10_000_000));
        manager.powerOff();

        List<Long> counts = new ArrayList<>();
        for (int ms = 0; ms < 12_000; ms++) {
            world.run(1);
            members.stream()
                    .flatMap(member -> StatusReports.ofRing(member.status()).stream())
                    .filter(report -> report.leader().isNobody())
                    .forEach(report ->
                            counts.add(report.rows().filter(Replicas.Row::up).count()));
        }
        assertThat(counts).isNotEmpty();
        assertThat(counts.stream().distinct()).containsOnly(NODES - 1L);
    }
}
