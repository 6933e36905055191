package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import java.util.List;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

/** Tests that a status tells a price that nobody has reported from a price of 0. */
class UnreportedAuctionTest {
    private static final long BOUND_MS = 30_000;

    private final SimulatedCluster cluster = new SimulatedCluster(1).lasting();
    private final Bidder mika = cluster.bidder("mika");
    private int readers;

    private ClusterStatus status() {
        return cluster.await(
                "a status", cluster.bidder("reader" + ++readers).client.status(), BOUND_MS);
    }

    /** The ring is back before the auction's nodes have read their disks, and its log still names the auctioneer. */
    @Test
    void shouldMarkThePriceAsUnknownAfterAPowerCut() {
        cluster.sellLamp(9, 600_000, mika);
        cluster.bid(mika, "lamp-1", 120_00);
        List<Running> late = cluster.nodes.stream()
                .filter(node -> cluster.group(node, "lamp-1") != null)
                .toList();
        late.forEach(node -> node.host.powerOff());
        cluster.losePower(cluster.alive(), 5_000);
        cluster.startLagMs(3_000);
        late.forEach(cluster::restartWithDisk);
        cluster.await("a manager", () -> cluster.inm() != null, BOUND_MS);

        ClusterStatus status = status();

        AuctionInfo lamp = status.auctions().get(0);
        assertThat(lamp.status()).isEqualTo(AuctionStatus.RUNNING);
        assertThat(new Gson().toJson(lamp)).contains("\"priceCents\":0", "\"reported\":false");
        assertThat(Tables.status(status, List.of(), Uid.NOBODY))
                .anyMatch(line -> line.matches("lamp-1 +lamp +unknown .*"));
        cluster.run(BOUND_MS);
        assertThat(new Gson().toJson(status().auctions().get(0))).contains("\"priceCents\":12000", "\"reported\":true");
    }

    @Test
    void shouldReportASaleWithoutBids() {
        cluster.start(5).settle();
        SaleTerms terms = new SaleTerms(SaleWay.LIVE, 60_000, 1_000, 5_000, 0, "€", Steps.USUAL);
        cluster.await("the sale", mika.client.startSale(SaleRequest.of("evening", "Evening", terms)), BOUND_MS);
        cluster.run(2_000);

        assertThat(status().auctions().get(0).isReported()).isTrue();
    }
}
