package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.link.Links;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what users see while an auction or a ring waits for machines that are switched off. */
@Tag("ci")
class PausedAuctionTest {
    private static final String LAMP = "lamp-1";

    /** A machine without power is as silent as one beyond a partition. */
    private static final String OUT_OF_REACH = "lamp-1 is out of reach and may be taking bids: ";

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1)).lasting();
    private final Bidder mika = cluster.bidder("mika");
    private final Bidder clerk = cluster.bidder("clerk");

    private void begin(int nodes) {
        cluster.start(nodes).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000);
        cluster.join(mika, LAMP);
        cluster.await("three complete replicas", () -> cluster.isWhole(LAMP), 10_000);
        assertThat(cluster.bid(mika, LAMP, 50_000).accepted()).isTrue();
        cluster.await("the third has the bid, too", () -> cluster.isWhole(LAMP), 10);
    }

    private ClusterStatus status() {
        return cluster.await("its status", clerk.client.status(), 20_000);
    }

    private AuctionInfo lamp() {
        return status().auctions().get(0);
    }

    private List<String> namesOf(List<Running> nodes) {
        return nodes.stream().map(n -> n.node.self().name()).toList();
    }

    @Test
    void shouldNameTheMissingReplicasWhileTheRingHasAQuorum() {
        begin(8);
        List<Running> off = cluster.copies(LAMP).subList(0, 2);
        off.forEach(n -> n.host.powerOff());
        cluster.run(20_000);
        AuctionInfo before = lamp();
        cluster.run(20_000);
        AuctionInfo lamp = lamp();

        assertThat(status().notice()).isNull();
        assertThat(lamp.status().word()).isEqualTo("paused");
        assertThat(lamp.notice())
                .startsWith(OUT_OF_REACH + "1 of 3 replicas reachable; ")
                .contains(namesOf(off))
                .endsWith(" are missing");
        assertThat(lamp.nodes().copies().missing()).containsExactlyInAnyOrderElementsOf(namesOf(off));
        assertThat(lamp.bidding().priceCents()).isEqualTo(50_000);
        assertThat(lamp.bidding().endsInMs())
                .as("its clock is stopped")
                .isEqualTo(before.bidding().endsInMs())
                .isPositive();
        assertThat(mika.notices)
                .last()
                .asString()
                .startsWith("paused: " + OUT_OF_REACH + "1 of 3 replicas reachable; ");
    }

    @Test
    void shouldTellAClientThatCameDuringThePauseWhenItEnds() {
        begin(8);
        List<Running> voters = cluster.copies(LAMP).subList(0, 2);
        cluster.active(LAMP).host.crash();
        voters.forEach(voter -> voter.host.crash());
        cluster.run(20_000);
        clerk.client.join(LAMP, clerk.listener(LAMP));
        cluster.run(3_000);
        assertThat(clerk.notices).last().asString().startsWith("waiting: ");

        cluster.restartWithDisk(voters.get(0));
        assertThat(cluster.bid(clerk, LAMP, 60_000).accepted()).isTrue();
        assertThat(clerk.notices).last().asString().startsWith("resumed: ");
    }

    @Test
    void shouldReportTheStateOfTheOnlyReachableReplica() {
        begin(6);
        List<Running> copies = cluster.copies(LAMP);
        List.copyOf(cluster.nodes).forEach(n -> n.host.powerOff());
        cluster.run(60_000);
        cluster.restartWithDisk(copies.get(0));
        cluster.run(12_000);

        assertThat(status().notice()).startsWith("read-only: 1 of 6 members reachable; switch on 3 of ");
        assertThat(lamp().notice())
                .startsWith(OUT_OF_REACH + "1 of 3 replicas reachable; ")
                .contains(namesOf(copies.subList(1, 3)));
        assertThat(lamp().bidding().leader())
                .as("the replica does not know that the bid is committed")
                .isNull();
        assertThat(lamp().unconfirmedSentence("")).isEqualTo("1 bid is stored but not confirmed: 500.00 by mika.");
        assertThat(lamp().bidding().endsInMs()).isBetween(1L, 600_000L);
        assertThat(mika.notices)
                .last()
                .asString()
                .startsWith("waiting: " + OUT_OF_REACH + "1 of 3 replicas reachable; ");
    }

    @Test
    void shouldReportFromTheRingsLogWhenNoReplicaIsReachable() {
        begin(7);
        Running idle = cluster.idle().get(0);
        List.copyOf(cluster.nodes).forEach(n -> n.host.powerOff());
        cluster.run(60_000);
        cluster.restartWithDisk(idle);
        cluster.run(12_000);

        assertThat(lamp().notice())
                .startsWith(OUT_OF_REACH + "none of 4 replicas reachable; ")
                .endsWith(" are missing");
        assertThat(lamp().nodes().copies().total()).isEqualTo(3);
        assertThat(status().quorums().group(LAMP).advice())
                .as("the ring does not know which of them vote by now")
                .contains(lamp().nodes().copies().missing())
                .doesNotContain(" of ");
        assertThat(lamp().status().word()).isEqualTo("electing");
        assertThat(lamp().isReported()).as("no reachable node knows its price").isFalse();
    }

    /** A machine that is switched off sends nothing, not even a port-unreachable error. */
    @ParameterizedTest(name = "node {0}")
    @ValueSource(ints = {0, 2, 5})
    void shouldAnswerSoonOnTheOneMachineThatIsOn(int which) {
        begin(6);
        List<Running> all = List.copyOf(cluster.nodes);
        all.forEach(n -> n.host.powerOff());
        cluster.run(12 * 3_600_000);
        Running on = cluster.restartWithDisk(all.get(which));
        cluster.run(100);
        assertThat(on.node.summary().missing())
                .as("the summary in its own terminal")
                .hasSize(5);

        ClusterStatus status = cluster.await("its status", clerk.client.status(), 4_000);
        assertThat(status.notice()).startsWith("read-only: 1 of 6 members reachable; switch on 3 of ");
        assertThat(status.auctions().get(0).standsStill()).isTrue();
    }

    /** Returns the two replicas that were restarted. They are a quorum of the auction but not of the ring. */
    private List<Running> resumeAuctionWithoutTheRing() {
        begin(7);
        List<Running> back = cluster.copies(LAMP).subList(0, 2);
        List.copyOf(cluster.nodes).forEach(n -> n.host.powerOff());
        cluster.run(60_000);
        back = back.stream().map(cluster::restartWithDisk).toList();
        assertThat(cluster.await("its answer", mika.client.bid(LAMP, 60_000, ""), 30_000)
                        .accepted())
                .isTrue();
        return back;
    }

    @ParameterizedTest(name = "an idle node is on as well: {0}")
    @ValueSource(booleans = {false, true})
    void shouldShowARunningAuctionWhileTheRingHasNoQuorum(boolean idleToo) {
        resumeAuctionWithoutTheRing();
        if (idleToo) {
            cluster.restartWithDisk(cluster.nodes.stream()
                    .max(Comparator.comparing(n -> n.node.self().uid()))
                    .orElseThrow());
        }
        cluster.run(12_000);

        assertThat(status().notice()).startsWith("read-only: " + (idleToo ? 3 : 2) + " of 7 members reachable");
        assertThat(lamp().status().word()).isEqualTo("running");
        assertThat(lamp().nodes().active())
                .isEqualTo(cluster.active(LAMP).node.self().uid().toString());
        assertThat(lamp().bidding().priceCents()).isEqualTo(60_000);
        assertThat(lamp().bidding().endsInMs()).isBetween(1L, 600_000L);
    }

    @Test
    void shouldReportAnUnsettledResultBeforeAndAfterARestart() {
        List<Running> back = resumeAuctionWithoutTheRing();
        cluster.run(620_000);
        AuctionInfo evening = lamp();
        back.forEach(n -> n.host.powerOff());
        cluster.run(12 * 3_600_000);
        cluster.restartWithDisk(back.get(0));

        assertThat(List.of(evening, lamp())).allSatisfy(lamp -> {
            assertThat(lamp.status().word()).isEqualTo("finished");
            assertThat(lamp.bidding().leader()).isEqualTo("mika");
            assertThat(lamp.bidding().priceCents()).isEqualTo(60_000);
        });
    }

    @Test
    void shouldReportTheResultFromAReplicaWhoseNodeLostTheRingsLog() {
        List<Running> back = resumeAuctionWithoutTheRing();
        cluster.run(620_000);
        back.forEach(n -> n.host.powerOff());
        back.get(0).host.loseLog(Links.RING_GROUP);
        cluster.restartWithDisk(back.get(0));
        clerk.client.join(LAMP, clerk.listener(LAMP));

        cluster.await(
                "its end",
                () -> clerk.events.get(LAMP).stream()
                        .anyMatch(event -> event.type().equals("closed")),
                10_000);
    }

    @Test
    void shouldAcceptABidThatWaitedForAQuorum() {
        begin(6);
        List<Running> all = List.copyOf(cluster.nodes);
        List<Running> copies = cluster.copies(LAMP);
        all.forEach(n -> n.host.powerOff());
        cluster.run(60_000);
        cluster.restartWithDisk(copies.get(0));
        cluster.run(12_000);
        CompletableFuture<BidResult> bid = mika.client.bid(LAMP, 60_000, "");
        cluster.run(30_000);
        assertThat(bid).isNotDone();
        all.stream().filter(n -> n != copies.get(0)).forEach(cluster::restartWithDisk);

        assertThat(cluster.await("its answer", bid, 60_000).accepted()).isTrue();
        assertThat(mika.events.get(LAMP)).noneMatch(event -> event.type().equals("closed"));
        cluster.await(
                "the auction is shown as resumed",
                () -> cluster.inm() != null
                        && cluster.inm().node.auctionManager().reports().newest(LAMP) != null,
                20_000);
        assertThat(lamp().status().word()).isEqualTo("running");
        assertThat(lamp().standsStill()).isFalse();
    }

    @Test
    void shouldNotCallAnAuctionPausedThatTakesBidsBeyondAPartition() {
        begin(12);
        List<Running> far = List.of(
                cluster.active(LAMP),
                cluster.copies(LAMP).get(0),
                cluster.copies(LAMP).get(1));
        cluster.net.partition(
                Stream.concat(far.stream().map(n -> n.host), Stream.of(mika.host))
                        .toList(),
                Stream.concat(
                                cluster.nodes.stream()
                                        .filter(n -> !far.contains(n))
                                        .map(n -> n.host),
                                Stream.of(clerk.host))
                        .toList());
        cluster.run(30_000);

        assertThat(cluster.bid(mika, LAMP, 60_000).accepted()).isTrue();
        assertThat(lamp().notice()).startsWith(OUT_OF_REACH + "1 of 3 replicas reachable; ");
        assertThat(lamp().mayRunElsewhere()).isTrue();
    }

    @Test
    void shouldCallAnAuctionPausedIfItsMissingReplicasHaveCrashed() {
        begin(8);
        List<Running> copies = cluster.copies(LAMP);
        copies.subList(0, 2).forEach(n -> n.host.crash());
        cluster.run(30_000);

        assertThat(lamp().notice()).startsWith("lamp-1 is paused: 1 of 3 replicas reachable; ");
        assertThat(lamp().mayRunElsewhere()).isFalse();
        assertThat(mika.notices).last().asString().startsWith("paused: lamp-1 is paused: ");
    }

    @Test
    void shouldNotCallAnAuctionPausedWhoseCrashedReplicaHasRestartedBeyondAPartition() {
        begin(8);
        List<Running> copies = cluster.copies(LAMP);
        List<SimulatedHost> near = Stream.concat(
                        cluster.nodes.stream()
                                .filter(n -> !copies.subList(0, 2).contains(n))
                                .map(n -> n.host),
                        Stream.of(clerk.host))
                .toList();
        copies.get(0).host.crash();
        copies.get(1).host.powerOff();
        cluster.run(30_000);
        cluster.net.partition(
                Stream.concat(
                                copies.subList(0, 2).stream().map(n -> cluster.restartWithDisk(n).host),
                                Stream.of(mika.host))
                        .toList(),
                near);
        cluster.run(30_000);

        assertThat(cluster.bid(mika, LAMP, 60_000).accepted()).isTrue();
        assertThat(lamp().mayRunElsewhere()).isTrue();
    }
}
