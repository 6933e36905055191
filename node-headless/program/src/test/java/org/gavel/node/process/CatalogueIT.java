package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.gavel.node.catalogue.postgres.TemporaryPostgres.PASSWORD;
import static org.gavel.node.process.ProcessCluster.await;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gavel.node.catalogue.postgres.TemporaryPostgres;
import org.gavel.node.client.GavelClient;
import org.gavel.node.process.StockSellers.Sale;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.client.status.CatalogueStatus;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs real nodes against a real PostgreSQL, and makes both fail. */
@Tag("release")
class CatalogueIT {
    private static final int AUCTIONS = 200;
    /** A manager and two groups of four. */
    private static final int NODES = 9;

    /** An auction of this length ends only when the test ends it. */
    private static final long HOUR_MS = 3_600_000;

    private static final String RESULTS = "SELECT item_id, winner_name, price_cents FROM gavel_results";
    private static final String OPEN_CLAIMS =
            "SELECT item_id FROM gavel_claims WHERE held AND item_id NOT IN (SELECT item_id FROM gavel_results)";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private TemporaryPostgres database;

    @BeforeEach
    void createTables() throws Exception {
        database = TemporaryPostgres.start();
        ProcessCluster.Ended init = ProcessCluster.runPlain(
                folder,
                "catalogue",
                "init",
                database.url(),
                "--catalogue-password-file",
                database.passwordFile().toString());
        assertThat(init.exitCode()).as(init.err()).isZero();
    }

    @AfterEach
    void stopDatabase() {
        if (database != null) {
            database.close();
        }
    }

    private void insertLots(int count) throws Exception {
        database.execute("INSERT INTO gavel_items (id, title, start_price_cents) "
                + "SELECT 'lot' || n, 'Lot ' || n, 500 FROM generate_series(1, " + count + ") n");
    }

    @Test
    void shouldRecordEachOfTwoHundredSalesOnceThroughFailures() throws Exception {
        insertLots(AUCTIONS);
        List<String> items = database.rows("SELECT id FROM gavel_items");
        try (DatabaseCluster north = new DatabaseCluster(database, folder.resolve("north"), false);
                DatabaseCluster south = new DatabaseCluster(database, folder.resolve("south"), false);
                StockSellers sellers = new StockSellers()) {
            north.start(NODES);
            south.start(NODES);
            List<GavelClient> rivals =
                    List.of(north.cluster().client("rival"), south.cluster().client("rival"));
            for (GavelClient rival : rivals) {
                Eventually.USUALLY.holds(
                        "the manager has connected",
                        () -> !await(rival.list()).items().isEmpty());
            }
            raceFor(items.get(0), rivals);
            raceFor(items.get(1), rivals);
            sellers.sell(north.cluster(), items, 2);
            sellers.sell(south.cluster(), items, 2);

            sellers.awaitSales(25);
            north.killManager();
            sellers.awaitSales(50);
            database.restart();
            sellers.awaitSales(75);
            south.killManager();
            sellers.awaitSales(100);
            database.stop();
            awaitOutage(north.cluster().client("observer"));
            north.killManager();
            south.killManager();
            database.restart();
            sellers.awaitSales(150);
            north.killManager();
            database.restart();
            sellers.awaitSales(AUCTIONS);
            sellers.awaitEnd();

            awaitNothingPending(north.cluster());
            awaitNothingPending(south.cluster());
            List<Sale> sales = sellers.sales();
            assertThat(sales).extracting(Sale::item).containsExactlyInAnyOrderElementsOf(items);
            assertThat(sales).extracting(Sale::cluster).contains(north.cluster(), south.cluster());
            assertThat(database.rows(RESULTS))
                    .containsExactlyInAnyOrderElementsOf(
                            sales.stream().map(Sale::row).toList());
            assertThat(await(south.cluster().client("observer").list()).items()).isEmpty();
            assertThat(sellers.unansweredStarts()).as("unanswered starts").isEmpty();
        }
    }

    /** Asks both clusters for an item at the same moment. Nobody bids, so the item must become available again. */
    private void raceFor(String item, List<GavelClient> sellers) throws Exception {
        List<CompletableFuture<StartResult>> starts = sellers.stream()
                .map(seller -> seller.start(StartRequest.of(item, HOUR_MS)))
                .toList();
        List<Integer> winners = new ArrayList<>();
        for (int i = 0; i < starts.size(); i++) {
            if (await(starts.get(i).handle((result, thrown) -> thrown)) == null) {
                winners.add(i);
            } else {
                assertThatThrownBy(starts.get(i)::join).hasCauseInstanceOf(RefusedException.class);
            }
        }
        assertThat(winners).as("auctions of " + item).hasSize(1);
        end(sellers.get(winners.get(0)), starts.get(winners.get(0)).join().auctionId());
    }

