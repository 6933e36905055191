package org.gavel.node.server;

import java.util.List;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** A newcomer that the view counts already, and that does not know it, gives its copy up when it hears nobody for five seconds. */
class SilentNewcomerTest {
    private final SimulatedCluster machines = new SimulatedCluster(TestSeed.or(1));

    @Test
    void shouldKeepTheCopyOfANewcomerThatTheViewCountsAlready() {
        machines.start(4).settle();
        machines.startAuction(machines.bidder("sela"), "lamp", 5_000);
        machines.run(60_000);
        machines.nodes.get(0).host.powerOff();
        machines.settle();
        Running inm = machines.inm();
        Running late = machines.startNode(0x0500L << 48);
        machines.await("an entry counts it", () -> inm.node.ring().group().latestConfiguration().contains(late.uid()), 10_000);
        List<SimulatedHost> rest = machines.alive().stream().filter(n -> n != late).map(n -> n.host).toList();
        machines.net.partition(List.of(late.host), rest);
        machines.run(500);
        inm.host.powerOff();
        machines.run(8_000);
        machines.net.heal();

        machines.settle();
    }
}
