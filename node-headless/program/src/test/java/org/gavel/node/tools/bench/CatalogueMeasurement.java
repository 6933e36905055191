package org.gavel.node.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.gavel.node.catalogue.postgres.PostgresStore;
import org.gavel.node.catalogue.postgres.TemporaryPostgres;
import org.gavel.node.client.GavelClient;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.ItemQuery;
import org.junit.jupiter.api.Test;

/**
 * Measures searches from a client through a node process to PostgreSQL, and that node's memory. The view has integer
 * IDs and numeric prices, so no index helps it. The build does not run this class.
 */
class CatalogueMeasurement {
    private static final int PAGE = 50;
    private static final int WARM_UPS = 3;
    private static final int ROUNDS = 15;
    private static final long READY_NS = TimeUnit.SECONDS.toNanos(30);
    /** In /proc/PID/stat, counted from the state: the user time of ended children. Their system time follows. */
    private static final int CHILDREN_USER_FIELD = 13;

    private static final long TICK_MS = 10;
    private static final String NO_MATCH = "zeppelin";
    private static final String NO_MATCH_BEYOND_ASCII = "größe";
    private static final List<String> TEXTS = List.of("", "brass", "number 777", NO_MATCH, NO_MATCH_BEYOND_ASCII);

    private static final String STOCK =
            """
            CREATE TABLE stock AS SELECT n AS sku,
              (ARRAY['Brass', 'Oak', 'Silver', 'Glass'])[n % 4 + 1] || ' thing number ' || n AS name,
              'As good as new, but the box is missing. Reference ' || md5(n::text) AS details,
              (n % 500 + 0.5)::numeric(8, 2) AS price
            FROM generate_series(1, ROWS) n;
            """;
    private static final String TABLE =
            "INSERT INTO gavel_items SELECT 'item-' || sku, name, details, price * 100 FROM stock";
    private static final String VIEW =
            """
            DROP TABLE gavel_items;
            CREATE VIEW gavel_items AS
              SELECT sku AS id, name AS title, details AS description, price * 100 AS start_price_cents FROM stock""";

    @Test
    void measure() throws Exception {
        try (TemporaryPostgres postgres = TemporaryPostgres.start()) {
            measure(postgres, "table", TABLE, 1_000);
            measure(postgres, "table", TABLE, 100_000);
            measure(postgres, "view", VIEW, 100_000);
        }
    }

    private static void measure(TemporaryPostgres postgres, String kind, String items, int rows) throws Exception {
        postgres.clear();
        try (PostgresStore store = new PostgresStore(postgres.database())) {
            store.init();
        }
        postgres.execute(STOCK.replace("ROWS", Integer.toString(rows)) + items);
        postgres.execute("VACUUM ANALYZE");
        List<String> options = List.of(
                "--catalogue=" + postgres.url(),
                "--catalogue-password-file=" + postgres.passwordFile(),
                "--founders=1");
        try (BenchGroup group = new BenchGroup(JvmLauncher.current(), JvmFlags.SMALL_FOOTPRINT, options, null, false);
                GavelClient client = group.client("searcher", Bench.BIDDER)) {
            LocalNode manager = group.startNode();
            long startNs = System.nanoTime();
            while (client.list(ItemQuery.of("", 1)).get().items().isEmpty()) {
                assertThat(System.nanoTime() - startNs).as("the wait for items").isLessThan(READY_NS);
            }
            for (String text : TEXTS) {
                long cpuBeforeMs = databaseCpuMs(postgres);
                long[] ms = search(client, text);
                System.out.printf(
                        Locale.ROOT,
                        "%s of %d rows, '%s': median %d ms, maximum %d ms, database CPU %d ms%n",
                        kind,
                        rows,
                        text,
                        ms[ms.length / 2],
                        ms[ms.length - 1],
                        (databaseCpuMs(postgres) - cpuBeforeMs) / (WARM_UPS + ROUNDS));
            }
            System.out.printf(
                    Locale.ROOT,
                    "%s of %d rows: %d MB resident%n",
                    kind,
                    rows,
                    Machine.residentKb(manager.pid()) / 1024);
        }
    }

    /** Returns the CPU time of all the server's processes, including ended ones. Other load hardly changes it. */
    private static long databaseCpuMs(TemporaryPostgres postgres) throws IOException {
        ProcessHandle server = postgres.process();
        String stat = Files.readString(Path.of("/proc/" + server.pid() + "/stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        long endedTicks = Long.parseLong(fields[CHILDREN_USER_FIELD]) + Long.parseLong(fields[CHILDREN_USER_FIELD + 1]);
        return endedTicks * TICK_MS
                + server.children()
                        .flatMap(child -> child.info().totalCpuDuration().stream())
                        .mapToLong(Duration::toMillis)
                        .sum();
    }

    /** Returns the sorted durations. */
    private static long[] search(GavelClient client, String text) throws Exception {
        long[] ms = new long[WARM_UPS + ROUNDS];
        for (int i = 0; i < ms.length; i++) {
            long startNs = System.nanoTime();
            AuctionList list = client.list(ItemQuery.of(text, PAGE)).get();
            ms[i] = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            assertThat(list.catalogue().problem()).isNull();
            assertThat(list.items().isEmpty()).isEqualTo(text.equals(NO_MATCH) || text.equals(NO_MATCH_BEYOND_ASCII));
        }
        return Arrays.stream(ms).skip(WARM_UPS).sorted().toArray();
    }
}