    private static void end(GavelClient seller, String auction) throws Exception {
        assertThat(await(seller.say(auction, SaleWord.endEarly())).accepted()).isTrue();
    }

    @Test
    void shouldReportAnOutageAndWriteTheWaitingResultAfterwards() throws Exception {
        insertLots(1_200);
        try (DatabaseCluster shop = new DatabaseCluster(database, folder.resolve("shop"), true)) {
            shop.start(6);
            ProcessCluster cluster = shop.cluster();
            GavelClient seller = cluster.client("seller");
            GavelClient bidder = cluster.client("mika");
            // A list has no items while the manager is still connecting to the database.
            Eventually.USUALLY.holds(
                    "the first page is listed", () -> await(seller.list()).hasMore());

            database.execute("INSERT INTO gavel_items (id, title, start_price_cents) "
                    + "VALUES ('zither', 'Alpine zither', 4000), ('bad-price', 'Bad price', -1)");
            String auction =
                    await(seller.start(StartRequest.of("zither", HOUR_MS))).auctionId();

            database.stop();
            assertThat(await(bidder.bid(auction, 55_00, null)).accepted()).isTrue();
            end(seller, auction);
            awaitWaitingResult(seller);
            shop.killManager();
            awaitWaitingResult(seller);
            Eventually.USUALLY.holds(
                    "a new manager reports the outage", () -> catalogue(seller).downSinceMs() > 0);
            assertThat(awaitOutput(cluster, "status", "1 result is waiting")).contains("(unavailable since ");
            Eventually.USUALLY.holds("the metrics report the outage", () -> shop.metrics()
                    .lines()
                    .toList()
                    .containsAll(List.of("gavel_catalogue_up 0.0", "gavel_catalogue_results_waiting 1.0")));
            assertThatThrownBy(() -> await(seller.start(StartRequest.of("lot1", 1_000))))
                    .hasCauseInstanceOf(RefusedException.class);

            database.restart();
            awaitNothingPending(cluster);
            assertThat(database.rows(RESULTS)).containsExactly("zither|mika|5500");
            // The restarted node may take over at any moment, and then has to connect first.
            assertThat(awaitOutput(cluster, "list", "there are more items")).doesNotContain("bad-price");
            assertThat(awaitOutput(cluster, "status", "skipped: "))
                    .containsPattern("skipped: .*bad-price")
                    .doesNotContain("unavailable", "waiting");
            assertPasswordIsHidden(shop);
        }
    }

    private static void awaitOutage(GavelClient client) throws Exception {
        Eventually.USUALLY.holds(
                "status reports the outage", () -> !catalogue(client).isAvailable());
    }

    private static void awaitWaitingResult(GavelClient client) throws Exception {
        awaitOutage(client);
        Eventually.USUALLY.holds("a result waits", () -> catalogue(client).waitingResults() == 1);
    }

    private String awaitOutput(ProcessCluster cluster, String command, String text) {
        return Eventually.USUALLY.sees(
                "'" + text + "' is printed", () -> cluster.run(folder, command).out(), out -> out.contains(text));
    }

    private static CatalogueStatus catalogue(GavelClient client) throws Exception {
        return await(client.status()).catalogue();
    }

    /** Waits until no auction runs, every result is written and every other claim is released. */
    private void awaitNothingPending(ProcessCluster cluster) throws Exception {
        GavelClient client = cluster.client("auditor");
        Eventually.USUALLY.holds(
                "all auctions end", () -> await(client.list()).auctions().isEmpty());
        Eventually.USUALLY.holds("the database is back", () -> catalogue(client).isAvailable());
        Eventually.USUALLY.holds(
                "all results are written", () -> catalogue(client).waitingResults() == 0);
        Eventually.USUALLY.holds(
                "no claim is left", () -> database.rows(OPEN_CLAIMS).isEmpty());
    }

    /** The folder holds the nodes' standard error and data, and the output of every command. */
    private void assertPasswordIsHidden(DatabaseCluster shop) throws Exception {
        assertThat(shop.metrics()).doesNotContain(PASSWORD);
        for (LocalNode node : shop.cluster().processes().living()) {
            assertThat(node.handle().info().commandLine().orElseThrow())
                    .contains("--catalogue")
                    .doesNotContain(PASSWORD);
        }
        shop.cluster().processes().close();
        assertThat(folder.resolve("shop/node1.err")).isNotEmptyFile();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).contains(PASSWORD))
                        .as("the password is in " + file)
                        .isFalse();
            }
        }
    }
}
