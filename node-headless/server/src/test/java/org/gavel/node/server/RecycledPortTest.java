package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Tests a failover in which a new process reuses the dead node's port, so that no port-unreachable error is sent. */
class RecycledPortTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));

    @Test
    void shouldFailOverPromptlyWhenAnotherNodeReusesTheAuctioneersPort() {
        cluster.start(6).settle();
        Bidder mika = cluster.bidder("mika");
        String lamp =
                cluster.startAuction(cluster.bidder("seller"), "lamp", 60_000).auctionId();
        cluster.join(mika, lamp);
        cluster.await("a complete group", () -> cluster.isWhole(lamp), 20_000);
        long cents = cluster.minimumCents(lamp);
        Running auctioneer = cluster.active(lamp);

        auctioneer.host.crash();
        cluster.startOnThePortOf(auctioneer, 0x7000L << 48);
        double crashedMs = cluster.net.nowMs();

        assertThat(cluster.bid(mika, lamp, cents).accepted()).isTrue();
        assertThat(cluster.net.nowMs() - crashedMs)
                .as("simulated ms until the bid was answered")
                .isLessThan(1_000);
    }
}
