package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.host.SetAsideLog;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an event survives on the disks that are left, whatever the machines without data do. */
class LostDisksTest {
    private static final String SALE = "evening-1";

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1)).lasting();
    private final Bidder clara = cluster.bidder("clara");

    private <T> T await(CompletableFuture<T> answer) {
        return cluster.await("an answer", answer, 30_000);
    }

    private void say(SaleWord command) {
        assertThat(await(clara.client.say(SALE, command)).accepted()).isTrue();
    }

    /** Sells lot 1 to paddle 13 for 50.00, and leaves lot 2 open with a bid of 7.00. */
    private void beginSale(int nodes) {
        cluster.start(nodes).settle();
        SaleTerms terms = new SaleTerms(SaleWay.LIVE, 60_000, 1_000, 5_000, 0, "", Steps.USUAL);
        await(clara.client.startSale(SaleRequest.of("evening", "Evening", terms)));
        say(SaleWord.lots(Stream.of("1", "2", "3")
                .map(lot -> aLot(lot, "Lot " + lot).start(1_00).build())
                .toList()));
        say(SaleWord.begin());
        say(SaleWord.bid("1", 50_00, 13));
        say(SaleWord.sold(""));
        say(SaleWord.next(""));
        say(SaleWord.bid("2", 7_00, 14));
        cluster.run(1_000);
    }

    private Ledger finishSaleAndPay() {
        say(SaleWord.sold(""));
        say(SaleWord.end());
        cluster.run(60_000);
        Ledger ledger = await(clara.client.ledger());
        Ledger paid = await(clara.client.record(ledger.changes().pay(ledger.guest("13"), PaymentMethod.CASH), ""));
        cluster.run(1_000);
        return paid;
    }

    /** Switches everything off, and starts two new nodes in place of the first two, before the others. */
    private void wipeTwoAndStartThemFirst(long startLagMs) {
        List<Running> all = List.copyOf(cluster.nodes);
        all.forEach(node -> node.host.powerOff());
        cluster.startOnThePortOf(all.get(0), 0xAAAAL << 48);
        cluster.startOnThePortOf(all.get(1), 0xBBBBL << 48);
        cluster.run(5_000);
        assertThat(cluster.isSettled()).as("the new nodes have a ring").isTrue();
        cluster.startLagMs(startLagMs);
        all.subList(2, all.size()).forEach(cluster::restartWithDisk);
    }

    private Ledger readAsNewClient() {
        return await(cluster.bidder("reader " + cluster.net.steps()).client.ledger());
    }

    private void evict(Running node) {
        node.host.execute(() -> node.node.membership().reset("the ring has evicted this node"));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2_500})
    void shouldKeepTheEventWhenAWipedMachineStartsFirst(long startLagMs) {
        beginSale(6);
        Ledger paid = finishSaleAndPay();

        wipeTwoAndStartThemFirst(startLagMs);
        cluster.run(5_000);
        cluster.settle();

        assertThat(readAsNewClient()).isEqualTo(paid);
    }

    @Test
    void shouldResumeItsReplicaAlthoughTheManagerIsHeardBeforeTheDiskIsRead() {
        cluster.start(3).settle();
        Running node = cluster.idle().get(0);
        long logId = node.node.ring().logId();

        cluster.inm().host.pause(1_900); // Its next announcement comes before it can evict the node.
        node.host.powerOff();
        Running restarted = cluster.startLagMs(2_500).restartWithDisk(node);
        cluster.run(2_501);

        assertThat(restarted.node.ring().logId()).isEqualTo(logId);
    }

    @Test
    void shouldDissolveAnEmptyRingForOneThatHasDataButNoQuorum() {
        beginSale(4);
        Ledger paid = finishSaleAndPay();

        wipeTwoAndStartThemFirst(0);
        cluster.run(30_000);

        assertThat(cluster.nodes.subList(0, 2))
                .noneMatch(Running::isMember)
                .allSatisfy(node -> assertThat(node.node.summary().notice()).contains("holds an earlier event"));
        String notice = cluster.nodes.get(0).node.summary().notice();
        assertThat(cluster.net.runUntil(
                        () -> !cluster.nodes.get(0).node.summary().notice().equals(notice), 10_000))
                .as("the notice changes")
                .isFalse();
        Ledger readOnly = readAsNewClient();
        assertThat(readOnly.bills()).isEqualTo(paid.bills());
        assertThat(readOnly.gaps()).singleElement().asString().contains("2 of 4");

        await(clara.client.forget("amber"));
        cluster.settle();
        assertThat(readAsNewClient()).isEqualTo(paid);
    }

    @Test
    void shouldWarnWhoeverReadsTheLedgerOfARingThatIsStillForming() {
        cluster.start(2).settle();

        assertThat(readAsNewClient().gaps()).singleElement().asString().contains("This cluster is new");
    }

    @Test
    void shouldKeepTheLogOfAnEvictedNodeWhoseRingIsWiped() {
        beginSale(6);
        Ledger paid = finishSaleAndPay();
        Running last = cluster.idle().get(0);
        List<Running> others =
                cluster.nodes.stream().filter(node -> node != last).toList();

        others.forEach(node -> node.host.powerOff());
        evict(last);
        others.forEach(cluster::restart);
        cluster.run(30_000);

        assertThat(cluster.nodes).noneMatch(Running::isMember);
        assertThat(last.node.summary().notice()).contains("restart this node");
        last.host.powerOff();
        cluster.restartWithDisk(last);
        cluster.run(20_000);
        assertThat(readAsNewClient().bills()).isEqualTo(paid.bills());
    }

    @Test
    void shouldStayApartAndSaySoIfBothRingsHaveData() {
        beginSale(4);
        finishSaleAndPay();
        Running old = cluster.nodes.get(0);
        long instanceId = old.node.ring().foundation();
        cluster.nodes.forEach(node -> node.host.powerOff());
        List.copyOf(cluster.nodes.subList(1, 4)).forEach(cluster::restart);
        cluster.settle();
        cluster.run(1_000);
        Bidder olga = cluster.bidder("olga");
        await(olga.client.record(new Change.Title("Another fair"), ""));

        Running back = cluster.restartWithDisk(old);
        cluster.run(30_000);

        assertThat(back.node.ring().foundation()).isEqualTo(instanceId);
        assertThat(back.node.ring().state().event().ledger().size()).isEqualTo(1);
        assertThat(await(olga.client.status()).warning()).contains("amber", "holds an event of its own");
        assertThat(cluster.inm().node.summary().notice()).contains("amber", "holds an event of its own");
    }

    @Test
    void shouldReadFromTheMachineThatWasSwitchedOffLast() {
        beginSale(6);
        say(SaleWord.sold(""));
        say(SaleWord.end());
        cluster.run(60_000);
        List<Running> all = List.copyOf(cluster.nodes);
        all.subList(4, 6).forEach(node -> node.host.powerOff());
        cluster.run(20_000);
        Ledger ledger = await(clara.client.ledger());
        Ledger paid = await(clara.client.record(ledger.changes().pay(ledger.guest("13"), PaymentMethod.CASH), ""));
        cluster.run(1_000);

        wipeTwoAndStartThemFirst(0);
        cluster.run(30_000);

        for (int reader = 0; reader < 10; reader++) {
            assertThat(readAsNewClient().bills()).isEqualTo(paid.bills());
        }
    }

    @Test
    void shouldAnswerIfTheNodeWithTheHighestIdHasMissedTheLastView() {
        beginSale(5);
        Ledger paid = finishSaleAndPay();
        Running ahead = cluster.nodes.get(0);
        Running behind = cluster.nodes.get(3);
        behind.host.powerOff();
        cluster.startNode(0x0500L << 48);
        cluster.await("a later view", () -> ahead.node.ring().view().size() == 6, 1_000);
        cluster.run(50);
        assertThat(ahead.node.ring().view().contains(behind.uid())).isTrue();

        cluster.alive().forEach(node -> node.host.powerOff());
        cluster.restartWithDisk(ahead);
        cluster.restartWithDisk(behind);
        cluster.run(20_000);

        assertThat(readAsNewClient().bills()).isEqualTo(paid.bills());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldShowWhatOneMachineHasOfARunningSale(boolean hasAuctioneer) {
        beginSale(6);
        Running holder =
                hasAuctioneer ? cluster.active(SALE) : cluster.followers(SALE).get(0);
        List<Running> left = List.of(holder, cluster.inm());

        cluster.nodes.stream().filter(node -> !left.contains(node)).forEach(node -> node.host.powerOff());
        cluster.run(20_000);
        assertPartialResults();

        cluster.losePower(left, 1_000);
        cluster.run(20_000);
        assertPartialResults();
    }

    private void assertPartialResults() {
        Ledger ledger = readAsNewClient();
        assertThat(ledger.bills()).extracting(Bill::totalCents).containsExactly(50_00L);
        ResultRow open = ledger.rows().get(1);
        assertThat(open.runnerUp().paddles()).containsExactly(14);
        assertThat(open.runnerUpCents()).isEqualTo(7_00);
        assertThat(ledger.gaps()).anySatisfy(gap -> assertThat(gap).contains("'Evening'", "may be missing"));
    }

    @Test
    void shouldSetAReplacedLogAsideUntilNamesAreErased() {
        beginSale(6);
        finishSaleAndPay();
        Running node = cluster.idle().get(0);

        for (int round = 0; round < 3; round++) {
            evict(node);
            cluster.run(5_000);
            cluster.settle();
        }
        assertThat(node.host.setAsideLogs())
                .as("the newest contains the others")
                .hasSize(1);

        await(clara.client.eraseNames());
        assertThat(node.host.setAsideLogs()).isEmpty();

        evict(node);
        cluster.run(10_000);
        assertThat(node.host.setAsideLogs()).as("an erasure happens once").hasSize(1);
    }

    @Test
    void shouldSetTheLogOfAReleasedSaleAside() {
        beginSale(7);
        Running survivor = cluster.followers(SALE).get(0);
        long group = cluster.group(survivor, SALE).number();
        cluster.alive().stream()
                .filter(node -> node != survivor && cluster.group(node, SALE) != null)
                .forEach(node -> node.host.powerOff());
        cluster.run(30_000);

        await(clara.client.release("evening"));
        cluster.run(10_000);

        assertThat(survivor.host.storedGroups()).doesNotContain(group);
        assertThat(survivor.host.setAsideLogs().keySet())
                .extracting(SetAsideLog::group)
                .containsExactly(group);
    }
}
