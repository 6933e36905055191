package org.gavel.node.catalogue.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.gavel.node.catalogue.store.InvalidRow;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.catalogue.store.ItemSale;
import org.gavel.node.catalogue.store.ItemStore.Status;
import org.gavel.node.catalogue.store.ResultRevision;
import org.gavel.node.catalogue.store.StoreException;
import org.gavel.protocol.auction.Item;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the catalogue's contract leaves out: other programs' rows and views, rival clusters, and outages. */
@Tag("ci")
class PostgresStoreTest {
    private static final Item LAMP = Item.of("lamp", "Lamp", null, 4_000, 500, null);
    private static final ItemClaim OURS = new ItemClaim("lamp", "a1", "lamp-1", "r1");
    private static final ItemClaim THEIRS = new ItemClaim("lamp", "b2", "lamp-1", "r2");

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

    @BeforeEach
    void createTables() throws Exception {
        postgres.clear();
        store = new PostgresStore(postgres.database());
        store.init();
    }

    @AfterEach
    void disconnect() {
        store.close();
    }

    private List<String> results() throws SQLException {
        return postgres.rows("SELECT cluster_id, winner_name, price_cents FROM gavel_results");
    }

    @Test
    void shouldKeepTheLatestRevisionOfAResultInWhateverOrderTheyArrive() throws Exception {
        ItemSale hammer = new ItemSale(OURS, "1", "Anna", 50_00);
        ResultRevision corrected = new ResultRevision(OURS, new ItemSale(OURS, "2", "Ben", 45_00), 9, true);
        store.record(hammer);
        store.revise(corrected);
        store.record(hammer);
        assertThat(results()).containsExactly("a1|Ben|4500");

        store.revise(new ResultRevision(OURS, null, 10, true));
        store.revise(corrected);
        store.record(hammer);
        assertThat(results()).isEmpty();
        assertThat(store.claims()).isEmpty();
    }

    @Test
    void shouldLeaveAnotherClustersResultAndOneThatWasDeletedAsTheyAre() throws Exception {
        ItemSale renamed = new ItemSale(OURS, "1", "Guest A", 50_00);
        store.revise(new ResultRevision(OURS, renamed, 1, false));
        assertThat(results()).isEmpty();

        store.record(new ItemSale(THEIRS, "3", "Carl", 60_00));
        assertThat(store.revise(new ResultRevision(OURS, null, 2, true))).isEqualTo(Status.DONE);
        assertThat(store.revise(new ResultRevision(OURS, renamed, 3, true))).isEqualTo(Status.SOLD);
        assertThat(results()).containsExactly("b2|Carl|6000");
    }

    @Test
    void shouldRecordWithTheGrantsOfEarlierVersionsAndNameThoseThatACorrectionNeeds() throws Exception {
        postgres.execute("CREATE ROLE earlier LOGIN PASSWORD '" + TemporaryPostgres.PASSWORD + "';"
                + "GRANT USAGE ON SCHEMA public TO earlier; GRANT SELECT, INSERT ON gavel_results TO earlier;"
                + "GRANT ALL ON gavel_items, gavel_claims, gavel_requests TO earlier");
        DatabaseUrl url = new DatabaseUrl(postgres.url().replace("user=gavel", "user=earlier"));
        try (PostgresStore limited = new PostgresStore(new PostgresConnector(url, TemporaryPostgres.PASSWORD))) {
            assertThat(limited.record(new ItemSale(OURS, "1", "Anna", 50_00))).isEqualTo(Status.DONE);
            assertThatThrownBy(() -> limited.revise(new ResultRevision(OURS, null, 1, true)))
                    .hasMessageContaining("GRANT SELECT, INSERT, UPDATE, DELETE ON gavel_results TO earlier");
        }
    }

    /** Reads every page, two items at a time. */
    private List<String> search(String text) throws StoreException {
        List<String> ids = new ArrayList<>();
        List<Item> page;
        do {
            page = store.search(text, Set.of(), ids.isEmpty() ? "" : ids.get(ids.size() - 1), 2);
            page.forEach(item -> ids.add(item.id()));
        } while (page.size() == 2);
        return ids;
    }

