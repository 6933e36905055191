package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** The end of an auction whose last copies can elect nobody any more (protocol.md section 9). */
class LastWordTest {
    private static final String LAMP = "lamp-1";

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1)).onOneMachine();
    private final Bidder mika = cluster.bidder("mika");

    /** All had been told that the lamp is sold; only the INM had not, and of those who knew one was left. */
    @Test
    void shouldSellWhatTheLastCopyKnowsToBeSold() {
        cluster.sellLamp(4, 20_000, mika);
        assertThat(cluster.bid(mika, LAMP, 50_000).accepted()).isTrue();
        Running inm = cluster.inm();
        Running active = cluster.active(LAMP);
        List<Running> followers = cluster.followers(LAMP);
        cluster.await("nearly its end", () -> cluster.group(active, LAMP).clock().nowMs() > 19_500, 20_000);
        inm.host.isolate(1_500);
        cluster.await("its end is known", () -> followers.stream().allMatch(f -> cluster.group(f, LAMP).isOver()), 1_000);
        active.host.powerOff();
        followers.get(0).host.crash();

        cluster.await("it is settled", () -> cluster.inm() != null && cluster.auction(LAMP).stage().isOver(), 30_000);
        assertThat(cluster.auction(LAMP).stage()).isEqualTo(AuctionStage.FINISHED);
        cluster.await("its last node is idle", () -> cluster.alive().stream().allMatch(n -> n.node.auctions().current() == null), 40_000);
    }

    /** An active answers for a while after the end, and says when that is over; here none can be elected any more. */
    @Test
    void shouldFreeTheLastNodeOfAnAuctionThatIsSettled() {
        cluster.sellLamp(4, 20_000, mika);
        cluster.run(10_000);
        mika.host.isolate(60_000);
        cluster.await("it is settled", () -> cluster.auction(LAMP).stage() == AuctionStage.FINISHED, 30_000);
        cluster.run(500);
        Running active = cluster.active(LAMP);
        Running follower = cluster.followers(LAMP).get(0);
        active.host.crash();
        follower.host.crash();

        cluster.await("its last node is idle", () -> cluster.alive().stream().allMatch(n -> n.node.auctions().current() == null), 60_000);
    }

    /** Its active lives, and has no majority any more: that it is paused matters no more than its end. */
    @Test
    void shouldFreeTheNodesOfAnAuctionThatIsSettledWhenTheActiveHasLostTwoCopies() {
        cluster.sellLamp(5, 20_000, mika);
        cluster.run(10_000);
        mika.host.isolate(60_000);
        cluster.await("it is settled", () -> cluster.auction(LAMP).stage() == AuctionStage.FINISHED, 30_000);
        cluster.run(500);
        cluster.followers(LAMP).subList(0, 2).forEach(f -> f.host.crash());

        cluster.await("all are idle", () -> cluster.alive().stream().allMatch(n -> n.node.auctions().current() == null), 60_000);
    }

    /** Nobody is left who could tell how it stood, and the newcomer, which never got a copy, waits for an active: the operator has the last word. */
    @Test
    void shouldEndByReleaseWhenOnlyANewcomerWithoutACopyIsLeft() {
        cluster.sellLamp(9, 600_000, mika);
        Running active = cluster.active(LAMP);
        List<Running> idle = cluster.idle();
        idle.forEach(n -> cluster.net.cut(active.host, n.host));
        List<Running> followers = cluster.followers(LAMP);
        followers.get(0).host.crash();
        cluster.await("a newcomer is assigned", () -> idle.stream().anyMatch(n -> cluster.group(n, LAMP) != null), 20_000);
        active.host.crash();
        followers.subList(1, 3).forEach(f -> f.host.crash());
        cluster.settle();
        cluster.run(20_000);
        cluster.await("release", cluster.bidder("olga").client.release("lamp"), 20_000);

        assertThat(cluster.auction(LAMP).stage()).isEqualTo(AuctionStage.CANCELLED);
        cluster.await("all are idle", () -> cluster.alive().stream().allMatch(n -> n.node.auctions().current() == null), 10_000);
        assertThat(cluster.startAuction(cluster.bidder("tove"), "lamp", 60_000).auctionId()).isEqualTo("lamp-2");
    }

}
