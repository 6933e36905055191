package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Each ring counts its own auctions, so two of them may have a lamp-1. Who takes part in one must never come into the other. */
class NamesakeTest {
    private static final String LAMP = "lamp-1";
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));

    @Test
    void shouldBidInItsOwnAuctionWhenItsActiveDiesAndAnotherRingSellsOneOfThatName() {
        Bidder sela = cluster.bidder("sela");
        Bidder mika = cluster.bidder("mika");
        Bidder olga = cluster.bidder("olga");
        Bidder otto = cluster.bidder("otto");
        cluster.start(12);
        List<Running> own = cluster.nodes.subList(0, 6);
        List<Running> others = cluster.nodes.subList(6, 12);
        cluster.net.partition(hosts(own, sela, mika), hosts(others, olga, otto));
        cluster.await("two rings", () -> cluster.alive().stream().allMatch(n -> n.isMember() && n.node.ring().leader() != null)
            && cluster.alive().stream().map(n -> n.node.ring().view().id()).distinct().count() == 2, 30_000);
        cluster.startAuction(sela, "lamp", 600_000);
        cluster.startAuction(olga, "lamp", 600_000);
        cluster.join(mika, LAMP);
        assertThat(cluster.await("a bid", mika.client.bid(LAMP, 100_000, null), 20_000).accepted()).isTrue();
        for (int i = 1; i <= 9; i++) { // so that its log is the longer one
            assertThat(cluster.await("a bid", otto.client.bid(LAMP, 10_000 * i, null), 20_000).accepted()).isTrue();
        }
        cluster.net.heal();
        cluster.run(3_000);
        active(own).host.crash();

        CompletableFuture<BidResult> bid = mika.client.bid(LAMP, 200_000, null);
        assertThat(cluster.await("the next bid", bid, 30_000).accepted()).isTrue();
        assertThat(price(active(own))).isEqualTo(200_000);
        assertThat(price(active(others))).as("mika has not bid there").isEqualTo(90_000);
        assertThat(mika.events.get(LAMP)).extracting(AuctionEvent::seq).isSorted().doesNotHaveDuplicates();
    }

    /** The one machine that is left of the ring that was asked last answers every lookup, and can know nothing. */
    @Test
    void shouldFindAnAuctionOfAnotherRingWhileItsOwnHasNoMajorityAndNoneOfThatName() {
        Bidder mika = cluster.bidder("mika");
        Bidder olga = cluster.bidder("olga");
        cluster.lasting().start(11);
        List<Running> own = cluster.nodes.subList(0, 5);
        cluster.net.partition(hosts(own, mika), hosts(cluster.nodes.subList(5, 11), olga));
        cluster.run(15_000);
        cluster.startAuction(olga, "lamp", 600_000);
        cluster.await("its own ring's list", mika.client.list(), 20_000);
        own.subList(1, 5).forEach(n -> n.host.powerOff());
        cluster.run(15_000);
        cluster.net.heal();

        assertThat(cluster.await("an answer", mika.client.bid(LAMP, 100_000, null), 20_000).accepted()).isTrue();
    }

    /** A window stays open while the machines are started anew, and their ring sells a lamp again. */
    @Test
    void shouldTakePartInTheNewAuctionOnceItsOwnIsGoneWithAllNodes() {
        cluster.start(6).settle();
        Bidder sela = cluster.bidder("sela");
        Bidder mika = cluster.bidder("mika");
        cluster.startAuction(sela, "lamp", 600_000);
        cluster.join(mika, LAMP);
        assertThat(cluster.await("a bid", mika.client.bid(LAMP, 100_000, null), 20_000).accepted()).isTrue();
        List<Running> before = cluster.alive();
        before.forEach(n -> n.host.crash());
        CompletableFuture<BidResult> lost = mika.client.bid(LAMP, 200_000, null);
        before.forEach(cluster::restart);
        cluster.settle();
        cluster.startAuction(sela, "lamp", 600_000);
        cluster.await("an answer", lost::isDone, 20_000);

        assertThat(lost).isCompletedExceptionally();
        assertThat(lost.handle((r, e) -> e.getMessage()).join()).contains("the name lamp-1 now belongs to a different auction");
        assertThat(price(active(cluster.alive()))).as("nobody has bid there").isLessThan(100_000);
        assertThat(cluster.await("a bid in the new one", mika.client.bid(LAMP, 100_000, null), 20_000).accepted()).isTrue();
    }

    @Test
    void shouldTakePartAtOnceInTheNewAuctionThatItStartedItself() {
        cluster.start(6).settle();
        Bidder sela = cluster.bidder("sela");
        cluster.startAuction(sela, "lamp", 600_000);
        cluster.join(sela, LAMP);
        List<Running> before = cluster.alive();
        before.forEach(n -> n.host.crash());
        before.forEach(cluster::restart);
        cluster.settle();
        cluster.startAuction(sela, "lamp", 600_000);

        cluster.await("joined", sela.client.join(LAMP, sela.listener(LAMP)), 1_000);
        assertThat(active(cluster.alive()).node.auctions().byAuctionId(LAMP).machine().state().participants()).hasSize(1);
    }

    /** Told its name by the seller, who has just started it. */
    @Test
    void shouldTakePartInTheNewAuctionThoughOneOfThatNameEndedBeforeAllNodesWereStartedAgain() {
        cluster.start(6).settle();
        Bidder sela = cluster.bidder("sela");
        Bidder mika = cluster.bidder("mika");
        cluster.startAuction(sela, "lamp", 5_000);
        cluster.join(mika, LAMP);
        cluster.run(8_000);
        List<Running> before = cluster.alive();
        before.forEach(n -> n.host.crash());
        before.forEach(cluster::restart);
        cluster.settle();
        cluster.startAuction(sela, "lamp", 600_000);

        assertThat(cluster.await("joined", mika.client.join(LAMP, mika.listener(LAMP)), 10_000).over()).isFalse();
    }

    /** A client of another ring's lamp-1 asks a node that has come over to this one. */
    @Test
    void shouldTellNobodyTheResultOfAnotherAuctionOfThatName() {
        cluster.start(6).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 5_000);
        cluster.await("it is over", () -> cluster.inm().node.ring().state().directory().auction(LAMP).orElseThrow().freed(), 60_000);
        long own = cluster.inm().node.ring().state().directory().auction(LAMP).orElseThrow().assignment().group();
        List<String> codes = new ArrayList<>();
        NodeRef client = listening(codes);
        Running node = cluster.idle().get(0);
        for (long group : List.of(own + 4711, own)) {
            node.host.execute(() -> node.node.auctions().onMessage(client.peer(), client, group, new AuctionMessage.Attach(LAMP, client.uid(), "olga", 0, false)));
            cluster.run(100);
        }

        assertThat(codes).containsExactly("not-active", "finished");
    }

    private NodeRef listening(List<String> codes) {
        SimulatedHost host = cluster.net.newHost("client");
        NodeRef client = new NodeRef(new Uid(0xC11E), host.wallClockMs(), host.address(), "client", ProcessIdentity.UNKNOWN);
        host.start(new LinkLayer(host, client, SimulatedCluster.NAME,
            (from, address, group, message) -> codes.add(((AuctionMessage.Detached) message).code().word())));
        return client;
    }

    private static long price(Running active) {
        return active.node.auctions().byAuctionId(LAMP).machine().state().standing().priceCents();
    }

    private static Running active(List<Running> ring) {
        return ring.stream().filter(n -> n.host.isAlive() && n.node.auctions().byAuctionId(LAMP) != null && n.node.auctions().byAuctionId(LAMP).isAuctioneer())
            .findFirst().orElseThrow();
    }

    private static List<SimulatedHost> hosts(List<Running> nodes, Bidder... bidders) {
        List<SimulatedHost> hosts = new ArrayList<>(nodes.stream().map(n -> n.host).toList());
        for (Bidder bidder : bidders) {
            hosts.add(bidder.host);
        }
        return hosts;
    }
}
