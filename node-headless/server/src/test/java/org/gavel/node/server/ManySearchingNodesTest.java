package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Among many searching nodes, not everybody answers everybody (protocol.md section 4). */
class ManySearchingNodesTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLetNoNodeBootstrapWithoutHavingHeardAnother(boolean onlyThroughOnePeer) {
        List<Uid> alone = new ArrayList<>();
        cluster.net.onTrace(
                event -> event.type() == TraceKind.FOUNDING && event.sentence().contains("with 0 other"),
                event -> alone.add(event.node()));
        cluster.start(20);
        if (onlyThroughOnePeer) {
            cluster.net.blockBroadcast(true);
            cluster.nodes.forEach(
                    node -> node.host.seeds(List.of(cluster.nodes.get(0).host.address())));
        }

        cluster.settle();

        assertThat(alone).isEmpty();
    }
}
