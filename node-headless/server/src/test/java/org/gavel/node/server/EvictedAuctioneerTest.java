package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** The manager keeps an auctioneer's last report, even after the ring has evicted that node. */
class EvictedAuctioneerTest {
    private static final String LAMP = "lamp-1";

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1)).lasting();

    @Test
    void shouldShowTheAuctionAsPausedWhenNoSuccessorCanBeElected() {
        cluster.start(8).settle();
        Bidder sela = cluster.bidder("sela");
        cluster.startAuction(sela, "lamp", 3_600_000);
        cluster.run(10_000);
        cluster.followers(LAMP).subList(0, 2).forEach(node -> node.host.powerOff());
        cluster.active(LAMP).host.powerOff();
        cluster.run(30_000);

        AuctionInfo auction = cluster.await("the status", sela.client.status(), 20_000)
                .auctions()
                .get(0);

        assertThat(auction.nodes().active()).isNull();
        assertThat(auction.standsStill()).isTrue();
    }
}
