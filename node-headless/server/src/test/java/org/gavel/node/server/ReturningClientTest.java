package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.JoinResult;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Clients that were cut off or asleep, and come back to an auction that has gone on (protocol.md section 10). */
class ReturningClientTest {
    private static final String LAMP = "lamp-1";

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));
    private final Bidder mika = cluster.bidder("mika");

    private void begin(int nodes, long durationMs) {
        cluster.start(nodes).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", durationMs);
        cluster.join(mika, LAMP);
        cluster.await("three whole copies", () -> cluster.isWhole(LAMP), 10_000);
    }

    /** A bid that never reached it was answered by its successor, and that answer acknowledged: nobody keeps it. */
    @Test
    void shouldBidWithAnActiveThatLeadsAgainAndCouldNotBeReachedSince() {
        begin(5, 600_000);
        Running first = cluster.active(LAMP);
        cluster.net.cut(mika.host, first.host);
        CompletableFuture<BidResult> bid = mika.client.bid(LAMP, 50_000, "");
        cluster.run(100);
        first.host.pause(10_000);
        assertThat(cluster.await("the successor's answer", bid, 60_000).accepted()).isTrue();
        cluster.bid(mika, LAMP, 60_000);
        cluster.bid(mika, LAMP, 70_000);
        Running second = cluster.active(LAMP);
        cluster.run(20_000);
        assertThat(cluster.copies(LAMP)).as("it is awake, and an acceptor").contains(first);
        second.host.crash();
        cluster.await("it leads again", () -> cluster.active(LAMP) == first, 20_000);
        CompletableFuture<BidResult> next = mika.client.bid(LAMP, 80_000, "");
        cluster.run(3_000);
        cluster.net.mend(mika.host, first.host);

        assertThat(cluster.await("its answer", next, 60_000).accepted()).isTrue();
    }

    /** Whom it does not hear for five seconds the active gives up; nothing told the client so but the active's silence. */
    @Test
    void shouldHearOfThePriceAsSoonAsItIsAwake() {
        begin(6, 600_000);
        sleepWhileOthersBid();
        assertThat(last(mika).outcome().priceCents()).isLessThan(200_000);

        cluster.await("the price of now", () -> last(mika).outcome().priceCents() == 200_000, 1_500);
        assertThat(cluster.await("its answer", mika.client.bid(LAMP, 210_000, ""), 500).accepted()).isTrue();
        assertThat(mika.notices).isEmpty();
    }

    @Test
    void shouldSayThatItsClusterIsSilentForLongerThanTheAuctionCouldLastAndStillTellTheResult() {
        begin(6, 60_000);
        cluster.alive().forEach(n -> cluster.net.cut(n.host, mika.host));
        cluster.run(80_000);
        assertThat(mika.notices).as("the end is over, but not by much").noneMatch(n -> n.startsWith("silent"));
        cluster.run(20_000);
        assertThat(mika.notices).filteredOn(n -> n.startsWith("silent")).singleElement().asString().contains("longer than lamp-1 could last");
        cluster.net.heal();

        cluster.await("the end", () -> last(mika).type().equals("closed"), 5_000);
    }

    /** Its answer is lost, and nobody who could repeat it is left when it comes back. */
    @Test
    void shouldBeToldByTheResultThatItsLastBidWon() {
        begin(6, 20_000);
        CompletableFuture<BidResult> bid = bidBeforeTheEndAndMissTheRest(50_000);

        assertThat(cluster.await("its answer", bid, 30_000).accepted()).isTrue();
        assertThat(last(mika).outcome().winnerName()).isEqualTo("mika");
    }

    @Test
    void shouldBeToldByTheResultThatItsLastBidWasNotTaken() {
        begin(6, 20_000);
        cluster.bid(cluster.bidder("otto"), LAMP, 50_000);
        CompletableFuture<BidResult> bid = bidBeforeTheEndAndMissTheRest(50_000);

        assertThat(cluster.await("its answer", bid, 30_000).reason()).contains("has ended").contains("not taken");
    }

    /** Two terminals of one person bid the same: one of the two bids won. */
    @Test
    void shouldNotTakeTheWinningBidOfAnotherSessionForItsOwn() {
        begin(6, 20_000);
        cluster.bid(cluster.bidder("mika"), LAMP, 50_000);
        CompletableFuture<BidResult> bid = bidBeforeTheEndAndMissTheRest(50_000);

        assertThat(cluster.await("its answer", bid, 30_000).reason()).contains("has ended").contains("not taken");
    }

    private CompletableFuture<BidResult> bidBeforeTheEndAndMissTheRest(long cents) {
        cluster.await("nearly its end", () -> cluster.group(cluster.active(LAMP), LAMP).clock().nowMs() > 19_500, 20_000);
        cluster.alive().forEach(n -> cluster.net.cut(n.host, mika.host));
        CompletableFuture<BidResult> bid = mika.client.bid(LAMP, cents, "");
        cluster.await("its nodes are idle", () -> cluster.alive().stream().allMatch(n -> n.node.auctions().current() == null), 120_000);
        cluster.net.heal();
        return bid;
    }

    @Test
    void shouldHearOfTheEndAsSoonAsItIsAwake() {
        begin(6, 30_000);
        sleepWhileOthersBid();

        cluster.await("the end", () -> last(mika).type().equals("closed"), 1_500);
    }

    private void sleepWhileOthersBid() {
        Bidder tove = cluster.bidder("tove");
        mika.host.pause(120_000);
        for (int i = 1; i <= 20; i++) {
            cluster.bid(tove, LAMP, 10_000L * i);
            cluster.run(1_000);
        }
        cluster.await("it wakes", () -> !mika.host.isPaused(), 120_000);
    }

    private static AuctionEvent last(Bidder bidder) {
        return bidder.events.get(LAMP).get(bidder.events.get(LAMP).size() - 1);
    }

    /** As from the manager, later: the result, and no refusal. */
    @Test
    void shouldTellTheResultToWhoJoinsRightAfterTheClose() {
        begin(6, 10_000);
        cluster.await("the end", () -> last(mika).type().equals("closed"), 20_000);
        Bidder tove = cluster.bidder("tove");

        JoinResult joined = cluster.await("its answer", tove.client.join(LAMP, tove.listener(LAMP)), 5_000);
        assertThat(joined).isEqualTo(new JoinResult(LAMP, 0, true));
        assertThat(last(tove).type()).isEqualTo("closed");
    }

    /** It hears the new active's word once, or not at all; a client that comes later hears both. */
    @Test
    void shouldNotWaitWithAnActiveThatIsCutOffWhileAnotherOneSells() {
        begin(6, 600_000);
        Running first = cluster.active(LAMP);
        List<Running> others = cluster.nodes.stream().filter(n -> n != first).toList();
        others.forEach(n -> {
            cluster.net.cut(n.host, first.host);
            cluster.net.cut(first.host, n.host);
            cluster.net.cut(n.host, mika.host);
        });
        cluster.await("another active", () -> others.stream().anyMatch(n -> cluster.group(n, LAMP) != null && cluster.group(n, LAMP).isAuctioneer()), 20_000);
        cluster.run(1_000);
        others.forEach(n -> cluster.net.mend(n.host, mika.host));

        assertThat(cluster.await("its answer", mika.client.bid(LAMP, 50_000, ""), 5_000).accepted()).isTrue();
        for (int i = 1; i <= 5; i++) {
            assertThat(cluster.await("a later one's", cluster.bidder("late" + i).client.bid(LAMP, 50_000 + 10_000 * i, ""), 5_000).accepted()).isTrue();
        }
    }

    @Test
    void shouldTakePartAgainAtOnceWhenItHasLeft() {
        begin(6, 600_000);
        CompletableFuture<JoinResult> again = mika.client.leave(LAMP).thenCompose(left -> mika.client.join(LAMP, mika.listener(LAMP)));

        assertThat(cluster.await("its answer", again, 5_000).over()).isFalse();
        assertThat(cluster.bid(mika, LAMP, 50_000).accepted()).isTrue();
        assertThat(last(mika).type()).isEqualTo("bid");
    }

    /** Two calls at once, or a person who changes its mind: the second one counts. */
    @Test
    void shouldTakePartAgainWhenItJoinsBeforeItsLeaveIsAnswered() {
        begin(6, 600_000);
        mika.client.leave(LAMP);
        CompletableFuture<JoinResult> again = mika.client.join(LAMP, mika.listener(LAMP));

        assertThat(cluster.await("its answer", again, 5_000).over()).isFalse();
        cluster.bid(cluster.bidder("otto"), LAMP, 50_000);
        cluster.run(1_000);
        assertThat(last(mika).type()).as("it hears what follows").isEqualTo("bid");
    }

    @Test
    void shouldWatchOnWhenItAsksForThatBeforeItsLeaveIsAnswered() {
        begin(6, 600_000);
        mika.client.leave(LAMP);
        mika.client.watch(LAMP, mika.listener("behind it"));
        cluster.run(1_000);
        cluster.bid(cluster.bidder("otto"), LAMP, 50_000);
        cluster.run(1_000);

        assertThat(mika.events.get("behind it")).extracting(AuctionEvent::type).containsExactly("left", "joined", "bid");
    }

    /** Its own bid does not get through, and another program of the same person leaves. */
    @Test
    void shouldNotSayThatAnAuctionIsOverWhichAnotherProgramHasLeft() {
        begin(6, 600_000);
        cluster.net.cut(mika.host, cluster.active(LAMP).host);
        CompletableFuture<BidResult> bid = mika.client.bid(LAMP, 50_000, "");
        cluster.await("its leave", cluster.bidder("mika").client.leave(LAMP), 5_000);
        cluster.await("that is heard", () -> last(mika).type().equals("left"), 1_000);
        CompletableFuture<JoinResult> again = mika.client.join(LAMP, mika.listener(LAMP));
        cluster.net.heal();

        assertThat(cluster.await("its answer", again, 20_000).over()).isFalse();
        assertThat(cluster.await("the bid's", bid, 20_000).accepted()).isTrue();
    }
}
