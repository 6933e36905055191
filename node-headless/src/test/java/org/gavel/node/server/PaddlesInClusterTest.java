package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.gavel.node.web.view.LiveModel;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that no guest gets a paddle that a clerk has used for somebody else. */
@Tag("full")
class PaddlesInClusterTest {
    private final SimulatedCluster cluster = new SimulatedCluster(SimulatedNetwork.seedOr(1)).lasting();
    private final WebEvening evening = new WebEvening(cluster);

    @BeforeEach
    void beginSale() {
        cluster.start(7).settle();
        evening.beginSale(1);
        cluster.run(3_000);
    }

    private List<SimulatedCluster.Running> stopAllButTheSale() {
        List<SimulatedCluster.Running> others = new ArrayList<>(cluster.alive());
        others.removeAll(cluster.copies(WebEvening.SALE));
        assertThat(others).contains(cluster.inm());
        others.forEach(node -> node.host.crash());
        return others;
    }

    private CompletableFuture<BidResult> bid(long cents, int paddle) {
        return evening.clerk.client.say(WebEvening.SALE, SaleWord.bid("1", cents, paddle));
    }

    private void listLotOf(String seller) {
        evening.say(SaleWord.lots(List.of(new SaleLot("2", "Jam", "", 1_00, 0, 0, seller, ""))));
    }

    @Test
    void shouldReserveAPaddleWithTheNextManager() {
        List<SimulatedCluster.Running> stopped = stopAllButTheSale();
        assertThat(evening.await(bid(20_00, 501)).accepted()).isTrue();
        cluster.run(20_000);
        stopped.forEach(cluster::restartWithDisk);
        cluster.settle();
        cluster.run(5_000);

        assertThat(evening.checkIn(evening.webNode(), "Cleo").paddle()).isEqualTo(502);
    }

    @Test
    void shouldWaitOnceAndAnswerInOrderWithoutAManager() {
        stopAllButTheSale();
        List<Integer> answered = new ArrayList<>();
        bid(20_00, 501).thenRun(() -> answered.add(1));
        bid(30_00, 7).thenRun(() -> answered.add(2));
        evening.clerk.client.say(WebEvening.SALE, SaleWord.undo("1", "")).thenRun(() -> answered.add(3));
        cluster.run(3_000);

        assertThat(answered).containsExactly(1, 2, 3);
        assertThat(cluster.await("a prompt answer", bid(40_00, 501), 500).accepted())
                .isTrue();
    }

    @Test
    void shouldWarnWhenItClosesBeforeAReservationIsConfirmed() {
        List<String> warnings = new ArrayList<>();
        evening.clerk.client.onWarning(warnings::add);
        evening.await(bid(20_00, 501));
        stopAllButTheSale();
        evening.await(bid(30_00, 502));
        evening.clerk.client.close();

        assertThat(warnings).singleElement().asString().endsWith("guest list: 502");
    }

    @Test
    void shouldWarnOfARefusedReservationAndRepeatItAtTheNextUse() {
        cluster.startNode(0x8000L << 48);
        cluster.startNode(0x9000L << 48);
        cluster.settle();
        AuctionClient other = cluster.bidder("other").client;
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 600_000, 0, 0, 0, "€", Steps.USUAL);
        String sale = evening.await(other.startSale(SaleRequest.of("other", "Other", terms)))
                .auctionId();
        evening.say(SaleWord.closeDesk());
        List<String> warnings = new ArrayList<>();
        other.onWarning(warnings::add);

        evening.await(other.say(sale, SaleWord.lots(List.of(new SaleLot("1", "Jam", "", 1_00, 0, 0, "501", "")))));
        cluster.run(5_000);

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("the desk is closed")
                .endsWith("guest list: 501");
        assertThat(evening.await(other.list()).warning()).as("the app's banner").isEqualTo(warnings.get(0));

        evening.say(SaleWord.openDesk());
        cluster.run(5_000);
        evening.await(other.say(sale, SaleWord.lots(List.of(new SaleLot("2", "Tea", "", 1_00, 0, 0, "501", "")))));
        assertThat(evening.checkIn(evening.webNode(), "Cleo").paddle()).isEqualTo(502);
        assertThat(evening.await(other.list()).warning()).isNull();
    }

    @Test
    void shouldNotAllotTheNumberOfASeller() {
        listLotOf("#501");

        assertThat(evening.checkIn(evening.webNode(), "Cleo").paddle()).isEqualTo(502);
    }

    @Test
    void shouldHideASellersNameTogetherWithTheSetting() {
        evening.say(SaleWord.paddle(7, "Ida"));
        listLotOf("7");
        LiveModel web = (LiveModel) evening.webNode();
        cluster.run(5_000);
        Supplier<String> seller = () ->
                web.sale(WebEvening.SALE).orElseThrow().lots().get(1).text().seller();
        assertThat(seller.get()).isEqualTo("Ida");

        // The ledger is read less often than the settings, so some of these changes come between two readings.
        for (boolean hidden : List.of(true, false, true, false, true)) {
            evening.await(evening.clerk
                    .client
                    .web()
                    .changeEvent(new EventChange.SetField(EventField.PADDLES_ONLY, hidden ? "true" : "")));
            cluster.await("the setting", () -> web.directory().event().showsPaddlesOnly() == hidden, 5_000);
            cluster.run(50);

            assertThat(Objects.toString(seller.get(), "")).isEqualTo(hidden ? "" : "Ida");
        }
    }
}
