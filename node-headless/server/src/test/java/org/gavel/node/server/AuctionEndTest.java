package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.replication.SubmitResult;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Auctions come to their end, the right one, whatever happens on the way (protocol.md section 9). */
class AuctionEndTest {
    private static final String LAMP = "lamp-1";

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));
    private final Bidder mika = cluster.bidder("mika");

    /** Its active answers for 30 s more, as one who takes part has not heard the end. */
    @Test
    void shouldTellTheResultToWhoeverJoinsWhileTheActiveStillWaitsForOneWhoIsAway() {
        cluster.start(6).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 5_000);
        Bidder away = cluster.bidder("otto");
        cluster.join(away, LAMP);
        cluster.run(4_500);
        away.host.isolate(20_000);
        cluster.await("the end", () -> cluster.active(LAMP).node.auctions().byAuctionId(LAMP).machine().state().phase().isOver(), 5_000);
        Bidder late = cluster.bidder("olga");

        assertThat(cluster.await("joined", late.client.join(LAMP, late.listener(LAMP)), 5_000).over()).isTrue();
        assertThat(late.events.get(LAMP)).last().satisfies(event -> assertThat(event.type()).isEqualTo("closed"));
    }

    /** Cut off, its active had lost them all, and asked for others; these ended, and the ring knew no node of the auction that lives. */
    @Test
    void shouldNotBeCalledOffWhileThoseWhosePlacesWereGivenAwayGoOn() {
        cluster.onOneMachine();
        startLamp(13, 600_000);
        Running inm = cluster.inm();
        List<Running> sellers = cluster.alive().stream().filter(n -> cluster.group(n, LAMP) != null).toList();
        List<Running> given = cluster.idle().subList(0, 2);
        cluster.net.partition(Stream.concat(sellers.stream().map(n -> n.host), Stream.of(mika.host)).toList(),
            cluster.alive().stream().filter(n -> !sellers.contains(n)).map(n -> n.host).toList());
        inm.host.execute(() -> inm.node.ring().group().propose(new DirectoryCommand.Members(LAMP, given.stream().map(n -> n.node.self()).toList()).toBytes(), 0));
        cluster.await("their places are given away", () -> inm.node.ring().state().duties().auctionOf(sellers.get(0).uid()).isEmpty(), 1_000);
        given.forEach(n -> n.host.crash());
        cluster.run(30_000);

        assertThat(stage()).isEqualTo(AuctionStage.RUNNING);
        cluster.net.heal();
        assertThat(cluster.await("a bid", mika.client.bid(LAMP, 100_000, null), 30_000).accepted()).isTrue();
    }

    @Test
    void shouldEndOnceItsAcceptorsAreBackWhenAPauseLastedAcrossItsEnd() {
        startLamp(6, 30_000);
        cluster.run(10_000);
        Running idle = cluster.idle().get(0);
        List<Running> followers = cluster.followers(LAMP);
        List<SimulatedHost> one = List.of(cluster.inm().host, cluster.active(LAMP).host, followers.get(0).host);
        List<SimulatedHost> two = List.of(followers.get(1).host, idle.host);
        List<SimulatedHost> three = List.of(followers.get(2).host);
        cluster.net.partition(one, two);
        cluster.net.partition(one, three);
        cluster.net.partition(two, three);
        cluster.run(15_000);
        CompletableFuture<BidResult> waiting = mika.client.bid(LAMP, 50_000, "");
        cluster.run(60_000);
        assertThat(waiting).as("a pause is a notice, never an answer").isNotDone();
        assertThat(mika.notices).anyMatch(n -> n.startsWith("paused"));
        cluster.net.heal();
        double healed = cluster.net.nowMs();

        assertThat(cluster.await("the bid is answered", waiting, 40_000).accepted()).as("auction time stood still").isTrue();
        cluster.await("the end", () -> end() != null, 60_000);
        assertThat(cluster.net.nowMs() - healed).as("ms that were left of its time").isGreaterThan(5_000);
        assertThat(end().outcome().priceCents()).isEqualTo(50_000);
        cluster.await("its nodes are idle again", () -> cluster.idle().size() == 5, 60_000);
    }

    @Test
    void shouldNotSellBelowTheReserveAfterATakeOver() {
        cluster.start(8).settle();
        StartRequest withReserve = new StartRequest("lamp", 30_000, "sela", 10_000L, 90_000L, false, null);
        cluster.await("the start", cluster.bidder("sela").client.start(withReserve), 20_000);
        cluster.join(mika, LAMP);
        assertThat(cluster.bid(mika, LAMP, 20_000).accepted()).isTrue();
        cluster.active(LAMP).host.crash();
        assertThat(cluster.bid(mika, LAMP, 89_999).accepted()).as("a bid below the reserve counts").isTrue();
        cluster.await("the end", () -> end() != null, 60_000);

        assertThat(end().type()).isEqualTo("closed");
        assertThat(end().outcome().sold()).isFalse();
        cluster.await("it can be auctioned again", () -> cluster.inm() != null
            && cluster.inm().node.ring().state().items().available().stream().anyMatch(i -> i.id().equals("lamp")), 20_000);
    }

    @Test
    void shouldSellAtTheReserveAfterATakeOver() {
        cluster.start(8).settle();
        cluster.await("the start", cluster.bidder("sela").client.start(new StartRequest("lamp", 30_000, "sela", 10_000L, 90_000L, false, null)), 20_000);
        cluster.join(mika, LAMP);
        cluster.active(LAMP).host.crash();
        assertThat(cluster.bid(mika, LAMP, 90_000).accepted()).isTrue();
        cluster.await("the end", () -> end() != null, 60_000);

        assertThat(end().outcome().sold()).isTrue();
        assertThat(cluster.inm().node.ring().state().items().available()).extracting(i -> i.id()).doesNotContain("lamp");
    }

    @Test
    void shouldTakeOverAfterAQuarterOfAHeartbeatOfProbesWithoutCrashHints() {
        cluster.withoutCrashHints();
        cluster.net.faults(Faults.NONE.withCrashHints(false));
        startLamp(7, 600_000);
        cluster.run(5_000);
        cluster.active(LAMP).host.crash();
        double killed = cluster.net.nowMs();

        assertThat(cluster.bid(mika, LAMP, 50_000).accepted()).isTrue();
        assertThat(cluster.net.nowMs() - killed).as("ms of simulated time").isBetween(500.0, 1_000.0);
    }

    /** Its machine lost power five seconds before the end, and it took longer to find that out. */
    @Test
    void shouldNotEndForTimeInWhichNobodyCouldBid() {
        cluster.withoutCrashHints();
        cluster.net.faults(Faults.NONE.withCrashHints(false));
        startLamp(6, 20_000);
        Running active = cluster.active(LAMP);
        cluster.await("five seconds are left", () -> cluster.group(active, LAMP).clock().nowMs() >= 15_000, 20_000);
        active.host.crash();
        cluster.run(500);

        assertThat(cluster.bid(mika, LAMP, 50_000).accepted()).isTrue();
        cluster.await("the end", () -> end() != null, 20_000);
        assertThat(end().outcome().priceCents()).isEqualTo(50_000);
    }

    /** The switch had no power for half a minute, from five seconds before the end; the active took longer to find out that it was alone. */
    @Test
    void shouldNotEndForTimeInWhichNobodyReachedAnybody() {
        startLamp(6, 40_000);
        Running active = cluster.active(LAMP);
        cluster.await("five seconds are left", () -> cluster.group(active, LAMP).clock().nowMs() >= 35_000, 40_000);
        Stream.concat(cluster.alive().stream().map(n -> n.host), Stream.of(mika.host)).toList().forEach(h -> h.isolate(30_000));
        cluster.run(30_010);

        assertThat(cluster.bid(mika, LAMP, 50_000).accepted()).isTrue();
        cluster.await("the end", () -> end() != null, 20_000);
        assertThat(end().outcome().priceCents()).isEqualTo(50_000);
    }

    /** Its process stood still for five seconds, too short for a successor: the bid had come four seconds before the end. */
    @Test
    void shouldNotEndForTimeInWhichItsActiveStoodStill() {
        startLamp(6, 40_000);
        Running active = cluster.active(LAMP);
        cluster.await("four seconds are left", () -> cluster.group(active, LAMP).clock().nowMs() >= 36_000, 40_000);
        active.host.pause(5_000);

        assertThat(cluster.bid(mika, LAMP, 50_000).accepted()).isTrue();
        cluster.await("the end", () -> end() != null, 20_000);
        assertThat(end().outcome().priceCents()).isEqualTo(50_000);
    }

    /** It had led for a minute without a bid, was cut off, and its successor ended before it had said what time it is. */
    @Test
    void shouldNotGoBackInTimeWhereAFormerActiveLeadsAgain() {
        for (int ms = 0; ms <= 40; ms += 20) {
            SimulatedCluster five = new SimulatedCluster(1 + ms);
            five.start(5).settle();
            five.startAuction(five.bidder("sela"), "lamp", 600_000);
            five.await("three whole copies", () -> five.isWhole(LAMP), 10_000);
            five.active(LAMP).host.crash();
            five.run(60_000);
            Running former = five.active(LAMP);
            long told = five.group(former, LAMP).clock().nowMs();
            former.host.isolate(9_000);
            five.await("it follows another one", () -> five.followers(LAMP).contains(former) && five.active(LAMP) != null
                && five.active(LAMP).node.self().equals(five.group(former, LAMP).auctioneer()), 30_000);
            five.run(ms);
            five.active(LAMP).host.crash();
            five.await("it leads again", () -> five.active(LAMP) == former, 30_000);

            assertThat(five.group(former, LAMP).clock().nowMs()).as("auction time, with an end after " + ms + " ms").isGreaterThan(told - 2_000);
        }
    }

    /** Whether the machines of the others come back only a person knows; until then nobody is told that it is over. */
    @Test
    void shouldStandStillWithoutMostCopiesUntilAPersonReleasesTheItem() {
        startLamp(6, 600_000);
        assertThat(cluster.bid(mika, LAMP, 50_000).accepted()).isTrue();
        cluster.followers(LAMP).subList(0, 2).forEach(f -> f.host.execute(() -> f.node.auctions().closeAll("a test takes their copies")));
        cluster.run(60_000);
        assertThat(stage()).isEqualTo(AuctionStage.RUNNING);
        assertThat(end()).isNull();
        AuctionInfo still = cluster.await("status", mika.client.status(), 20_000).auctions().get(0);
        assertThat(still.status().word()).isEqualTo("paused");
        assertThat(still.bidding().priceCents()).as("the last committed price").isEqualTo(50_000);
        cluster.await("release", cluster.bidder("olga").client.release("lamp"), 20_000);
        cluster.await("all are idle", () -> cluster.idle().size() == 5, 60_000);

        assertThat(cluster.startAuction(cluster.bidder("tove"), "lamp", 60_000).auctionId()).isEqualTo("lamp-2");
    }

    /** Group numbers never come again: what is not dropped then is kept for ever, by all four alike. */
    @Test
    void shouldKeepNothingOfAnAuctionOnceItsNodesAreIdleAgain() {
        startLamp(6, 10_000);
        DirectoryEntry lamp = cluster.inm().node.ring().state().directory().auction(LAMP).orElseThrow();
        long group = lamp.assignment().group();
        List<Running> members = cluster.alive().stream().filter(n -> lamp.group().contains(n.node.self().uid())).toList();
        assertThat(members).hasSize(4).allMatch(n -> n.host.store().recover(group).isPresent());
        cluster.await("its nodes are idle again", () -> end() != null && cluster.idle().size() == 5, 60_000);
        cluster.run(1_000);

        assertThat(members).allMatch(n -> n.host.store().recover(group).isEmpty());
    }

    /** More than a bid with the longest note: it would stay in four logs, and be delivered to everybody, whatever it says. */
    @Test
    void shouldRefuseACommandThatNoBidderWouldSend() {
        startLamp(6, 600_000);
        Running active = cluster.active(LAMP);
        long before = active.node.auctions().byAuctionId(LAMP).group().lastIndex();
        CompletableFuture<BidResult> longest = mika.client.bid(LAMP, 50_000, "\u0001".repeat(AuctionCommand.NOTE_CHARS_MAX));
        assertThat(cluster.await("the longest note there is", longest, 20_000).accepted()).isTrue();
        assertThat(active.node.auctions().byAuctionId(LAMP).group().lastIndex()).isEqualTo(before + 1);
        Message.Submit huge = new Message.Submit(new Uid(77L << 48), 5, 1, 1, ("{\"type\":\"bid\",\"note\":\"" + "x".repeat(5_000) + "\"}").getBytes(StandardCharsets.UTF_8));
        assertThat(SubmitResult.Kind.REFUSED).isEqualTo(submit(active, huge).kind());
        assertThat(active.node.auctions().byAuctionId(LAMP).group().lastIndex()).isEqualTo(before + 1);
    }

    private SubmitResult submit(Running active, Message.Submit message) {
        SubmitResult[] result = new SubmitResult[1];
        active.host.execute(() -> result[0] = active.node.auctions().byAuctionId(LAMP).group().submit(message, 0));
        cluster.run(10);
        return result[0];
    }

    // ---------------------------------------------------------------- vocabulary

    private AuctionStage stage() {
        return cluster.inm() == null ? null : cluster.inm().node.ring().state().directory().auction(LAMP).orElseThrow().stage();
    }

    private void startLamp(int nodes, long durationMs) {
        cluster.start(nodes).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", durationMs);
        cluster.join(mika, LAMP);
        cluster.await("three whole copies", () -> cluster.isWhole(LAMP), 10_000);
    }

    private AuctionEvent end() {
        return mika.events.get(LAMP).stream().filter(e -> Set.of("closed", "cancelled").contains(e.type())).findFirst().orElse(null);
    }
}
