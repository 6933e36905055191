package org.gavel.node.catalogue.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.catalogue.store.ItemStore;
import org.gavel.node.catalogue.store.StoreException;
import org.gavel.protocol.auction.Item;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses a real PostgreSQL server whose synchronous standby is down or frozen, as a user without special rights. */
@Tag("release")
class SynchronousStandbyTest {
    private static final ItemClaim LAMP = new ItemClaim("lamp", "a1", "lamp-1", "r1");
    private static final ItemClaim VASE = new ItemClaim("vase", "a1", "vase-2", "r2");

    @TempDir
    Path received;

    private TemporaryPostgres postgres;
    private PostgresStore store;
    private Process standby;

    @BeforeEach
    void start() throws Exception {
        postgres = TemporaryPostgres.start();
        postgres.execute("CREATE ROLE shop LOGIN PASSWORD '" + TemporaryPostgres.PASSWORD
                + "'; GRANT CREATE ON SCHEMA public TO shop");
        DatabaseUrl url = new DatabaseUrl(postgres.url().replace("user=gavel", "user=shop"));
        store = new PostgresStore(new PostgresConnector(url, TemporaryPostgres.PASSWORD));
        store.init();
        for (String id : List.of("lamp", "vase")) {
            store.add(Item.of(id, "An item", null, 10_00, 1_00, null), "");
        }
    }

    @AfterEach
    void stop() {
        if (standby != null) {
            standby.destroyForcibly().onExit().join();
        }
        if (postgres != null) {
            store.close();
            postgres.close();
        }
    }

    private void require(String standbys) throws Exception {
        postgres.execute("ALTER SYSTEM SET synchronous_standby_names = '" + standbys + "'");
        postgres.restart();
    }

    private void startStandby() throws Exception {
        standby = postgres.startReceiver("spare", received);
        Eventually.USUALLY.holds("the standby is synchronous", () -> !postgres.rows(
                        "SELECT 1 FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum')")
                .isEmpty());
    }

    private void signalStandby(String signal) throws Exception {
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + signal + " " + standby.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    private int waitingBackends() throws Exception {
        return postgres.rows("SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
                .size();
    }

    @Test
    void shouldNameAMissingStandbyAndWriteNothingUntilItIsBack() throws Exception {
        require("spare");

        assertThatThrownBy(store::check).hasMessageContaining("synchronous standby spare is not connected");
        assertThatThrownBy(store::requireWritable).hasMessageContaining("spare");
        assertThatThrownBy(() -> store.claim(LAMP)).hasMessageContaining("spare");
        assertThatThrownBy(() -> store.release(VASE)).hasMessageContaining("spare");
        assertThatThrownBy(() -> store.once("1", inside -> "")).hasMessageContaining("spare");
        assertThat(waitingBackends()).isZero();
        assertThat(store.find("lamp").orElseThrow().claim()).isNull();

        startStandby();
        store.check();
        assertThat(store.claim(LAMP)).isEqualTo(ItemStore.Status.DONE);
    }

    @Test
    void shouldNeedOnlyAsManyStandbysAsTheServerWaitsFor() throws Exception {
        require("ANY 1 (other, \"SPARE\")");
        startStandby();
        assertThat(store.claim(LAMP)).isEqualTo(ItemStore.Status.DONE);

        postgres.execute("ALTER SYSTEM SET synchronous_standby_names = 'FIRST 2 (spare, other)'");
        postgres.execute("SELECT pg_reload_conf()");
        Eventually.USUALLY.holds(
                "the check names the other standby", () -> problem().contains("standby other is not"));
    }

    private String problem() {
        try {
            store.check();
            return "";
        } catch (StoreException e) {
            return e.getMessage();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldConfirmARepeatOnlyOnceTheStandbyHasIt(boolean isClaim) throws Exception {
        Repeated write = isClaim ? () -> store.claim(LAMP) : () -> store.once("1", inside -> "answer");
        Object first = write.run();
        require("spare");
        startStandby();
        signalStandby("STOP");

        assertThatThrownBy(write::run).isInstanceOf(StoreException.class);
        assertThat(problem()).contains("synchronous standby spare does not confirm");
        assertThatThrownBy(() -> store.claim(VASE)).hasMessageContaining("spare");
        assertThat(waitingBackends()).isEqualTo(1);

        signalStandby("CONT");
        Eventually.USUALLY.holds("the standby has caught up", () -> problem().isEmpty());
        assertThat(write.run()).isEqualTo(first);
    }

    private interface Repeated {
        Object run() throws StoreException;
    }
}
