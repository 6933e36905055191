package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Who leads the ring while nodes are busy with auctions, and when the INM hands over though nobody has failed (protocol.md section 6). */
class HandOverTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1)).onOneMachine();

    @Test
    void shouldHandOverFromABusyInmOnceAnIdleNodeExists() {
        cluster.start(5).settle();
        Bidder mika = cluster.bidder("mika");
        StartResult auction = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000);
        cluster.join(mika, auction.auctionId());
        cluster.inm().host.crash();
        cluster.settle();
        assertThat(cluster.inm().node.auctions().current()).as("no node was idle: the INM serves the auction, too").isNotNull();
        List<TraceEvent> handOvers = traced("draining");
        Running idle = cluster.startNode(0x0800L << 48);

        cluster.await("the idle node leads, though its uid is lower", () -> cluster.isSettled() && cluster.inm() == idle, 30_000);
        cluster.run(30_000);
        assertThat(cluster.inm()).isSameAs(idle);
        assertThat(handOvers).hasSize(1);
        assertThat(cluster.await("a bid", mika.client.bid(auction.auctionId(), 9_000_000, ""), 20_000).accepted()).isTrue();
    }

    @Test
    void shouldHandOverToAHigherUidThatAnEndedAuctionSetFree() {
        cluster.start(7).settle();
        StartResult auction = cluster.startAuction(cluster.bidder("sela"), "lamp", 60_000);
        cluster.idle().stream().filter(n -> n.uid().compareTo(cluster.active(auction.auctionId()).uid()) > 0).forEach(n -> n.host.crash());
        cluster.inm().host.crash();
        cluster.settle();
        Uid highest = cluster.alive().stream().map(Running::uid).max(Uid::compareTo).orElseThrow();
        assertThat(cluster.inm().uid()).as("the highest uid is busy").isNotEqualTo(highest);
        List<TraceEvent> handOvers = traced("draining");

        cluster.await("all are idle again", () -> cluster.idle().size() == cluster.alive().size() - 1, 150_000);
        cluster.await("the highest uid leads", () -> cluster.isSettled() && cluster.inm().uid().equals(highest), 30_000);
        assertThat(handOvers).as("the first election brings it about: all know that it is idle").hasSize(1);
    }

    /** Until the next heartbeat people would read that nobody has bid. */
    @Test
    void shouldKnowWhatARunningAuctionStandsAtAsSoonAsItLeads() {
        cluster.start(7).settle();
        Bidder mika = cluster.bidder("mika");
        StartResult auction = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000);
        cluster.join(mika, auction.auctionId());
        assertThat(cluster.bid(mika, auction.auctionId(), 90_000).accepted()).isTrue();
        cluster.inm().host.crash();
        cluster.await("another one leads", () -> cluster.inm() != null, 10_000);
        cluster.run(100);
        assertThat(cluster.inm().node.auctionManager().reports().newest(auction.auctionId()).priceCents()).isEqualTo(90_000);
    }

    /** It would take itself for the INM for ever: stand in no election, and pass on to itself, without end, what members hear of another ring. */
    @Test
    void shouldKnowOfNoInmWhenTheHandOverOfTheInmFails() {
        cluster.start(3).settle();
        Running inm = cluster.inm();
        cluster.net.partition(List.of(inm.host), cluster.nodes.stream().filter(n -> n != inm).map(n -> n.host).toList());
        inm.host.execute(() -> inm.node.ring().handOver("a test says so"));
        cluster.await("it is no INM", () -> !inm.node.isManager(), 5_000);

        assertThat(inm.node.ring().leader()).isNull();
        cluster.net.heal();
        cluster.settle();
    }

    /** Draining ends after two seconds, whatever is under way. The one with the higher uid is among the nodes that are chosen for the auction; once it is, the INM only asks for a fresh epoch. */
    @ParameterizedTest(name = "hand-over at step {0}")
    @MethodSource("steps")
    void shouldStartOneAuctionWhenTheInmHandsOverMeanwhile(int step) {
        cluster.start(4).settle();
        cluster.startNode(0xF000L << 48);
        cluster.settle();
        Running before = cluster.inm();
        Bidder mika = cluster.bidder("mika");
        int[] seen = new int[1];
        cluster.net.onTrace(e -> Set.of("replication", "ring", "auction", "election").contains(e.protocol()) && ++seen[0] == step,
            e -> before.host.execute(() -> before.node.ring().handOver("a test says so")));
        StartResult auction = cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000);
        cluster.join(mika, auction.auctionId());

        assertThat(cluster.bid(mika, auction.auctionId(), 9_000_000).accepted()).isTrue();
        cluster.settle();
        assertThat(cluster.inm().node.ring().state().directory().auctions()).hasSize(1);
    }

    static IntStream steps() {
        return IntStream.rangeClosed(1, 40);
    }

    private List<TraceEvent> traced(String kind) {
        List<TraceEvent> seen = new ArrayList<>();
        cluster.net.traces(e -> {
            if (e.kind().equals(kind)) {
                seen.add(e);
            }
        });
        return seen;
    }
}
