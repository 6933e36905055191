package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Gap;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the event's ledger and paddles on nodes that crash, from the point of view of clerks and bidders. */
class LedgerInClusterTest {
    private static final String EVENING = "evening-1";

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1)).lasting();
    private final Bidder clara = cluster.bidder("clara");
    private final Bidder dora = cluster.bidder("dora");

    private <T> T await(CompletableFuture<T> answer) {
        cluster.await("an answer", answer::isDone, 30_000);
        return answer.join();
    }

    private void say(Bidder who, String sale, SaleWord command) {
        BidResult result = await(who.client.say(sale, command));
        assertThat(result.accepted()).as(result.reason()).isTrue();
    }

    private String beginSale(String name) {
        SaleTerms terms = new SaleTerms(SaleWay.LIVE, 60_000, 1_000, 5_000, 100, "€", Steps.USUAL);
        String sale =
                await(clara.client.startSale(SaleRequest.of(name, name, terms))).auctionId();
        List<SaleLot> lots = IntStream.rangeClosed(1, 2)
                .mapToObj(i -> aLot(Integer.toString(i), "Lot " + i).start(1_00).build())
                .toList();
        say(clara, sale, SaleWord.lots(lots));
        say(clara, sale, SaleWord.begin());
        return sale;
    }

    /** Sells lot 1 to paddle 13 for 50.00, which makes 55.00 with the premium. */
    private void sellOneLot() {
        cluster.start(7).settle();
        beginSale("evening");
        say(clara, EVENING, SaleWord.bid("1", 50_00, 13));
        say(clara, EVENING, SaleWord.sold(""));
    }

    private Ledger read(Bidder who) {
        return await(who.client.ledger());
    }

    private static CompletableFuture<Ledger> pay(Bidder desk, Ledger seen) {
        return desk.client.record(seen.changes().pay(seen.guest("13"), PaymentMethod.CASH), "");
    }

    private static CompletableFuture<Ledger> setTitle(Bidder who) {
        return who.client.record(new Change.Title("Spring fair"), null);
    }

    @Test
    void shouldBillARunningSaleAndKeepACorrectionAfterItsEnd() {
        sellOneLot();
        assertThat(read(dora).bills()).extracting(Bill::totalCents).containsExactly(55_00L);
        Ledger corrected =
                await(dora.client.record(read(dora).changes().correct(EVENING, "1", 31, null, 40_00L), "misheard"));
        assertThat(corrected.entries()).singleElement().satisfies(entry -> {
            assertThat(entry.byName()).isEqualTo("dora");
            assertThat(entry.reason()).isEqualTo("misheard");
        });
        assertThat(read(dora)).as("nothing has changed").isSameAs(corrected);

        say(clara, EVENING, SaleWord.end());
        cluster.run(60_000);
        for (Bidder reader : List.of(dora, cluster.bidder("late"))) {
            Ledger ledger = read(reader);
            assertThat(ledger.bills(ledger.guest("31")))
                    .extracting(Bill::totalCents)
                    .containsExactly(44_00L);
            assertThat(ledger.bills()).hasSize(1);
            assertThat(ledger.warnings()).isEmpty();
        }
    }

    @Test
    void shouldReadTheLatestTitleWithoutWaitingForASale() {
        sellOneLot();
        assertThat(await(dora.client.title())).isEmpty();
        await(setTitle(clara));
        assertThat(await(dora.client.title())).isEqualTo("Spring fair");
        await(clara.client.record(new Change.Title("Summer fair"), null));
        cluster.active(EVENING).host.pause(10_000);

        assertThat(cluster.await("the title", cluster.bidder("late").client.title(), 100))
                .isEqualTo("Summer fair");
        assertThat(await(dora.client.title())).isEqualTo("Summer fair");
    }

    @Test
    void shouldBillASingleAuction() {
        Bidder mika = cluster.bidder("mika");
        cluster.sellLamp(6, 10_000, mika);
        assertThat(cluster.bid(mika, "lamp-1", 900_00).accepted()).isTrue();
        cluster.run(60_000);
        Ledger ledger = read(dora);
        assertThat(ledger.bills(ledger.guest("mika")))
                .extracting(Bill::totalCents)
                .containsExactly(900_00L);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 4})
    void shouldRecordOnceWhenTheManagerCrashesDuringTheRequest(int afterMs) {
        cluster.start(5).settle();
        read(dora);
        Running manager = cluster.inm();
        CompletableFuture<Ledger> recorded = setTitle(dora);
        cluster.run(afterMs);
        manager.host.crash();
        assertThat(await(recorded).entries()).hasSize(1);
        cluster.run(5_000);
        assertThat(read(clara).entries()).hasSize(1);
    }

    @Test
    void shouldAnswerARepeatedPaymentFromTheLogOfTheNextManager() {
        sellOneLot();
        Running manager = cluster.inm();
        CompletableFuture<Ledger> paid = pay(dora, read(dora));
        cluster.await(
                "the manager has the entry",
                () -> cluster.state().event().ledger().size() == 1,
                1_000);
        manager.host.crash();
        assertThat(paid).isNotDone();
        assertThat(await(paid).bills()).extracting(Bill::paidCents).containsExactly(55_00L);
    }

    @Test
    void shouldTakeOnePaymentWhenTwoDesksMarkABillPaidAtOnce() {
        sellOneLot();
        Ledger seen = read(dora);
        List<CompletableFuture<Ledger>> both = List.of(pay(dora, seen), pay(clara, seen));
        cluster.await("both answers", () -> both.stream().allMatch(CompletableFuture::isDone), 5_000);
        assertThat(both)
                .filteredOn(CompletableFuture::isCompletedExceptionally)
                .singleElement()
                .satisfies(late -> assertThat(cluster.refusal(late)).contains("another desk"));
        assertThat(read(dora).bills()).extracting(Bill::paidCents).containsExactly(55_00L);
    }

    @Test
    void shouldReadTheLedgerFromOneNodeAfterAPowerCut() {
        sellOneLot();
        say(clara, EVENING, SaleWord.end());
        cluster.run(60_000);
        Ledger paid = await(pay(dora, read(dora)));
        cluster.losePower(cluster.nodes, 60_000);
        cluster.settle();
        assertThat(read(cluster.bidder("after"))).isEqualTo(paid);

        List<Running> nodes = cluster.alive();
        nodes.forEach(node -> node.host.powerOff());
        cluster.restartWithDisk(nodes.get(0));
        cluster.run(20_000);
        Ledger warned = paid.withGaps(List.of(Gap.ofAll(
                "The cluster is read-only, with 1 of 7 nodes responding, so what was entered last may be missing.")));
        assertThat(read(cluster.bidder("alone"))).isEqualTo(warned);
        assertThat(read(dora)).isEqualTo(warned);
    }

    @Test
    void shouldWarnWhileASaleCannotBeReached() {
        sellOneLot();
        read(dora);
        cluster.await("three complete replicas", () -> cluster.isWhole(EVENING), 10_000);
        cluster.run(100); // The followers learn what is committed.
        List<Running> lost = List.of(
                cluster.active(EVENING),
                cluster.followers(EVENING).get(0),
                cluster.followers(EVENING).get(1));
        lost.forEach(node -> node.host.powerOff());
        cluster.run(20_000);
        assertThat(read(dora).bills()).hasSize(1);
        assertThat(read(dora).warnings()).singleElement().asString().contains("latest purchases may be missing");
        assertThat(read(cluster.bidder("late"))).as("one replica is left").isEqualTo(read(dora));

        Running last = cluster.followers(EVENING).get(0);
        last.host.pause(40_000);
        cluster.run(20_000);
        assertThat(read(cluster.bidder("later")).warnings())
                .singleElement()
                .asString()
                .contains("are missing");

        lost.forEach(cluster::restartWithDisk);
        cluster.run(30_000);
        assertThat(read(dora).warnings()).isEmpty();
    }

    @Test
    void shouldTreatASaleAsPausedIfItLosesItsQuorumBeforeItsFirstElection() {
        cluster.start(9).settle();
        SaleTerms terms = new SaleTerms(SaleWay.LIVE, 60_000, 1_000, 5_000, 100, "€", Steps.USUAL);
        clara.client.startSale(SaleRequest.of("evening", "evening", terms));
        cluster.await(
                "the assignment",
                () -> cluster.state().directory().auction(EVENING).isPresent(),
                5_000);
        List<Running> group = cluster.nodes.stream()
                .filter(node -> cluster.auction(EVENING).group().contains(node.uid()))
                .toList();
        group.forEach(one ->
                group.stream().filter(other -> other != one).forEach(other -> cluster.net.cut(one.host, other.host)));
        cluster.await("leave to elect", () -> cluster.auction(EVENING).stage() == AuctionStage.ELECTING, 5_000);
        group.stream().skip(1).forEach(node -> node.host.powerOff());
        cluster.run(30_000);

        assertThat(await(dora.client.status()).auctions()).singleElement().satisfies(sale -> assertThat(sale.notice())
                .startsWith("evening-1 is out of reach and may be taking bids: "));
        CompletableFuture<Ledger> read = dora.client.ledger();
        cluster.await("the ledger, without the timeout for a sale", read::isDone, 1_000);
        assertThat(read.join().gaps()).singleElement().asString().startsWith("'evening' cannot be reached");

        await(clara.client.recover(await(clara.client.survivingReplicas()).get(0)));
        say(clara, EVENING, SaleWord.lots(List.of(aLot("1", "Lamp").start(1_00).build())));
        assertThat(read(dora).gaps()).isEmpty();
    }

    @Test
    void shouldStopWarningAboutACancelledSaleOnceItIsLeftOut() {
        sellOneLot();
        cluster.await("three complete replicas", () -> cluster.isWhole(EVENING), 10_000);
        List.copyOf(cluster.copies(EVENING)).forEach(node -> node.host.powerOff());
        cluster.run(30_000);
        await(clara.client.release("evening"));
        cluster.run(10_000);
        Ledger warned = read(dora);
        assertThat(warned.gaps()).singleElement().asString().contains("was cancelled");

        Ledger after = await(dora.client.record(warned.changes().exclude(EVENING, true), ""));

        assertThat(after.warnings()).isEmpty();
    }

    @Test
    void shouldReadALongLedgerInPages() {
        cluster.start(3).settle();
        List<Changes.Listed> guests = IntStream.rangeClosed(1, 2_000)
                .mapToObj(paddle -> new Changes.Listed(paddle, "Guest with a long name " + paddle))
                .toList();
        Ledger written = await(dora.client.recordAll(Ledger.EMPTY.changes().guestList(guests), ""));
        assertThat(cluster.state().event().ledger().page(0))
                .hasSizeLessThan(written.entries().size());
        assertThat(read(clara).guests()).hasSize(2_000);
    }

    @Test
    void shouldRefuseAnInvalidEntry() {
        cluster.start(3).settle();
        assertThat(cluster.refusal(dora.client.record(new Change.Reversal(7), "")))
                .contains("no entry 7");
        assertThat(cluster.refusal(dora.client.record(new Change.Title("Fair"), "x".repeat(201))))
                .contains("at most 200");
        assertThat(read(dora).entries()).isEmpty();
    }

    @Test
    void shouldCloseTheCheckoutTogetherWithTheDeskOfTheSale() {
        sellOneLot();
        say(clara, EVENING, SaleWord.closeDesk());
        assertThat(cluster.refusal(setTitle(dora))).contains("the desk is closed");
        await(setTitle(clara));

        cluster.join(dora, EVENING);
        SaleWord admitDora = SaleWord.admit(dora.client.settings().bidder().toString());
        say(clara, EVENING, admitDora);
        await(setTitle(dora));

        say(clara, EVENING, SaleWord.end());
        cluster.run(60_000);
        assertThat(cluster.refusal(dora.client.say(EVENING, SaleWord.openDesk())))
                .contains("only the organiser");
        say(clara, EVENING, SaleWord.closeDesk());
        assertThat(cluster.refusal(setTitle(dora))).contains("the desk is closed");
        assertThat(cluster.refusal(dora.client.say(EVENING, admitDora))).contains("the desk is closed");
        say(clara, EVENING, SaleWord.openDesk());
        assertThat(await(setTitle(dora)).entries()).hasSize(3);
    }

    private int paddle(Bidder who, String sale) {
        return await(who.client.sale(sale)).bidders().stream()
                .filter(one -> one.uid().equals(who.client.settings().bidder().toString()))
                .findFirst()
                .orElseThrow()
                .paddle();
    }

    @Test
    void shouldGiveABidderOnePaddleForAllSales() {
        cluster.start(9).settle();
        String live = beginSale("live");
        String silent = beginSale("silent");
        Bidder mika = cluster.bidder("mika");
        cluster.join(mika, live);
        say(dora, silent, SaleWord.bid("1", 5_00, 0));
        cluster.inm().host.crash();
        cluster.run(10_000);
        cluster.join(mika, silent);
        cluster.join(dora, live);
        assertThat(List.of(paddle(mika, live), paddle(mika, silent), paddle(dora, live), paddle(dora, silent)))
                .containsExactly(501, 501, 502, 502);
    }

    @Test
    void shouldAdmitABidderWhileTheRingHasNoManager() {
        cluster.start(9).settle();
        beginSale("evening");
        cluster.await("three complete replicas", () -> cluster.isWhole(EVENING), 10_000);
        List<Running> others = cluster.alive().stream()
                .filter(node -> !cluster.copies(EVENING).contains(node))
                .toList();
        others.forEach(node -> node.host.powerOff());
        cluster.run(20_000);
        say(dora, EVENING, SaleWord.bid("1", 5_00, 0));
        assertThat(paddle(dora, EVENING)).isEqualTo(9_001);
    }
}
