package org.gavel.node.server.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.gavel.node.catalogue.store.ItemStore;
import org.gavel.node.catalogue.store.StoreException;
import org.gavel.node.catalogue.store.StoreExecutor;
import org.gavel.node.verification.simulation.MemoryItemStore;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.Host;
import org.junit.jupiter.api.BeforeEach;

/** Runs the catalogue's contract against the manager of a simulated cluster whose items are in a store. */
public class ExternalCatalogueContractTest extends CatalogueContract {
    private static final long AUCTION_MS = 3_000;
    private static final long WAIT_MS = 20_000;

    protected final World world = new World(1);
    private String auctionId;

    /** Returns an empty store. */
    protected ItemStore newStore() throws Exception {
        return new MemoryItemStore();
    }

    @BeforeEach
    protected void startCluster() throws Exception {
        ItemStore store = newStore();
        world.connect(host -> new DirectExecutor(host, store));
        world.startNodes(5);
        assertThat(world.runUntil(
                        () -> world.isSettled()
                                && world.manager().inside().ringState().founded(),
                        WAIT_MS))
                .isTrue();
    }

    @Override
    protected Catalogue catalogue() {
        return world.manager().inside().catalogue();
    }

    @Override
    protected <T> T await(CompletableFuture<T> future) {
        assertThat(world.runUntil(future::isDone, WAIT_MS)).isTrue();
        return future.join();
    }

    @Override
    protected void startAuction(String itemId) {
        auctionId = await(world.newClient("seller").start(itemId, AUCTION_MS)).auctionId();
    }

    @Override
    protected void endAuction(String itemId, boolean sold) {
        if (sold) {
            SimulatedClient bidder = world.newClient("bidder");
            await(bidder.bid(auctionId, 50_00));
        }
        assertThat(world.runUntil(
                        () -> world.manager()
                                .inside()
                                .ringState()
                                .items()
                                .external()
                                .obligations()
                                .isEmpty(),
                        WAIT_MS))
                .isTrue();
    }

    /** Calls the store in the next step of the simulation, so that a real database takes no simulated time. */
    private record DirectExecutor(Host host, ItemStore store) implements StoreExecutor {
        @Override
        public String location() {
            return "the test's store";
        }

        @Override
        public <T> void submit(Call<T> call, Consumer<T> onAnswer, Consumer<String> onFailure) {
            host.schedule(1, () -> {
                try {
                    onAnswer.accept(call.run(store));
                } catch (StoreException e) {
                    onFailure.accept(e.getMessage());
                }
            });
        }
    }
}
