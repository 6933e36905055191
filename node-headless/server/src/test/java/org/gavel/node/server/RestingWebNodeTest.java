package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.web.view.GuestView;
import org.gavel.node.web.view.LiveModel;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.ledger.Change;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a web node which has nothing to do asks rarely, and still misses nothing. */
class RestingWebNodeTest {
    private static final long CALM_MS = 20_000;

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));
    private final WebEvening evening = new WebEvening(cluster);

    @BeforeEach
    void startNodes() {
        cluster.start(5).settle();
    }

    @Test
    void shouldSendAQuarterOfTheDatagramsOnceItsNodeReportsChanges() {
        SimulatedCluster.Bidder web = cluster.bidder("web");
        LiveModel model = LiveModel.start(new ConfinedClient(web.host, web.client, "closed"));
        AtomicInteger sent = new AtomicInteger();
        cluster.run(CALM_MS);
        cluster.net.onSend(datagram -> datagram.from() == web.host && sent.incrementAndGet() < 0, datagram -> {});
        cluster.run(CALM_MS);
        int polling = sent.get();

        model.onRingChanged();
        cluster.run(CALM_MS);
        sent.set(0);
        cluster.run(CALM_MS);

        assertThat(sent.get()).isBetween(1, polling / 4);
        assertThat(model.event().connected()).isTrue();
    }

    @Test
    void shouldShowANewSaleATitleAndABillPromptly() {
        WebModel web = evening.webNode();
        cluster.run(CALM_MS);
        evening.beginSale(2);
        cluster.await("the sale", () -> !web.sales().isEmpty(), 1_000);
        GuestView anna = evening.checkIn(web, "Anna");
        evening.bid(web, anna, "1", 10_00, "first");

        cluster.run(CALM_MS);
        evening.await(evening.clerk.client.record(new Change.Title("Gala"), ""));
        cluster.await("the title", () -> web.event().welcome().title().equals("Gala"), 1_200);

        cluster.await("the close", () -> web.sales().get(0).isFinished(), WebEvening.LOT_MS);
        cluster.await("the bill", () -> !web.account(anna).bills().isEmpty(), 1_200);
    }

    @Test
    void shouldCatchUpIfItsOwnNodeReportsNothing() {
        WebModel web = evening.webNode();
        cluster.nodes.forEach(node -> node.onRingChanged = () -> {});
        cluster.run(CALM_MS);

        evening.beginSale(2);

        cluster.await("the sale", () -> !web.sales().isEmpty(), 9_000);
    }

    @Test
    void shouldSoonNoticeALostClusterDuringACalmSale() {
        WebModel web = evening.webNode();
        evening.beginSale(2);
        cluster.run(CALM_MS);

        List.copyOf(cluster.nodes).forEach(node -> node.host.powerOff());

        cluster.await("the loss", () -> !web.event().connected(), 5_600);
    }
}
