package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a sale of many lots on nodes that crash, from the point of view of its clerk and its bidders. */
@Tag("ci")
class SaleOfManyLotsTest {
    private static final String EVENING = "evening-1";

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1)).lasting();
    private final Bidder clara = cluster.bidder("clara");
    private final Bidder mika = cluster.bidder("mika");
    private final List<SaleInfo> seen = new ArrayList<>();

    private void begin(SaleWay way, int lots) {
        cluster.start(7).settle();
        await(clara.client.startSale(
                SaleRequest.of("evening", "An evening", new SaleTerms(way, 60_000, 1_000, 5_000, 0, "", Steps.USUAL))));
        mika.client.join(EVENING, new AuctionListener() {
            @Override
            public void onEvent(AuctionEvent event) {}

            @Override
            public void onSale(SaleInfo sale) {
                seen.add(sale);
            }
        });
        send(
                clara,
                SaleWord.lots(IntStream.rangeClosed(1, lots)
                        .mapToObj(i -> aLot(Integer.toString(i), "Lot " + i)
                                .start(1_00)
                                .build())
                        .toList()));
        send(clara, SaleWord.begin());
    }

    private BidResult send(Bidder who, SaleWord command) {
        return await(who.client.say(EVENING, command));
    }

    private <T> T await(CompletableFuture<T> answer) {
        cluster.await("an answer", answer::isDone, 30_000);
        return answer.join();
    }

    private SaleInfo last() {
        return seen.get(seen.size() - 1);
    }

    /** Uses the longest list that fits, which is half of the maximum message size. */
    @Test
    void shouldDeliverALongListToEveryone() {
        begin(SaleWay.LIVE, 1);
        String words = "A description of some length, as the people of a club write it. ".repeat(17);
        BidResult listed = send(
                clara,
                SaleWord.lots(IntStream.rangeClosed(1, 999)
                        .mapToObj(i -> aLot(Integer.toString(i), "Lot " + i)
                                .description(words)
                                .start(1_00)
                                .build())
                        .toList()));
        assertThat(listed.accepted()).as(listed.reason()).isTrue();
        cluster.await("all bidders have it", () -> last().lots().size() == 999, 1_000);
        cluster.active(EVENING).host.crash();
        assertThat(send(mika, SaleWord.bid("1", 5_00, 0)).accepted()).isTrue();
        cluster.await("a third follower has the whole state", () -> cluster.isWhole(EVENING), 30_000);
        assertThat(await(cluster.bidder("late").client.sale(EVENING)).lots()).hasSize(999);
    }

    @Test
    void shouldOpenTheNextLotAfterAFailover() {
        begin(SaleWay.LIVE, 3);
        assertThat(send(mika, SaleWord.bid("1", 5_00, 0).withNote("for \"Ana\""))
                        .accepted())
                .isTrue();
        cluster.active(EVENING).host.crash();
        assertThat(send(clara, SaleWord.sold("")).accepted()).isTrue();
        assertThat(send(clara, SaleWord.next("")).outcome().lot()).isEqualTo("2");
        cluster.run(1_000);
        assertThat(last().lot("1").highBidder().name()).isEqualTo("mika");
        assertThat(last().inFront().lot()).isEqualTo("2");
        assertThat(last())
                .usingRecursiveComparison()
                .ignoringFields("position.timeMs", "you", "secrets.listed", "secrets.closingTerms")
                .isEqualTo(await(clara.client.sale(EVENING)));
    }

    /** Each reading of the ledger asks for the running sales, so building their lots again would slow the checkout. */
    @Test
    void shouldReuseTheLotsWhileOnlyTheClockMoves() {
        begin(SaleWay.LIVE, 3);
        for (SaleWord command : List.of(SaleWord.bid("1", 5_00, 7), SaleWord.pause(), SaleWord.resume())) {
            assertThat(send(clara, command).accepted()).isTrue();
            SaleInfo before = await(clara.client.sale(EVENING));
            cluster.run(2_000);
            SaleInfo after = await(clara.client.sale(EVENING));

            assertThat(after.lots()).isSameAs(before.lots());
            assertThat(after.bidders()).isSameAs(before.bidders());
            assertThat(after.position().timeMs() - before.position().timeMs())
                    .isCloseTo(after.phase() == SalePhase.PAUSED ? 0 : 2_000, within(100L));
            assertThat(after)
                    .usingRecursiveComparison()
                    .ignoringFields("position.timeMs", "you", "secrets.listed", "secrets.closingTerms")
                    .isEqualTo(await(cluster.bidder("late" + after.position().seq())
                            .client
                            .sale(EVENING)));
        }
    }

    /** The bid arrives but the auctioneer's reply is lost, so another node reports the sale's result. */
    @Test
    void shouldAnswerFromTheResultWhenAReplyIsLost() {
        begin(SaleWay.LIVE, 1);
        cluster.net.cut(cluster.active(EVENING).host, mika.host);
        CompletableFuture<BidResult> bid = mika.client.say(EVENING, SaleWord.bid("1", 5_00, 0));
        cluster.run(1_000);
        assertThat(send(clara, SaleWord.sold("")).accepted()).isTrue();
        send(clara, SaleWord.end());
        cluster.run(60_000);
        cluster.net.heal();
        assertThat(await(bid).accepted()).isTrue();
    }

    /**
     * The lot's end passes while a change of acceptors waits for a quorum that is already lost. A close that waited
     * behind that change would enter the log ahead of the extension.
     */
    @Test
    void shouldExtendALotThatRanOutDuringAChangeOfAcceptors() {
        begin(SaleWay.SILENT, 1);
        Running auctioneer = cluster.active(EVENING);
        AuctionGroup group = cluster.group(auctioneer, EVENING);
        List<Running> followers = cluster.followers(EVENING);
        cluster.run(group.machine().state().dueAtMs() - group.clock().nowMs() - 400);
        followers.get(0).host.crash();
        mika.client.say(EVENING, SaleWord.bid("1", 1, 0)); // The bid is too low, but sending it reveals the crash.
        cluster.await(
                "a change of acceptors is in the log",
                () -> group.group().latestConfiguration().index()
                        > group.group().committedConfiguration().index(),
                350);
        cluster.losePower(followers.subList(1, 2), 15_000);

        cluster.run(20_000);

        assertThat(cluster.active(EVENING)).isSameAs(auctioneer);
        assertThat(send(mika, SaleWord.bid("1", 5_00, 0)).accepted()).isTrue();
    }

    @Test
    void shouldCloseEachLotOnTimeAndKeepTheResultAfterAPowerCut() {
        begin(SaleWay.SILENT, 50);
        for (int i = 1; i <= 50; i += 7) {
            assertThat(send(mika, SaleWord.bid(Integer.toString(i), 5_00, 0)).accepted())
                    .isTrue();
        }
        cluster.losePower(cluster.nodes, 3_600_000);
        cluster.await("the auction resumes by itself", () -> cluster.active(EVENING) != null, 30_000);
        cluster.run(10_000);
        assertThat(last().lots()).as("no lot closed during the power cut").allMatch(lot -> lot.isOpen());
        cluster.await("the sale is over", () -> last().phase().word().equals("finished"), 200_000);
        assertThat(last().lots().stream().filter(lot -> lot.isSold())).hasSize(8);
        cluster.run(60_000);
        SaleInfo later = await(cluster.bidder("late").client.sale(EVENING));
        assertThat(later.lots())
                .as("the ring reports a finished sale")
                .extracting(lot -> lot.lot()
                        + lot.phase().word()
                        + lot.highBidder().name()
                        + lot.highBidder().paddle()
                        + lot.priceCents())
                .isEqualTo(last().lots().stream()
                        .map(lot -> lot.lot()
                                + lot.phase().word()
                                + lot.highBidder().name()
                                + lot.highBidder().paddle()
                                + lot.priceCents())
                        .toList());
    }

    @Test
    void shouldReportTheResultFromOneMachineWhenTheRingHadNoQuorum() {
        begin(SaleWay.SILENT, 3);
        assertThat(send(mika, SaleWord.bid("2", 5_00, 0)).accepted()).isTrue();
        List<SimulatedCluster.Running> two = cluster.copies(EVENING).subList(0, 2);
        cluster.nodes.stream().filter(n -> !two.contains(n)).forEach(n -> n.host.powerOff());
        cluster.await("the sale is over", () -> last().phase().word().equals("finished"), 200_000);
        cluster.run(1_000);
        two.get(1).host.powerOff();
        cluster.losePower(two.subList(0, 1), 3_600_000);

        Bidder late = cluster.bidder("late");
        assertThat(await(late.client.status()).auctions().get(0).status().word())
                .isEqualTo("finished");
        assertThat(await(late.client.sale(EVENING)).lot("2").highBidder().name())
                .isEqualTo("mika");
    }

    /**
     * A list fills hundreds of datagrams. A firewall that drops some of them may answer each with a port-unreachable
     * error.
     */
    @Test
    void shouldDeliverALongListDespiteFalsePortUnreachableErrors() {
        begin(SaleWay.LIVE, 1);
        cluster.net.faults(Faults.NONE.withFalseHints(10));
        List<SaleLot> list = IntStream.rangeClosed(1, 200)
                .mapToObj(i -> aLot(Integer.toString(i), "Lot " + i)
                        .description("words ".repeat(300))
                        .start(1_00)
                        .build())
                .toList();
        assertThat(send(clara, SaleWord.lots(list)).accepted()).isTrue();
    }
}
