package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/**
 * Tests a node that started in isolation. It leads its own ring, knows no auction, and answers clients until it has
 * merged.
 */
class LoneNodeTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));

    @Test
    void shouldNotBelieveALoneNodeThatThereIsNoSuchAuction() {
        cluster.start(6).settle();
        String lamp =
                cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000).auctionId();
        Running lone = cluster.startNode(0xF000L << 48);
        cluster.net.partition(
                List.of(lone.host),
                cluster.nodes.subList(0, 6).stream().map(n -> n.host).toList());
        cluster.await("a ring of its own", () -> lone.node.isManager(), 20_000);
        cluster.net.heal();

        for (int i = 1; i <= 20; i++) {
            assertThat(cluster.bid(cluster.bidder("late" + i), lamp, 50_000 + 10_000 * i)
                            .accepted())
                    .isTrue();
        }
    }

    @Test
    void shouldStartAnAuctionThoughALoneNodeAnswersFirst() {
        cluster.start(6).settle();
        Running lone = cluster.startNode(0xF000L << 48);
        cluster.net.partition(
                List.of(lone.host),
                cluster.nodes.subList(0, 6).stream().map(n -> n.host).toList());
        cluster.await("a ring of its own", () -> lone.node.isManager(), 20_000);
        cluster.net.heal();

        cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000);
        for (int i = 1; i <= 12; i++) {
            CompletableFuture<StartResult> again =
                    cluster.bidder("late" + i).client.start(StartRequest.of("lamp", 600_000));
            cluster.await("an answer", again::isDone, 20_000);
            assertThat(again.handle((r, e) -> e.getMessage()).join()).contains("item 'lamp' belongs to auction lamp-1");
        }
    }
}
