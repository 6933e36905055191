package org.gavel.desktop.screens.checkout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ClerkCommands;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Removes the bids of a guest whose paddle a clerk has used for somebody in the room. */
class SaleRemovalTest {
    private static final String SALE = "fair-1";
    private static final int PADDLE = SaleWord.FIRST_OWN_PADDLE;

    private final World world = new World(1).startNodes(9);
    private AuctionHouse clerk;
    private AuctionHouse joker;

    @BeforeEach
    void nameAPaddleInTheRoom() {
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        clerk = client("Clerk");
        begin("fair");
        joker = client("Joker");
        await(joker.say(begin("other"), SaleWord.bid("1", 30_00, 0))); // This gives the joker the first paddle.
        say(clerk, SaleWord.paddle(PADDLE, "Ida"));
    }

    private String begin(String name) {
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 600_000, 0, 0, 0, "€", Steps.USUAL);
        String id = await(clerk.startSale(SaleRequest.of(name, name, terms))).auctionId();
        await(ClerkCommands.require(
                clerk,
                id,
                SaleWord.lots(
                        List.of(aLot("1", "Quilt").start(30_00).increment(5_00).build()))));
        await(ClerkCommands.require(clerk, id, SaleWord.begin()));
        return id;
    }

    private AuctionHouse client(String name) {
        SimulatedClient client = world.newClient(name);
        return new ConfinedClient(client.host()::execute, client.client(), "the client is closed");
    }

    private <T> T await(CompletableFuture<T> call) {
        assertThat(world.runUntil(call::isDone, 30_000)).isTrue();
        return call.join();
    }

    private void say(AuctionHouse house, SaleWord command) {
        await(ClerkCommands.require(house, SALE, command));
    }

    private SaleRemoval block() {
        await(clerk.block(PADDLE, true));
        return await(SaleRemoval.ofAllSales(clerk, PADDLE, id -> !id.equals(SALE)))
                .get(0);
    }

    @Test
    void shouldRemoveTheBidsOfTheGuestsSparePaddle() {
        say(joker, SaleWord.bid("1", 30_00, 0));
        say(clerk, SaleWord.bid("1", 40_00, PADDLE));
        say(joker, SaleWord.bid("1", 900_00, 0));

        await(block().apply(clerk));

        assertThat(await(clerk.sale(SALE)).lot("1").priceCents()).isEqualTo(40_00);
    }

    @Test
    void shouldOfferNothingIfTheGuestHasNotTakenPart() {
        say(clerk, SaleWord.bid("1", 40_00, PADDLE));

        SaleRemoval removal = block();

        assertThat(removal.trouble()).isEmpty();
        assertThat(removal.bids()).isZero();
    }
}
