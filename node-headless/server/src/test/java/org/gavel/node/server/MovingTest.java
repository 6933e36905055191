package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.ViewId;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests machines whose address changes during an auction, as with DHCP or another Wi-Fi. They keep their identity and
 * data.
 */
class MovingTest {
    private static final int NODES = 6;

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));
    private Bidder mika;
    private String lamp;
    private ViewId view;

    @BeforeEach
    void sellALamp() {
        cluster.start(NODES).settle();
        mika = cluster.bidder("mika");
        lamp = cluster.startAuction(cluster.bidder("seller"), "lamp", 300_000).auctionId();
        cluster.join(mika, lamp);
        cluster.await("a complete group", () -> cluster.isWhole(lamp), 20_000);
        view = cluster.inm().node.ring().state().view().id();
    }

    /** Asserts that a bid is accepted promptly, by the same nodes with the same replicas. */
    private void assertAuctionContinues() {
        long beganMs = (long) cluster.net.nowMs();
        assertThat(cluster.bid(mika, lamp, cluster.minimumCents(lamp)).accepted())
                .isTrue();
        assertThat(cluster.net.nowMs() - beganMs)
                .as("simulated ms until the bid was answered")
                .isLessThan(4_000);
        cluster.run(20_000);
        assertThat(cluster.isSettled()).as(cluster.toString()).isTrue();
        assertThat(cluster.isWhole(lamp)).as(cluster.toString()).isTrue();
        assertThat(cluster.inm().node.ring().state().view().id())
                .as("no node was evicted")
                .isEqualTo(view);
    }

    @Test
    void shouldFollowAnAuctioneerThatMoves() {
        cluster.active(lamp).host.move();
        assertAuctionContinues();
    }

    @Test
    void shouldFollowAManagerThatMovesAndLetJoiningNodesFindIt() {
        Running manager = cluster.inm();
        manager.host.move();
        assertAuctionContinues();
        cluster.startNode(0x7000L << 48);
        cluster.settle();
        Bidder tove = cluster.bidder("tove");
        assertThat(cluster.await("the status", tove.client.status(), 5_000).nodes())
                .hasSize(NODES + 1)
                .anyMatch(n -> n.address().equals(manager.host.address().toString()));
    }

    @Test
    void shouldFollowABidderThatMoves() {
        mika.host.move();
        int heard = mika.events.get(lamp).size();
        Bidder tove = cluster.bidder("tove");
        cluster.join(tove, lamp);
        assertThat(cluster.bid(tove, lamp, cluster.minimumCents(lamp)).accepted())
                .isTrue();
        cluster.await("mika receives the event", () -> mika.events.get(lamp).size() > heard, 2_000);
        assertAuctionContinues();
    }

    /**
     * The router is replaced: no machine has an address for two seconds, and then all have new ones that the others do
     * not know.
     */
    @Test
    void shouldFindEachOtherWhenAllMoveAtOnce() {
        List<SimulatedHost> all = cluster.net.hosts();
        all.forEach(host -> host.isolate(2_000));
        cluster.run(2_000);
        all.forEach(SimulatedHost::move);
        assertAuctionContinues();
    }

    /** The node is away long enough to be evicted, and is readmitted at its new address. */
    @Test
    void shouldReadmitANodeAfterALongAbsence() {
        Running auctioneer = cluster.active(lamp);
        auctioneer.host.isolate(30_000);
        cluster.run(30_000);
        auctioneer.host.move();
        cluster.settle();
        assertThat(cluster.bid(mika, lamp, cluster.minimumCents(lamp)).accepted())
                .isTrue();
        cluster.await("a complete group", () -> cluster.isWhole(lamp), 30_000);
    }
}