    @Test
    void shouldOfferARowWithOnlyTheRequiredColumns() throws Exception {
        postgres.execute("INSERT INTO gavel_items (id, title, start_price_cents) VALUES ('vase', 'Vase', 900)");

        assertThat(store.search("", Set.of(), "", 9)).containsExactly(Item.of("vase", "Vase", null, 900, 100, null));
    }

    @Test
    void shouldSkipInvalidRowsThatAppearAfterTheLatestScan() throws Exception {
        assertThat(store.skippedRows().count()).isZero();
        postgres.execute(
                """
                INSERT INTO gavel_items VALUES
                  ('a', 'Good', E'two\\nlines', 0, 1, 0), ('b', 'Negative', null, -1, 1, null),
                  ('c', repeat('x', 121), null, 1, 1, null), ('d', 'Long', repeat('x', 401), 1, 1, null),
                  ('e', repeat(U&'\\+01F600', 61), null, 1, 1, null), ('f', repeat('é', 120), null, 1, 1, null),
                  ('G', 'Capital', null, 1, 1, null), ('h', U&' \\3000', null, 1, 1, null),
                  ('i', E'Bell\\007', null, 1, 1, null), ('j', 'No step', null, 1, 0, null),
                  ('k', 'Too dear', null, 1, 1, 9223372036854775807), (repeat('l', 41), 'Long ID', null, 1, 1, null),
                  ('', 'No ID', null, 1, 1, null), ('z', 'Good', null, 1, 1, null)""");

        assertThat(search("")).containsExactly("a", "f", "z");
        assertThat(store.check().invalidRows()).isEqualTo(11);
        assertThat(store.skippedRows().reported())
                .extracting(InvalidRow::id, InvalidRow::reason)
                .contains(tuple("b", "start_price_cents is negative (-1); write cents, 0 or more"));
    }

    @Test
    void shouldSkipARowWhoseBuyNowPriceIsTooLow() throws Exception {
        postgres.execute(
                """
                INSERT INTO gavel_items (id, title, start_price_cents, reserve_cents, buy_now_cents) VALUES
                  ('a', 'Good', 5, 9, 9), ('b', 'Below start', 5, null, 4), ('c', 'Below reserve', 5, 9, 8),
                  ('d', 'Free', 0, null, 0)""");

        assertThat(store.skippedRows().reported())
                .hasSize(3)
                .extracting(InvalidRow::id, InvalidRow::reason)
                .contains(tuple("d", "buy_now_cents is 0; write cents, 1 or more"));
        assertThat(search("")).containsExactly("a");
    }

    @Test
    void shouldWriteATableWithoutTheBuyNowColumnButNeverDropAPrice() throws Exception {
        postgres.execute("ALTER TABLE gavel_items DROP buy_now_cents");
        Item dearer = LAMP.withPrices(5_000L, null);

        assertThat(store.add(LAMP.withBuyNow(9_000L), "")).isEqualTo(Status.NO_BUY_NOW_COLUMN);
        assertThat(store.add(LAMP, "")).isEqualTo(Status.DONE);
        assertThat(store.edit(dearer, null)).isEqualTo(Status.DONE);
        assertThat(store.edit(LAMP.withBuyNow(9_000L), null)).isEqualTo(Status.NO_BUY_NOW_COLUMN);
        assertThat(store.find("lamp").orElseThrow().item()).isEqualTo(dearer);
    }

    @Test
    void shouldReadAViewWithOtherTypesAndNeverWriteThroughIt() throws Exception {
        postgres.execute(
                """
                DROP TABLE gavel_items;
                CREATE TABLE stock (sku int, name varchar(50), price numeric, step text);
                INSERT INTO stock VALUES (1, 'Good', 12.50, '50'), (2, 'Fraction', 0.125, null), (3, 'Twin', 1, null),
                  (3, 'Other twin', 1, null), (4, null, 1, null), (null, 'No ID', 1, null), (5, 'No price', null, null),
                  (6, 'Word', 1, 'ten'), (7, 'Not a number', 'NaN', null), (8, 'Huge', 1e40, null), (10, 'Good', 3, null);
                CREATE VIEW gavel_items AS
                  SELECT sku AS id, name AS title, price * 100 AS start_price_cents, step AS increment_cents FROM stock""");

        assertThat(store.init()).first().isEqualTo(new Schema.Step("gavel_items", true, false));
        assertThat(search("")).containsExactly("1", "10");
        assertThat(search("other twin")).isEmpty();
        assertThat(store.check().invalidRows()).isEqualTo(9);
        assertThat(store.find("1").orElseThrow().item()).isEqualTo(Item.of("1", "Good", null, 1_250, 50, null));
        assertThat(store.find("2")).isEmpty();
        assertThat(store.find("3")).isEmpty();
        assertThat(store.find("lamp")).isEmpty();
        assertThat(store.remove("1", null)).isEqualTo(Status.READ_ONLY);
        assertThat(store.claim(new ItemClaim("1", "a1", "1-1", "r1"))).isEqualTo(Status.DONE);
        assertThat(search("good")).containsExactly("10");
    }

