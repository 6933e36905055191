package org.gavel.node.server.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.gavel.node.cli.Program;
import org.gavel.node.cli.SimulatedHouse;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedDatabase;
import org.gavel.node.verification.simulation.SimulatedDatabase.Fate;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.status.CatalogueStatus;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerException;
import org.gavel.protocol.ledger.ResultRow;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Changes the ledger of a simulated cluster, whose database has to follow although its calls are lost or late. */
@Tag("ci")
class CorrectedResultsTest {
    private static final List<String> ITEMS = List.of("urn", "vase");

    private World world;
    private SimulatedDatabase database;
    private SimulatedClient clerk;

    private void start(long seed) {
        world = new World(seed);
        database = new SimulatedDatabase(
                world,
                seed,
                ITEMS.stream()
                        .map(id -> Item.of(id, "An item", null, 10_00, 1_00, null))
                        .toList());
        world.connect(database::executor);
        world.startNodes(6);
        until(() -> world.isSettled() && world.manager().inside().ringState().founded());
        clerk = world.newClient("Sam");
    }

    private void until(BooleanSupplier condition) {
        assertThat(world.runUntil(() -> world.manager() != null && condition.getAsBoolean(), 120_000))
                .isTrue();
    }

    private <T> T await(CompletableFuture<T> future) {
        until(future::isDone);
        return future.join();
    }

    private void sell(String itemId, String buyer, long cents) {
        String auctionId = await(clerk.start(itemId, 4_000)).auctionId();
        await(world.newClient(buyer).bid(auctionId, cents));
        world.run(60_000);
    }

    private void enter(Function<Ledger, Change> change) {
        await(clerk.client().record(change.apply(await(clerk.client().ledger())), "a slip"));
    }

    private CatalogueStatus status() {
        return await(clerk.client().status()).catalogue();
    }

    /** Returns the table once every late call has arrived. */
    private List<String> table() {
        world.run(2 * SimulatedDatabase.LATE_MS_MAX);
        return database.tables().results().stream()
                .map(sale -> sale.claim().auctionId() + " " + sale.winnerName() + " " + sale.priceCents())
                .toList();
    }

    @Test
    void shouldSellAVoidedItemAgainButNotToTwoBuyers() {
        start(1);
        sell("vase", "Berta", 25_00);
        enter(ledger -> ledger.changes().voidSale("vase-1", "vase"));
        assertThat(table()).isEmpty();
        sell("vase", "Carl", 30_00);
        assertThat(table()).containsExactly("vase-2 Carl 3000");

        assertThatThrownBy(() -> enter(ledger -> ledger.changes().reverse(1)))
                .hasMessageContaining("item 'vase' is sold in vase-2; void that sale first");
        enter(ledger -> ledger.changes().voidSale("vase-2", "vase"));
        enter(ledger -> ledger.changes().reverse(1));
        assertThat(table()).containsExactly("vase-1 Berta 2500");
        assertThat(status().conflict()).isNull();
    }

    @Test
    void shouldNotTakeAVoidBackWhileTheItemIsAuctionedAgain() {
        start(1);
        sell("vase", "Berta", 25_00);
        enter(ledger -> ledger.changes().voidSale("vase-1", "vase"));
        assertThat(table()).isEmpty();
        await(clerk.start("vase", 600_000));

        assertThatThrownBy(() -> enter(ledger -> ledger.changes().reverse(1)))
                .hasMessageContaining("is being auctioned again in vase-2");
    }

    @Test
    void shouldReportTwoSalesThatDesksRestoreAtOnceUntilOneIsVoided() {
        start(1);
        for (int sale = 1; sale <= 2; sale++) {
            String auctionId = "vase-" + sale;
            sell("vase", "Buyer" + sale, 25_00);
            enter(ledger -> ledger.changes().voidSale(auctionId, "vase"));
            assertThat(table()).isEmpty();
        }
        await(CompletableFuture.allOf(
                clerk.client().record(new Change.Reversal(1), "a slip"),
                clerk.client().record(new Change.Reversal(2), "a slip")));
        assertThat(table()).hasSize(1);
        String written = database.tables().results().get(0).claim().auctionId();
        String refused = written.equals("vase-1") ? "vase-2" : "vase-1";
        assertThat(status().conflict()).contains(refused);

        enter(ledger -> ledger.changes().voidSale(written, "vase"));
        assertThat(table()).singleElement().asString().startsWith(refused);
        assertThat(status().conflict()).isNull();
    }

