package org.gavel.desktop.doubts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gavel.node.cli.InProcess;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.WrappedHouse;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Ledger;

/** A simulated cluster with one sale and one clerk. Simulated time passes only while a call waits. */
final class Hall {
    static final String SALE = "hall-1";

    private static final long TIMEOUT_MS = 600_000;

    private final World world;
    private final AuctionHouse house;

    Hall(long seed) {
        world = new World(seed).startNodes(4);
        assertThat(world.runUntil(world::isSettled, TIMEOUT_MS)).isTrue();
        SimulatedClient client = world.newClient("clara", new Uid(0xa0));
        house = new WrappedHouse(new ConfinedClient(Runnable::run, client.client(), "this client is closed")) {
            @Override
            public <T> CompletableFuture<T> call(HouseCall<T> call) {
                CompletableFuture<T> answer = super.call(call);
                assertThat(world.runUntil(answer::isDone, TIMEOUT_MS)).isTrue();
                return answer;
            }

            @Override
            public void close() {
                // The clerk's next command uses this client again.
            }
        };
    }

    AuctionHouse house() {
        return house;
    }

    /** @param answer what a person types at the terminal, or null for a script */
    InProcess.Result run(String answer, List<String> arguments) {
        return InProcess.run(options -> house, answer, arguments);
    }

    SaleInfo sale() {
        return house.sale(SALE).join();
    }

    Ledger ledger() {
        return house.ledger().join();
    }

    /** Returns all that has been recorded, without times. */
    List<String> state() {
        world.run(100);
        Ledger ledger = ledger();
        return Stream.concat(
                        sale().lots().stream()
                                .map(lot -> lot.lot() + " " + lot.phase() + " " + lot.bids() + " " + lot.priceCents()
                                        + " " + lot.highBidder().paddle() + " " + lot.soldCents()),
                        Stream.concat(
                                ledger.entries().stream().map(entry -> ledger.describe(entry.change())),
                                Stream.of(sale().phase().word())))
                .toList();
    }
}
