package org.gavel.node.catalogue.postgres;

import java.io.IOException;
import org.gavel.node.catalogue.store.ItemStore;
import org.gavel.node.server.catalogue.ExternalCatalogueContractTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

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

    @AfterEach
    void disconnect() {
        store.close();
    }
}
