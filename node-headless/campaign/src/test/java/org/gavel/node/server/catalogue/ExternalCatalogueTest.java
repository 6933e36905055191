package org.gavel.node.server.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.catalogue.store.ItemSale;
import org.gavel.node.server.state.RingState;
import org.gavel.node.verification.simulation.MemoryItemStore;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedDatabase;
import org.gavel.node.verification.simulation.SimulatedDatabase.Fate;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.check.DatabaseCheck;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.client.status.CatalogueStatus;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A simulated cluster whose database fails at chosen moments. */
@Tag("ci")
class ExternalCatalogueTest {
    private static final long AUCTION_MS = 4_000;
    private static final ItemClaim RIVAL = new ItemClaim("vase", "rival", "vase-9", "1");

    private final World world = new World(3);
    private final SimulatedDatabase database = new SimulatedDatabase(world, 3, List.of(item("urn"), item("vase")));
    private final MemoryItemStore tables = database.tables();
    private final SimulatedClient seller = world.newClient("Sam");
    private final SimulatedClient bidder = world.newClient("Berta");

    private static Item item(String id) {
        return Item.of(id, "An item", null, 10_00, 1_00, null);
    }

    private DatabaseCheck startCluster() {
        world.connect(database::executor);
        world.startNodes(6);
        until(() -> world.isSettled() && state().founded());
        return new DatabaseCheck(world, tables);
    }

    private void until(BooleanSupplier condition) {
        assertThat(world.runUntil(() -> world.manager() != null && condition.getAsBoolean(), 60_000))
                .isTrue();
    }

    private <T> T await(CompletableFuture<T> future) {
        until(future::isDone);
        return future.join();
    }

    private RingState state() {
        return world.manager().inside().ringState();
    }

    private CatalogueStatus status() {
        return await(seller.client().status()).catalogue();
    }

    private List<String> listed() {
        return await(seller.client().list()).items().stream().map(ItemInfo::id).toList();
    }

    private String start(String itemId) {
        return await(seller.start(itemId, AUCTION_MS)).auctionId();
    }

    private void sellVaseWhileTheDatabaseIsDown() {
        String auctionId = start("vase");
        database.setDown(true);
        await(bidder.bid(auctionId, 25_00));
        until(() -> state().items().external().waitingResults() == 1);
    }

    @Test
    void shouldKeepAResultThroughAnOutageAndAFailoverAndWriteItOnce() throws MalformedException {
        DatabaseCheck check = startCluster();
        sellVaseWhileTheDatabaseIsDown();
        assertThat(status().problem()).isEqualTo("the connection was refused");
        assertThat(status().downSinceMs()).isPositive();
        assertThat(status().waitingResults()).isEqualTo(1);
        assertThatThrownBy(() -> start("urn")).hasMessageContaining("database is unavailable (the connection was");
        assertThatThrownBy(() -> start("vase")).hasMessageContaining("was sold in vase-1");
        RingState restored = new RingState();
        restored.restore(state().snapshot());
        assertThat(restored.items().external().obligations())
                .isEqualTo(state().items().external().obligations());

        database.setFates(Fate.ANSWER_LOST);
        database.setDown(false);
        world.manager().kill();
        world.run(10_000);
        database.setFates(Fate.QUICK);
        until(check::isSettled);

        assertThat(tables.results()).singleElement().satisfies(sale -> {
            assertThat(sale.winnerName()).isEqualTo("Berta");
            assertThat(sale.priceCents()).isEqualTo(25_00);
        });
        assertThat(state().items().all()).isEmpty();
        assertThat(status().isAvailable()).isTrue();
        assertThat(listed()).containsExactly("urn");
        assertThatThrownBy(() -> start("vase")).hasMessageContaining("was sold in vase-1");
    }

    @Test
    void shouldNotCallTheDatabaseAvailableBeforeANewManagerHasReachedIt() {
        startCluster();
        database.setFates(Fate.ANSWER_LOST);
        SimulatedNode first = world.manager();
        first.kill();
        until(() -> world.manager() != first);

        for (int poll = 0; poll < 50; poll++) {
            assertThat(status().isAvailable()).isFalse();
            world.run(100);
        }
        assertThat(status().downSinceMs()).isPositive();
    }

    @Test
    void shouldStartASaleOfManyLotsWhileTheDatabaseIsDown() {
        database.setDown(true);
        startCluster();
        SaleTerms terms = new SaleTerms(SaleWay.LIVE, 0, 0, 0, 0, "", Steps.USUAL);
        assertThat(await(seller.startSale(SaleRequest.of("evening", "Evening", terms)))
                        .auctionId())
                .isEqualTo("evening-1");
        assertThat(state().items().external().obligations()).isEmpty();
    }

    @Test
    void shouldKeepTheClaimOfAnAuctionThatLostItsNodesUntilItIsReleased() {
        DatabaseCheck check = startCluster();
        world.startNodes(4);
        until(() -> world.isSettled() && world.manager() == world.nodes().get(9));
        String auctionId = start("vase");
        world.followers(auctionId).forEach(SimulatedNode::terminate);
        world.active(auctionId).terminate();
        world.run(20_000);
        assertThat(tables.claims()).hasSize(1);
        await(seller.client().release("vase"));
        assertThat(start("vase")).isEqualTo("vase-2");
        until(check::isSettled);
        assertThat(tables.claims()).extracting(ItemClaim::auctionId).containsExactly("vase-2");
    }

