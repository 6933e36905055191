package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.gavel.node.web.view.LiveModel;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no guest gets a paddle that a clerk has used for somebody else. */
@Tag("ci")
class PaddlesInClusterTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1)).lasting();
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
        evening.say(SaleWord.lots(
                List.of(aLot("2", "Jam").start(1_00).seller(seller).build())));
    }

    private long bidsOnRecord() {
        AuctionState sale = cluster.group(cluster.active(WebEvening.SALE), WebEvening.SALE)
                .machine()
                .state();
        return sale.history().lines().stream()
                .filter(HistoryLine::isStandingBid)
                .count();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotAllotAPaddleOnceTheSaleHasItsBidOrItsName(boolean isNaming) {
        WebModel web = evening.webNode();
        AuctionState sale = cluster.group(cluster.active(WebEvening.SALE), WebEvening.SALE)
                .machine()
                .state();
        evening.clerk.client.say(
                WebEvening.SALE, isNaming ? SaleWord.paddle(501, "Ida") : SaleWord.bid("1", 20_00, 501));
        cluster.await("the paddle", () -> sale.participants().stream().anyMatch(one -> one.paddle() == 501), 5_000);
        evening.clerk.host.crash(); // The clerk's computer never receives the answer.

        assertThat(evening.checkIn(web, "Cleo").paddle()).isEqualTo(502);
    }

    @Test
    void shouldRefuseANewPaddleWithoutAManagerAndTakeItAfterwards() {
        List<SimulatedCluster.Running> stopped = stopAllButTheSale();
        assertThat(cluster.refusal(bid(20_00, 501))).contains("paddle 501", "no manager", "nothing was entered");
        assertThat(bidsOnRecord()).isZero();

        stopped.forEach(cluster::restartWithDisk);
        cluster.settle();
        assertThat(evening.await(bid(20_00, 501)).accepted()).isTrue();
        assertThat(evening.checkIn(evening.webNode(), "Cleo").paddle()).isEqualTo(502);
    }

    @Test
    void shouldTakeThePaddlesThatTheSaleKnowsWithoutAManager() {
        WebModel web = evening.webNode();
        evening.bid(web, evening.checkIn(web, "Cleo"), "1", 10_00, "first");
        evening.await(bid(20_00, 502));
        stopAllButTheSale();

        for (int paddle : List.of(7, 501, 502)) {
            assertThat(cluster.await("a prompt answer", bid(paddle * 10_00L, paddle), 500)
                            .accepted())
                    .isTrue();
        }
    }

    @Test
    void shouldKeepTheOrderOfCommandsBehindAReservation() {
        List<CompletableFuture<BidResult>> answers = List.of(bid(20_00, 501), bid(30_00, 7), bid(40_00, 502));

        assertThat(answers.stream().map(evening::await)).allMatch(BidResult::accepted);
    }

    @Test
    void shouldLetAnOrganiserReserveWhileAnotherSalesDeskIsClosed() {
        cluster.startNode(0x8000L << 48);
        cluster.startNode(0x9000L << 48);
        cluster.settle();
        AuctionClient other = cluster.bidder("other").client;
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 600_000, 0, 0, 0, "€", Steps.USUAL);
        String sale = evening.await(other.startSale(SaleRequest.of("other", "Other", terms)))
                .auctionId();
        evening.say(SaleWord.closeDesk());

        evening.await(other.say(
                sale,
                SaleWord.lots(List.of(aLot("1", "Jam").start(1_00).seller("501").build()))));
        assertThat(cluster.refusal(cluster.bidder("stranger").client.say(sale, SaleWord.bid("1", 1_00, 502))))
                .contains("the desk is closed", "nothing was entered");

        evening.say(SaleWord.openDesk());
        assertThat(evening.checkIn(evening.webNode(), "Cleo").paddle()).isEqualTo(502);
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

    @Test
    void shouldReserveAPaddleAgainInALabThatWasStartedAfresh() {
        assertThat(evening.await(bid(20_00, 501)).accepted()).isTrue();
        List<SimulatedCluster.Running> old = List.copyOf(cluster.nodes);
        old.forEach(node -> node.host.crash());
        old.forEach(cluster::restart);
        cluster.settle();
        WebEvening afresh = new WebEvening(cluster);
        afresh.beginSale(1);
        cluster.run(60_000);

        assertThat(evening.await(bid(400_00, 501)).accepted()).isTrue();

        assertThat(afresh.checkIn(afresh.webNode(), "Ida").paddle()).isEqualTo(502);
    }
}
