package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.trace.TraceEvent;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuctioneerLookupTest {
    /** This is longer than a lookup reply and an attach take, and shorter than the interval between two lookups. */
    private static final long MAX_DELAY_MS = 10;

    private long servingMs;
    private long attachedMs;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldNotifySearchingClientsAsSoonAsTheAuctioneerServes(long seed) {
        World world = new World(seed).startNodes(6);
        world.runUntil(world::isSettled, 20_000);
        String auctionId =
                answer(world, world.newClient("seller").start("lamp", 600_000)).auctionId();
        SimulatedClient bidder = world.newClient("bidder");
        answer(world, bidder.bid(auctionId, 10_000));
        world.traces(this::note);
        world.active(auctionId).kill();
        answer(world, bidder.bid(auctionId, 20_000));
        assertThat(attachedMs - servingMs).isBetween(0L, MAX_DELAY_MS);
    }

    private void note(TraceEvent event) {
        if (event.isFrom(AuctionTraceSource.AUCTION) && event.kind().equals("serving")) {
            servingMs = event.atMs();
        } else if (event.isFrom(AuctionTraceSource.CLIENT) && event.kind().equals("attached")) {
            attachedMs = event.atMs();
        }
    }

    private static <T> T answer(World world, CompletableFuture<T> call) {
        world.runUntil(call::isDone, 60_000);
        return call.join();
    }
}
