package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.server.state.directory.ResultLimits;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the bills of single auctions keep their amounts and their currencies. */
class SingleAuctionBillsTest {
    private static final long BOUND_MS = 40_000;

    private final SimulatedCluster cluster = new SimulatedCluster(1);
    private final Bidder desk = cluster.bidder("desk");

    @BeforeEach
    void startNodes() {
        cluster.start(5).settle();
    }

    private <T> T await(CompletableFuture<T> answer) {
        return cluster.await("an answer", answer, BOUND_MS);
    }

    private void awaitEnd() {
        cluster.await(
                "idle nodes",
                () -> cluster.state().directory().auctions().stream().allMatch(DirectoryEntry::freed),
                BOUND_MS);
        cluster.await("released replicas", () -> cluster.idle().size() == 4, BOUND_MS);
    }

    private void sell(String itemId, String buyer, long cents) {
        String auctionId = cluster.startAuction(desk, itemId, 2_000).auctionId();
        assertThat(cluster.bid(cluster.bidder(buyer), auctionId, cents).accepted())
                .isTrue();
        awaitEnd();
    }

    private Bill billOf(String guest) {
        Ledger ledger = await(cluster.bidder("reader of " + guest).client.ledger());
        assertThat(ledger.warnings()).isEmpty();
        assertThat(ledger.bills(ledger.guest(guest))).hasSize(1);
        return ledger.bills(ledger.guest(guest)).get(0);
    }

    private void setCurrency(String currency) {
        await(desk.client.web().changeEvent(new EventChange.SetField(EventField.CURRENCY, currency)));
    }

    @Test
    @Tag("release")
    void shouldKeepBillsAndShortenTheStatusAfterAThousandMoreAuctions() {
        sell("lamp", "Ada", 120_00);
        sell("mirror", "Bo", 80_00);
        Ledger ledger = await(desk.client.ledger());
        await(desk.client.record(ledger.changes().pay(ledger.guest("Ada"), PaymentMethod.CASH), ""));

        for (int i = 0; i < ResultLimits.DEFAULTS.unbilledMax() + 10; i++) {
            cluster.startAuction(desk, "globe", 1_000);
            awaitEnd();
        }
        String running = cluster.startAuction(desk, "violin", 600_000).auctionId();

        assertThat(billOf("Ada").paidCents()).isEqualTo(120_00);
        assertThat(billOf("Ada").balanceCents()).isZero();
        assertThat(billOf("Bo").balanceCents()).isEqualTo(80_00);
        assertThat(Tables.status(await(desk.client.status()), List.of(), Uid.NOBODY))
                .hasSizeLessThan(30)
                .anyMatch(line -> line.startsWith(running))
                .anyMatch(line -> line.startsWith("globe-1012"))
                .contains("and 992 earlier; 'results' shows them");
    }

    @Test
    void shouldBillAnItemOfALabInTheCurrencyInWhichItWasEntered() {
        await(desk.client.items().add(new NewItem("mug", "Mug", null, 5_00, 1_00, null, null, "€")));

        sell("mug", "Ada", 5_00);

        assertThat(billOf("Ada").currency()).isEqualTo("€");
    }

    @Test
    void shouldShowPhonesTheItemsCurrencyUnlessTheEventHasOne() {
        await(desk.client.items().add(new NewItem("mug", "Mug", null, 5_00, 1_00, null, null, "€")));
        String auctionId = cluster.startAuction(desk, "mug", 600_000).auctionId();
        WebModel web = new WebEvening(cluster).webNode();

        assertThat(await(web.findSale(auctionId)).orElseThrow().currency()).isEqualTo("€");

        setCurrency("CHF");
        cluster.await(
                "the event's currency",
                () -> web.sale(auctionId).orElseThrow().currency().equals("CHF"),
                BOUND_MS);
    }

    @Test
    void shouldKeepTheCurrencyOfAnAuctionThatIsOver() {
        sell("lamp", "Ada", 120_00);
        setCurrency("CHF");
        sell("mirror", "Bo", 80_00);

        setCurrency("£");

        assertThat(billOf("Ada").currency()).isEmpty();
        assertThat(billOf("Bo").currency()).isEqualTo("CHF");
    }

