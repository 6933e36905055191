package org.gavel.desktop.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.wire.InjectedFault;
import org.junit.jupiter.api.Test;

class NodeSituationTest {
    /** Otherwise every status during a long fault would be kept, and would push the node's earlier episodes out. */
    @Test
    void shouldStayTheSameWhileAFaultLasts() {
        WatchedWorld watched = new WatchedWorld(1);
        watched.world().startNodes(1);
        watched.run(4_000, tick -> {});
        SimulatedNode node = watched.world().manager();
        node.inject(InjectedFault.of(InjectedFault.Kind.ISOLATE, 60_000));
        watched.run(250, tick -> {});
        NodeSituation first = NodeSituation.of(node.status());

        watched.run(1_000, tick -> {});

        assertThat(first.faults()).hasSize(1);
        assertThat(NodeSituation.of(node.status())).isEqualTo(first);
    }
}