    @Test
    void shouldTreatUsersTextAsText() throws Exception {
        String title = "'); DROP TABLE gavel_items; -- 50%_\\ Äpfel?";
        store.add(Item.of("odd", title, null, 1, 1, null), "o'brien");
        store.add(LAMP, "");

        for (String text : List.of("%", "_", "\\", "'", "?", "äPFEL", "drop table", title)) {
            assertThat(search(text)).as(text).containsExactly("odd");
        }
        assertThat(search("\0")).isEmpty();
        assertThat(store.find("odd").orElseThrow().owner()).isEqualTo("o'brien");
    }

    @Test
    void shouldGiveAnItemToOneOfManyClusters() throws Exception {
        store.add(LAMP, "");
        List<Callable<Status>> rivals = IntStream.range(0, 8)
                .<Callable<Status>>mapToObj(i -> () -> store.claim(new ItemClaim("lamp", "c" + i, "lamp-1", "r")))
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(rivals.size());
        List<Status> answers = new ArrayList<>();
        try {
            for (Future<Status> answer : threads.invokeAll(rivals)) {
                answers.add(answer.get());
            }
        } finally {
            threads.shutdownNow();
        }

        assertThat(answers).containsOnlyOnce(Status.DONE).containsOnly(Status.DONE, Status.CLAIMED);
    }

    @Test
    void shouldIgnoreLateClaimsAndReleases() throws Exception {
        store.add(LAMP, "");
        store.release(OURS);
        assertThat(store.claim(OURS)).isEqualTo(Status.RELEASED);
        assertThat(store.claim(THEIRS)).isEqualTo(Status.DONE);
        store.release(OURS);

        assertThat(store.claim(THEIRS)).isEqualTo(Status.DONE);
        assertThat(store.claims()).extracting(Claims.Held::claim).containsExactly(THEIRS);
    }

    @Test
    void shouldKeepOneResultThroughACrashOfTheDatabase() throws Exception {
        ItemSale sale = new ItemSale(OURS, "2a", "Zoë", 4_500);
        store.add(LAMP, "");
        store.claim(OURS);
        assertThat(store.record(sale)).isEqualTo(Status.DONE);

        postgres.restart();

        assertThat(store.record(sale)).isEqualTo(Status.DONE);
        assertThat(store.claim(THEIRS)).isEqualTo(Status.SOLD);
        assertThat(store.record(new ItemSale(THEIRS, "2b", "Ben", 1))).isEqualTo(Status.SOLD);
        assertThat(postgres.rows("SELECT item_id, winner_name, price_cents FROM gavel_results"))
                .containsExactly("lamp|Zoë|4500");
        assertThat(store.claims()).isEmpty();
    }

    @Test
    void shouldFailWhileTheDatabaseIsDownAndThenReconnect() throws Exception {
        postgres.stop();
        try {
            assertThatThrownBy(store::check).isInstanceOf(StoreException.class).hasMessageContaining("refused");
        } finally {
            postgres.restart();
        }

        assertThat(store.check().invalidRows()).isZero();
    }

    @Test
    void shouldStayAvailableWhileAScanIsSlow() throws Exception {
        postgres.execute(
                """
                DROP TABLE gavel_items;
                CREATE VIEW gavel_items AS SELECT 'Bad' AS id, 'Slow' AS title, 1 AS start_price_cents
                  WHERE pg_advisory_xact_lock_shared(7)::text = ''""");
        try (Connection other = postgres.connect();
                Statement statement = other.createStatement()) {
            statement.execute("SELECT pg_advisory_lock(7)");

            assertThat(store.check().invalidRows()).isZero();
        }
        assertTimeoutPreemptively(Duration.ofMinutes(1), () -> {
            while (store.check().invalidRows() == 0) {
                Thread.yield();
            }
        });
    }

