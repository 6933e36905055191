package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.SaleRequest;
import org.junit.jupiter.api.Test;

class LedgerCopyTest {
    private static final String SALE = "evening-1";

    private final SimulatedCluster cluster = new SimulatedCluster(1).onOneMachine();
    private final AuctionClient clerk = cluster.bidder("clara").client;

    private <T> T await(CompletableFuture<T> answer) {
        return cluster.await("an answer", answer, 30_000);
    }

    private int sold(Running node) {
        return cluster.group(node, SALE)
                .machine()
                .state()
                .lot("1")
                .orElseThrow()
                .purchases()
                .sold();
    }

    private void voidTicket(String number) {
        await(clerk.record(await(clerk.ledger()).changes().voidSale(SALE, number), ""));
    }

    @Test
    void shouldKeepAVoidThatTheNextAuctioneersLedgerLacks() {
        cluster.start(10).settle();
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 3_600_000, 0, 0, 0, "EUR", Steps.USUAL);
        await(clerk.startSale(SaleRequest.of("evening", "Evening", terms)));
        await(clerk.say(SALE, SaleWord.lots(List.of(SaleLot.atFixedPrice("1", LotTexts.of("Seat", null), 40_00, 2)))));
        await(clerk.say(SALE, SaleWord.begin()));
        await(clerk.say(SALE, SaleWord.buyNow("1", 40_00, 5).times(2)));
        cluster.await("a whole group", () -> cluster.isWhole(SALE), 10_000);

        cluster.followers(SALE).forEach(node -> cluster.net.clog(cluster.inm().host, node.host, 1_500));
        voidTicket("1/1");
        cluster.active(SALE).host.crash();
        cluster.await("a successor", () -> cluster.active(SALE) != null, 10_000);
        Running successor = cluster.active(SALE);
        assertThat(successor.node.ring().state().event().ledger().size()).isZero();
        cluster.await("the void", () -> sold(successor) == 1, 100);

        assertThat(cluster.net.runUntil(() -> sold(successor) == 2, 5_000)).isFalse();
        voidTicket("1/2");
        assertThat(sold(successor)).isZero();
    }
}
