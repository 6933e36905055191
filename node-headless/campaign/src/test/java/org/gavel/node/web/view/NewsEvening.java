package org.gavel.node.web.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.Pricing;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.Tokens;

/** A simulated cluster with one sale, its clerk, guests with phones, and the models of two web nodes. */
final class NewsEvening {
    /** Reserves and maxima have these cents, and bids have none, so that a secret amount differs from every bid. */
    static final long SECRET_CENTS = 37;

    private static final long TIMEOUT_MS = 600_000;
    private static final long DAY_MS = 86_400_000;

    final World world;
    final AuctionHouse clerk;
    final String saleId;
    final List<GuestView> guests = new ArrayList<>();
    final List<LiveModel> models = new ArrayList<>();
    private final List<SimulatedClient> webClients = new ArrayList<>();
    private final long settleMs;

    NewsEvening(long seed, Random random, int guestCount) {
        world = new World(seed).startNodes(4);
        assertThat(world.runUntil(world::isSettled, TIMEOUT_MS)).isTrue();
        clerk = confined(world.newClient("clara", new Uid(0xa0)));
        SaleWay way = random.nextInt(3) == 0 ? SaleWay.LIVE : SaleWay.SILENT;
        SaleTerms terms = new SaleTerms(way, way == SaleWay.LIVE ? 0 : DAY_MS, 0, 0, 100, "EUR", Steps.USUAL);
        saleId = await(clerk.startSale(SaleRequest.of("fair", "Fair", terms))).auctionId();
        await(clerk.say(
                saleId,
                SaleWord.lots(List.of(
                        aLot("1", "Lamp")
                                .start(10_00)
                                .increment(2_00)
                                .buyNow(90_00)
                                .build(),
                        aLot("2", "Sofa")
                                .start(20_00)
                                .increment(5_00)
                                .reserve(60_00 + SECRET_CENTS)
                                .build(),
                        new SaleLot("3", LotTexts.of("Raffle", null), new Pricing.Fixed(5_00, 0), 0),
                        aLot("4", "Cake").start(4_00).increment(1_00).build()))));
        await(clerk.say(saleId, SaleWord.begin()));
        startWebNode();
        startWebNode();
        for (int i = 0; i < guestCount; i++) {
            byte[] token = new byte[Tokens.BYTES];
            random.nextBytes(token);
            guests.add(await(models.get(i % 2)
                    .checkIn("Guest " + (char) ('A' + i % 26) + i, Tokens.of(token), GuestContact.NONE)));
        }
        boolean isLossy = random.nextInt(4) == 0;
        world.network().faults(world.network().faults().withLoss(isLossy ? 5 : 0));
        settleMs = isLossy ? 8_000 : 2_200;
        settle();
    }

    private static ConfinedClient confined(SimulatedClient client) {
        return new ConfinedClient(Runnable::run, client.client(), "this client is closed");
    }

    private void startWebNode() {
        SimulatedClient client = world.newClient("web" + world.clients().size());
        webClients.add(client);
        models.add(LiveModel.start(confined(client)));
    }

    /** Replaces the older web node with one that knows nothing yet. */
    void restartWebNode() {
        webClients.remove(0).host().crash();
        models.remove(0);
        startWebNode();
        settle();
    }

    /** Lets the web nodes read what has happened. */
    void settle() {
        world.run(settleMs);
    }

    SaleInfo sale() {
        return await(clerk.sale(saleId));
    }

    Ledger ledger() {
        return await(clerk.ledger());
    }

    <T> T await(CompletableFuture<T> answer) {
        assertThat(world.runUntil(answer::isDone, TIMEOUT_MS))
                .as("the cluster answers")
                .isTrue();
        return answer.join();
    }
}