    @Test
    void shouldGiveUpOnALockedTable() throws Exception {
        try (Connection other = postgres.connect();
                Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("LOCK TABLE gavel_items");

            assertThatThrownBy(store::check).hasMessage("the database did not answer within 3 s");
        }
    }

    @Test
    void shouldUndoAWholeRequestThatAnotherProgramsConstraintRefuses() throws Exception {
        postgres.execute("ALTER TABLE gavel_items ADD CHECK (start_price_cents > 10)");

        String answer = store.once(
                "r1", inside -> inside.add(LAMP, "") + " " + inside.add(Item.of("pin", "Pin", null, 1, 1, null), ""));

        assertThat(answer).isEqualTo("DONE READ_ONLY");
        assertThat(store.once("r1", inside -> "again")).isEqualTo(answer);
        assertThat(search("")).isEmpty();
    }

    /** A pooler gives the session to another program as soon as a transaction ends. */
    @Test
    void shouldLeaveNoSettingInTheSession() throws Exception {
        ConnectionPool connections = new ConnectionPool(postgres.database());
        String changed = "SELECT name FROM pg_settings WHERE source = 'session' AND setting <> reset_val"
                + " AND name <> 'application_name'";

        List<String> left = connections.transact(sql -> {
            sql.rollBack();
            assertThat(sql.<String>query("SHOW statement_timeout", row -> row.getString(1)))
                    .containsExactly("3s");
            sql.update("COMMIT");
            return sql.query(changed, row -> row.getString(1));
        });
        connections.closeIdle();

        assertThat(left).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"real", "double precision", "numeric"})
    void shouldOfferEveryPriceThroughTheViewOfTheManual(String type) throws Exception {
        String view = Files.readAllLines(Path.of("../../docs/operations.md")).stream()
                .filter(line -> line.startsWith("CREATE VIEW gavel_items"))
                .findFirst()
                .orElseThrow();
        postgres.execute(
                "DROP TABLE gavel_items; CREATE TABLE products AS SELECT n AS sku, 'Thing' AS name, (n / 100.0)::"
                        + type + " AS price FROM generate_series(1, 2000000, 997) n; " + view);

        assertThat(store.skippedRows().count()).isZero();
        assertThat(postgres.rows("SELECT id FROM gavel_items WHERE id <> start_price_cents"))
                .isEmpty();
    }

    @Test
    void shouldFindThePasswordOfEachHostInPgpass(@TempDir Path folder) throws Exception {
        Path file =
                Files.writeString(folder.resolve("pgpass"), "127.0.0.1:*:postgres:gavel:" + TemporaryPostgres.PASSWORD);
        String url = postgres.url().replaceFirst("//127.0.0.1(:\\d+)", "//localhost$1,127.0.0.1$1");
        System.setProperty("org.postgresql.pgpassfile", file.toString());
        try (PostgresStore several = new PostgresStore(new PostgresConnector(new DatabaseUrl(url), null))) {
            assertThat(several.add(LAMP, "")).isEqualTo(Status.DONE);
        } finally {
            System.clearProperty("org.postgresql.pgpassfile");
        }
    }

    @ParameterizedTest
    @CsvSource({"off, on", "local, on", "remote_apply, remote_apply"})
    void shouldWaitForASynchronousStandbyWhateverTheServersDefault(String usual, String used) throws Exception {
        postgres.execute("ALTER TABLE gavel_items ADD COLUMN mode text DEFAULT current_setting('synchronous_commit')");
        DatabaseUrl url = new DatabaseUrl(postgres.url() + "&options=-c%20synchronous_commit=" + usual);

        try (PostgresStore lax = new PostgresStore(new PostgresConnector(url, TemporaryPostgres.PASSWORD))) {
            lax.add(LAMP, "");
        }

        assertThat(postgres.rows("SELECT mode FROM gavel_items")).containsExactly(used);
    }
}