    @Test
    void shouldNotElectIfARivalClaimsTheItemAfterItWasFound() {
        DatabaseCheck check = startCluster();
        CompletableFuture<?> start = seller.start("vase", AUCTION_MS);
        until(() -> state().items().item("vase").isPresent());
        tables.claim(RIVAL);
        assertThatThrownBy(() -> await(start)).hasMessageContaining("another cluster has claimed its item");
        until(check::isSettled);
        assertThat(tables.claims()).containsExactly(RIVAL);
        assertThatThrownBy(() -> start("vase")).hasMessageContaining("vase-9 of cluster instance rival");
    }

    @Test
    void shouldNotAuctionAnItemOnTermsThatChangedAfterItWasFound() {
        startCluster();
        CompletableFuture<?> start = seller.start("vase", AUCTION_MS);
        until(() -> state().items().item("vase").isPresent());
        tables.edit(item("vase").withPrices(99_00L, null), null);
        assertThatThrownBy(() -> await(start)).hasMessageContaining("changed in the meantime");
        assertThat(state().directory()
                        .auction(start("vase"))
                        .orElseThrow()
                        .assignment()
                        .item()
                        .startPriceCents())
                .isEqualTo(99_00);
    }

    @Test
    void shouldLeaveNoClaimIfItTakesEffectAfterTheAuctionLapsed() {
        DatabaseCheck check = startCluster();
        CompletableFuture<?> start = seller.start("vase", AUCTION_MS);
        until(() -> state().items().item("vase").isPresent());
        ItemClaim claim = state().items().external().obligations().get(0).claim();
        database.setDown(true);
        assertThatThrownBy(() -> await(start)).hasMessageContaining("did not confirm the claim");
        database.setDown(false);
        until(check::isSettled);
        tables.claim(claim);
        assertThat(tables.claims()).isEmpty();
        assertThat(listed()).containsExactly("urn", "vase");
    }

    @Test
    void shouldReportAResultThatLostToAnotherAfterItsClaimWasFreed() {
        world.connect(database::executor);
        world.startNodes(6);
        sellVaseWhileTheDatabaseIsDown();
        tables.release(tables.claims().get(0));
        ItemSale rivals = new ItemSale(RIVAL, "1", "Rita", 11_00);
        tables.record(rivals);
        database.setDown(false);
        until(() -> state().items().external().waitingResults() == 0);
        assertThat(tables.results()).containsExactly(rivals);
        assertThat(status().conflict()).contains("vase-1 was not written");
    }

    @Test
    void shouldEraseTheWinnersNameFromAWaitingResultAndStillWriteIt() {
        startCluster();
        sellVaseWhileTheDatabaseIsDown();
        until(() -> state().directory().auctions().get(0).freed());
        await(seller.client().eraseNames());
        assertThat(new String(state().snapshot(), StandardCharsets.UTF_8)).doesNotContain("Berta");
        database.setDown(false);
        until(() -> !tables.results().isEmpty());
        assertThat(tables.results().get(0).winnerName()).isNotBlank().isNotEqualTo("Berta");
    }

    @Test
    void shouldAuctionANewRowWithinFiveSeconds() {
        startCluster();
        long insertedMs = world.nowMs();
        tables.add(item("zither"), "");

        assertThat(start("zither")).startsWith("zither-");
        assertThat(world.nowMs() - insertedMs).isLessThan(5_000);
    }

    @Test
    void shouldReportAnInvalidRowAndRefuseToAuctionIt() {
        startCluster();
        tables.add(Item.of("bad", "Bad", null, -1, 1, null), "");
        world.run(2 * ExternalCatalogue.CHECK_MS);
        assertThat(status().invalidRowCount()).isEqualTo(1);
        assertThat(status().invalidRows()).singleElement().asString().contains("bad", "negative");
        assertThat(listed()).containsExactly("urn", "vase");
        assertThatThrownBy(() -> start("bad"))
                .hasMessageContaining("is not valid")
                .hasMessageNotContaining("Cents");
        assertThatThrownBy(() -> start("unreadable")).hasMessageContaining("'gavel-node catalogue check' lists");
    }

    @Test
    void shouldKeepResultsUnderAManagerWithoutTheDatabase() {
        DatabaseCheck check = startCluster();
        sellVaseWhileTheDatabaseIsDown();
        world.connect(host -> null);
        world.startNodes(1);
        until(() -> world.manager() == world.nodes().get(6));
        database.setDown(false);
        world.run(2 * ExternalCatalogue.CHECK_MS);
        assertThat(status().problem()).contains("was started without --catalogue");
        assertThat(world.manager().inside().catalogueMismatch()).contains("without --catalogue");
        assertThat(world.nodes().get(0).inside().catalogueMismatch()).isEmpty();
        assertThat(status().waitingResults()).isEqualTo(1);
        world.manager().terminate();
        until(check::isSettled);
        assertThat(check.judge()).isEqualTo(1);
    }

    @Test
    void shouldSayThatAClusterWithTheBuiltInCatalogueIgnoresTheDatabase() {
        world.startNodes(4);
        until(() -> world.isSettled() && state().founded());
        assertThat(status()).isNull();
        world.connect(database::executor);
        world.startNodes(1);
        until(() -> world.manager() == world.nodes().get(4));
        assertThat(status().problem()).contains("ignores --catalogue");
        assertThat(world.manager().inside().catalogueMismatch()).contains("ignores --catalogue");
        assertThat(world.nodes().get(0).inside().catalogueMismatch()).isEmpty();
        start(listed().get(0));
        assertThat(tables.claims()).isEmpty();
    }
}
