package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.node.server.manager.StartAuctionService;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Tests that a request that is retried after a lost reply is either carried out once or refused permanently. */
class RepeatedRequestTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));

    @Test
    void shouldAnswerEachOfTwoOperatorsWhoReleaseAnItem() {
        cluster.start(10).settle();
        loseTheNodesThatSell("lamp");
        CompletableFuture<Void> olga = cluster.bidder("olga").client.release("lamp");
        CompletableFuture<Void> omar = cluster.bidder("omar").client.release("lamp");
        cluster.await("both are answered at once, not when they ask again", () -> olga.isDone() && omar.isDone(), 500);

        assertThat(List.of(olga.isCompletedExceptionally(), omar.isCompletedExceptionally()))
                .as("one request took effect, and the other was too late")
                .containsExactlyInAnyOrder(false, true);
    }

    /**
     * The refusal is lost and the client retries. By then there are enough nodes, but the resent refusal arrives first.
     */
    @Test
    void shouldNotStartWhatItHasRefusedBefore() {
        cluster.start(3).settle();
        cluster.run(StartAuctionService.FORMING_MS);
        Bidder sela = cluster.bidder("sela");
        cluster.await("sela has found the cluster", sela.client.list(), 5_000);
        Running manager = cluster.inm();
        loseTheAnswerTo(sela);
        CompletableFuture<StartResult> lamp = sela.client.start(StartRequest.of("lamp", 600_000));
        cluster.start(2).run(990);
        cluster.net.mend(manager.host, sela.host);

        assertThat(cluster.refusal(lamp))
                .isEqualTo(
                        "an auction needs at least 3 idle nodes (1 auctioneer and 2 followers), but 2 are free; if nodes are still starting, try again in a moment; otherwise start more nodes");
        cluster.run(5_000);
        assertThat(cluster.state().directory().auctions())
                .as("auctions unknown to their seller")
                .isEmpty();
    }

    /** The reply is lost and the operator's client retries. By then another seller has claimed the item. */
    @Test
    void shouldReleaseOnceForOneRequest() {
        cluster.start(10).settle();
        loseTheNodesThatSell("lamp");
        Bidder olga = cluster.bidder("olga");
        cluster.await("olga has found the cluster", olga.client.list(), 5_000);
        Running manager = cluster.inm();
        loseTheAnswerTo(olga);
        CompletableFuture<Void> release = olga.client.release("lamp");
        cluster.run(900);
        cluster.start("tove", "lamp");
        cluster.run(90);
        assertThat(cluster.state().directory().auction("lamp-2")).as("tove's").isPresent();
        cluster.net.mend(manager.host, olga.host);
        cluster.await("an answer", release::isDone, 5_000);
        cluster.run(1_000);

        assertThat(release).isCompleted();
        assertThat(cluster.auction("lamp-2").stage().isOver())
                .as("the second auction must not be released")
                .isFalse();
    }

    /** The manager crashes before its reply arrives. The client asks the next manager, which has enough nodes. */
    @Test
    void shouldRefuseWhatThePreviousManagerRefused() {
        cluster.start(3).settle();
        cluster.run(StartAuctionService.FORMING_MS);
        Bidder sela = cluster.bidder("sela");
        cluster.await("sela has found the cluster", sela.client.list(), 5_000);
        loseTheAnswerTo(sela);
        CompletableFuture<StartResult> lamp = sela.client.start(StartRequest.of("lamp", 600_000));
        cluster.run(500);
        sela.host.pause(20_000);
        cluster.start(4).settle();
        cluster.loseTheInm();

        assertThat(cluster.refusal(lamp))
                .isEqualTo(
                        "an auction needs at least 3 idle nodes (1 auctioneer and 2 followers), but 2 are free; if nodes are still starting, try again in a moment; otherwise start more nodes");
        cluster.run(5_000);
        assertThat(cluster.state().directory().auctions())
                .as("auctions unknown to their seller")
                .isEmpty();
    }

    /**
     * The manager crashes before its reply arrives. When the operator's client retries, another seller has claimed the
     * item.
     */
    @Test
    void shouldReleaseOnceWhenTheManagerCrashes() {
        cluster.start(10).settle();
        loseTheNodesThatSell("lamp");
        Bidder olga = cluster.bidder("olga");
        cluster.await("olga has found the cluster", olga.client.list(), 5_000);
        loseTheAnswerTo(olga);
        CompletableFuture<Void> release = olga.client.release("lamp");
        cluster.run(500);
        cluster.start("tove", "lamp");
        cluster.run(90);
        assertThat(cluster.state().directory().auction("lamp-2")).as("tove's").isPresent();
        cluster.loseTheInm();
        cluster.await("an answer", release::isDone, 5_000);

        assertThat(release).isCompleted();
        assertThat(cluster.auction("lamp-2").stage().isOver())
                .as("the second auction must not be released")
                .isFalse();
    }

    /** Drops the manager's datagrams to the client, starting after the lookup reply, until the link is restored. */
    private void loseTheAnswerTo(Bidder client) {
        SimulatedHost manager = cluster.inm().host;
        int[] sent = new int[1];
        cluster.net.onSend(
                d -> d.from() == manager && d.to().equals(client.host.address()) && ++sent[0] == 2,
                answer -> cluster.net.cut(manager, client.host));
    }

    /** Kills the auction's nodes. The item stays claimed, because only the operator can know whether it was sold. */
    private void loseTheNodesThatSell(String itemId) {
        String auctionId =
                cluster.startAuction(cluster.bidder("sela"), itemId, 600_000).auctionId();
        Running auctioneer = cluster.active(auctionId);
        cluster.followers(auctionId).forEach(n -> n.host.crash());
        auctioneer.host.crash();
        cluster.await(
                "the ring has declared its auctioneer dead",
                () -> cluster.inm().node.ring().isDead(auctioneer.node.self().uid()),
                20_000);
        cluster.run(6_000); // Until then the auction might have another auctioneer.
    }
}
