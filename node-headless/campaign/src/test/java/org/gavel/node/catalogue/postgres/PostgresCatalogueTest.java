package org.gavel.node.catalogue.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import org.gavel.node.catalogue.store.ItemStore;
import org.gavel.node.server.catalogue.ExternalCatalogueContractTest;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Ledger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the catalogue's contract against a real PostgreSQL server. */
@Tag("ci")
class PostgresCatalogueTest extends ExternalCatalogueContractTest {
    private static TemporaryPostgres postgres;
    private PostgresStore store;

    @BeforeAll
    static void startServer() throws IOException {
        postgres = TemporaryPostgres.start();
    }

    @AfterAll
    static void stopServer() {
        if (postgres != null) {
            postgres.close();
        }
    }

    @Override
    protected ItemStore newStore() throws Exception {
        postgres.clear();
        store = new PostgresStore(postgres.database());
        store.init();
        return store;
    }

    private void enter(SimulatedClient clerk, Function<Changes, Change> change) {
        Ledger ledger = await(clerk.client().ledger());
        await(clerk.client().record(change.apply(ledger.changes()), "a slip"));
    }

    private List<String> results() throws SQLException {
        world.run(3_000);
        return postgres.rows("SELECT auction_id, winner_name, price_cents FROM gavel_results ORDER BY 1");
    }

    private void sell(SimulatedClient seller, String itemId, SimulatedClient... bidders) {
        String auctionId = await(seller.start(itemId, 4_000)).auctionId();
        for (int i = 0; i < bidders.length; i++) {
            await(bidders[i].bid(auctionId, 20_00 + i * 5_00));
        }
        world.run(60_000);
    }

    @Test
    void shouldMakeTheResultsFollowTheLedger() throws SQLException {
        postgres.execute("INSERT INTO gavel_items (id, title, start_price_cents) VALUES ('vase', 'Vase', 1000)");
        SimulatedClient clerk = world.newClient("Sam");
        SimulatedClient anna = world.newClient("Anna");
        sell(clerk, "vase", anna, world.newClient("Berta"));
        assertThat(results()).containsExactly("vase-1|Berta|2500");

        enter(clerk, changes -> changes.sellTo("vase-1", "vase", new Bidder("vase-1", anna.uid(), 0, "Anna"), 20_00));
        assertThat(results()).containsExactly("vase-1|Anna|2000");
        assertThat(postgres.rows("SELECT winner_id FROM gavel_results"))
                .containsExactly(anna.uid().toString());
        enter(clerk, changes -> changes.reverse(1));
        assertThat(results()).containsExactly("vase-1|Berta|2500");
        enter(clerk, changes -> changes.voidSale("vase-1", "vase"));
        assertThat(results()).isEmpty();
        sell(clerk, "vase", anna);
        assertThat(results()).containsExactly("vase-2|Anna|2000");

        await(clerk.client().eraseNames());
        assertThat(results()).singleElement().asString().matches("vase-2\\|Guest [A-Z]\\|2000");
    }

    @AfterEach
    void disconnect() {
        store.close();
    }
}