    @Test
    void shouldCorrectTheCurrencyOfARunningAuctionWithTheEvents() {
        setCurrency("CHF");
        String auctionId = cluster.startAuction(desk, "lamp", 5_000).auctionId();

        setCurrency("£");
        cluster.bid(cluster.bidder("Ada"), auctionId, 120_00);
        awaitEnd();

        assertThat(billOf("Ada").currency()).isEqualTo("£");
    }

    private void addItem(String id, String currency) {
        await(desk.client.items().add(new NewItem(id, id, null, 5_00, 1_00, null, null, currency)));
    }

    private void record(Function<Ledger, Change> change) {
        await(desk.client.record(change.apply(await(desk.client.ledger())), ""));
    }

    @Test
    void shouldGiveOneBillInALabThatNamesOneCurrency() {
        addItem("mug", "€");
        sell("lamp", "Ada", 120_00);
        sell("mug", "Ada", 5_00);

        record(it -> it.changes().charge(it.guest("Ada"), "Cake", 3_00, null));
        record(it -> it.changes().pay(it.guest("Ada"), PaymentMethod.CASH, 100_00, null));

        assertThat(billOf("Ada").currency()).isEqualTo("€");
        assertThat(billOf("Ada").balanceCents()).isEqualTo(28_00);
    }

    @Test
    void shouldAskNobodyToPayAgainWhenALabNamesItsFirstOrSecondCurrency() {
        sell("lamp", "Ada", 120_00);
        record(it -> it.changes().pay(it.guest("Ada"), PaymentMethod.CASH));
        addItem("mug", "€");
        sell("mug", "Bo", 5_00);
        sell("mirror", "Bo", 80_00);
        record(it -> it.changes().pay(it.guest("Bo"), PaymentMethod.CASH));
        addItem("jug", "£");
        sell("jug", "Cleo", 5_00);

        assertThat(open()).containsExactly("Cleo 500£");

        addItem("bowl", "€");
        sell("bowl", "Bo", 200_00);

        assertThat(open()).containsExactly("Bo 20000€", "Cleo 500£");
    }

    private List<String> open() {
        return await(desk.client.ledger()).bills().stream()
                .filter(bill -> bill.balanceCents() != 0)
                .map(bill -> bill.guest().label() + " " + bill.balanceCents() + bill.currency())
                .toList();
    }

    @Test
    void shouldKeepAPartPaymentWithItsPurchasesWhenASecondCurrencySplitsTheBill() {
        addItem("mug", "€");
        addItem("jug", "£");
        sell("mug", "Ada", 5_00);
        sell("lamp", "Ada", 120_00);
        record(it -> it.changes().pay(it.guest("Ada"), PaymentMethod.CASH, 122_00, null));
        assertThat(billOf("Ada").payments()).extracting(Bill.Paid::cents).containsExactly(122_00L);

        sell("jug", "Cleo", 5_00);

        assertThat(open()).containsExactly("Ada 300€", "Cleo 500£");
    }

    @Test
    void shouldMoveEarlierChargesAndPaymentsIntoALabsCurrency() {
        sell("lamp", "Ada", 120_00);
        record(it -> it.changes().charge(it.guest("Ada"), "Cake", 3_00, null));
        record(it -> it.changes().pay(it.guest("Ada"), PaymentMethod.CASH, 20_00, null));
        addItem("mug", "€");
        sell("mug", "Ada", 5_00);

        record(it -> it.changes().pay(it.guest("Ada"), PaymentMethod.CASH, 100_00, null));

        assertThat(billOf("Ada").currency()).isEqualTo("€");
        assertThat(billOf("Ada").balanceCents()).isEqualTo(8_00);
    }

    @Test
    void shouldKeepABillPaidWhenALabGetsACurrencyOfItsOwn() {
        addItem("mug", "€");
        sell("mug", "Ada", 5_00);
        sell("lamp", "Ada", 120_00);
        record(it -> it.changes().pay(it.guest("Ada"), PaymentMethod.CASH));

        setCurrency("€");

        assertThat(open()).isEmpty();
    }

    @Test
    void shouldTakeNoCurrencyFromAnItemThatWasNotSold() {
        sell("lamp", "Ada", 120_00);
        addItem("mug", "¥");
        cluster.startAuction(desk, "mug", 2_000);
        assertThat(billOf("Ada").currency()).isEmpty();
        awaitEnd();
        assertThat(billOf("Ada").currency()).isEmpty();
    }
}
