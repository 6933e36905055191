package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.web.view.BidAnswer;
import org.gavel.node.web.view.GuestOffer;
import org.gavel.node.web.view.GuestView;
import org.gavel.node.web.view.LiveModel;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.web.GuestContact;

/** A simulated cluster with a clerk, a silent sale and the models of web nodes. */
final class WebEvening {
    static final String SALE = "fair-1";
    static final long RESERVE_CENTS = 77_31;
    static final long LOT_MS = 300_000;

    final SimulatedCluster cluster;
    final Bidder clerk;
    private int webNodes;

    WebEvening(SimulatedCluster cluster) {
        this.cluster = cluster;
        clerk = cluster.bidder("clara");
    }

    static SaleLot lot(int number) {
        return aLot(Integer.toString(number), "Lot " + number)
                .description("About it")
                .start(10_00)
                .increment(1_00)
                .reserve(number == 2 ? RESERVE_CENTS : 0)
                .build();
    }

    static String token(String name) {
        return name + "-".repeat(30);
    }

    /** Begins a sale whose lot 2 has a reserve. */
    void beginSale(int lots) {
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, LOT_MS, 0, 0, 100, "€", Steps.USUAL);
        await(clerk.client.startSale(SaleRequest.of("fair", "Spring fair", terms)));
        List<SaleLot> list =
                IntStream.rangeClosed(1, lots).mapToObj(WebEvening::lot).toList();
        say(SaleWord.lots(list));
        say(SaleWord.begin());
    }

    void say(SaleWord word) {
        BidResult result = await(clerk.client.say(SALE, word));
        assertThat(result.accepted()).as(result.reason()).isTrue();
    }

    /** Starts the model of a web node, and waits until it has loaded the sales. */
    WebModel webNode() {
        Bidder node = cluster.bidder("web-" + ++webNodes);
        LiveModel model = LiveModel.start(new ConfinedClient(node.host, node.client, "closed"));
        cluster.nodes.get(webNodes % cluster.nodes.size()).onRingChanged = model::onRingChanged;
        model.onRingChanged();
        cluster.await("a loaded web node", () -> !model.event().instance().isEmpty(), 10_000);
        return model;
    }

    GuestView checkIn(WebModel node, String name) {
        return await(node.checkIn(name, token(name), GuestContact.NONE));
    }

    BidAnswer bid(WebModel node, GuestView guest, String lot, long cents, String key) {
        return await(node.bid(guest, SALE, lot, new GuestOffer(BidKind.BID, cents, 1, false, ""), key));
    }

    <T> T await(CompletableFuture<T> answer) {
        return cluster.await("an answer", answer, 60_000);
    }
}
