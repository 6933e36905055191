package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceProtocol;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a short heartbeat also shortens a failover whose first election yields no leader. */
class ElectionTimeoutsTest {
    private static final long HEARTBEAT_MS = 200;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void shouldRepeatTheElectionOfAManagerSooner(long seed) {
        assertThat(msUntilRepeated(seed, SimulatedCluster::inm)).isBetween(960L, 1_200L);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void shouldRepeatTheElectionOfAnAuctioneerSooner(long seed) {
        assertThat(msUntilRepeated(seed, cluster -> cluster.active("lamp-1"))).isBetween(720L, 1_200L);
    }

    /** Unplugs a leader, stalls the disk of the nominee, and returns the time until the next nomination. */
    private static long msUntilRepeated(long seed, Function<SimulatedCluster, Running> leader) {
        SimulatedCluster cluster = new SimulatedCluster(seed).lasting().heartbeatMs(HEARTBEAT_MS);
        cluster.sellLamp(7, 600_000, cluster.bidder("bidder"));
        cluster.run(3_000);
        List<Double> nominatedAtMs = new ArrayList<>();
        cluster.net.traces(event -> {
            if (isNomination(event)) {
                nominatedAtMs.add(cluster.net.nowMs());
                if (nominatedAtMs.size() == 1) {
                    stallDisk(cluster, event);
                }
            }
        });

        leader.apply(cluster).host.powerOff();

        cluster.await("a second nomination", () -> nominatedAtMs.size() > 1, 10_000);
        return Math.round(nominatedAtMs.get(1) - nominatedAtMs.get(0));
    }

    private static boolean isNomination(TraceEvent event) {
        return event.isFrom(TraceProtocol.ELECTION) && event.kind().equals("nominated");
    }

    private static void stallDisk(SimulatedCluster cluster, TraceEvent nomination) {
        cluster.nodes.stream()
                .filter(node -> node.uid().equals(nomination.node()))
                .forEach(node -> node.host.storeDelay(600_000));
    }
}