    @Test
    void shouldCountACorrectionAsWaitingWhileTheDatabaseIsDown() {
        start(1);
        sell("vase", "Berta", 25_00);
        database.setDown(true);
        enter(ledger -> ledger.changes().correct("vase-1", "vase", null, null, 20_00L));
        world.run(5_000);
        assertThat(status().waitingResults()).isEqualTo(1);

        database.setDown(false);
        assertThat(table()).containsExactly("vase-1 Berta 2000");
        assertThat(status().waitingResults()).isZero();
    }

    @Test
    void shouldNotCallTheNamesErasedWhileTheDatabaseHasThem() {
        start(1);
        sell("vase", "Berta", 25_00);
        Program program = new Program();
        program.opener = new SimulatedHouse(world)::open;

        database.setDown(true);
        assertThat(program.run("erase-names", "--yes")).isEqualTo(5);
        assertThat(program.err).anyMatch(line -> line.contains("gavel_results"));

        database.setDown(false);
        assertThat(table()).singleElement().asString().doesNotContain("Berta");
        assertThat(program.run("erase-names", "--yes")).as("%s", program.err).isZero();
    }

    @Test
    void shouldWriteALaterPurchaseUnderTheGuestsNewName() {
        start(1);
        SimulatedClient berta = world.newClient("Berta");
        await(berta.bid(await(clerk.start("urn", 4_000)).auctionId(), 10_00));
        world.run(60_000);
        enter(ledger -> ledger.changes().rename(ledger.guest("Berta"), "Bertha"));
        await(berta.bid(await(clerk.start("vase", 4_000)).auctionId(), 25_00));
        world.run(60_000);

        assertThat(table()).containsExactly("urn-1 Bertha 1000", "vase-2 Bertha 2500");
    }

    static LongStream seeds() {
        long first = Long.getLong("gavel.seed", 1);
        return LongStream.range(first, first + Long.getLong("gavel.seeds", 12));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldEndWithTheLedgersResultsWhateverIsLostOrLate(long seed) {
        start(seed);
        SplittableRandom random = new SplittableRandom(seed);
        sell("urn", "Anna", 15_00);
        String vase = await(clerk.start("vase", 4_000)).auctionId();
        database.setFates(Fate.QUICK, Fate.SLOW, Fate.ANSWER_LOST, Fate.LATE, Fate.LATE);
        if (random.nextInt(4) > 0) {
            await(world.newClient("Berta").bid(vase, 25_00));
        }
        world.faults(Faults.NONE.withLoss(5).withDuplicates(5).withReordering(10));
        for (int step = 0; step < 20; step++) {
            act(random);
            world.run(random.nextLong(4_000));
        }
        world.faults(Faults.NONE);
        database.setFates(Fate.QUICK);
        world.run(60_000);
        if (random.nextBoolean()) {
            database.setFates(Fate.QUICK, Fate.QUICK, Fate.LATE);
            await(clerk.client().eraseNames());
            world.run(5_000);
            database.setFates(Fate.QUICK);
        }

        assertThat(table())
                .containsExactlyElementsOf(await(clerk.client().ledger()).rows().stream()
                        .filter(ResultRow::isSold)
                        .map(row -> row.saleId() + " " + row.buyer().name() + " " + row.priceCents())
                        .toList());
        assertThat(database.tables().claims()).isEmpty();
        assertThat(status().waitingResults()).isZero();
    }

    private void act(SplittableRandom random) {
        if (random.nextInt(8) == 0) {
            SimulatedNode manager = world.manager();
            manager.kill();
            world.restart(manager, true, true);
            until(world::isSettled);
        }
        Ledger ledger = await(clerk.client().ledger());
        String item = ITEMS.get(random.nextInt(ITEMS.size()));
        String sale = item + "-" + (ITEMS.indexOf(item) + 1);
        long cents = 1_00 * random.nextLong(10, 13);
        try {
            Change change =
                    switch (random.nextInt(5)) {
                        case 0 -> ledger.changes().voidSale(sale, item);
                        case 1 -> ledger.changes().correct(sale, item, null, null, cents);
                        case 2 -> ledger.changes().correct(sale, item, 7, "Dora", cents);
                        case 3 -> ledger.changes().exclude(sale, random.nextInt(3) == 0);
                        default ->
                            ledger.changes()
                                    .reverse(Math.max(1, ledger.entries().size()));
                    };
            until(clerk.client().record(change, "a slip")::isDone);
        } catch (LedgerException e) {
            // A random change need not fit the ledger.
        }
    }
}
