package org.gavel.node.server.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.node.server.catalogue.Author;
import org.gavel.node.server.catalogue.BuiltInCatalogue;
import org.gavel.node.server.catalogue.Catalogue;
import org.gavel.node.server.catalogue.CatalogueContract;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.items.ItemCommand;
import org.gavel.node.server.state.items.ItemStock;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.ImportResult;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the catalogue's contract against the ring's state, and tests the limits of the built-in catalogue. */
class BuiltInCatalogueTest extends CatalogueContract {
    private final RingLab lab = new RingLab();
    private final Queue<RingCommand> proposed = new ArrayDeque<>();
    private final BuiltInCatalogue catalogue = new BuiltInCatalogue(() -> lab.state, proposed::add);
    private int requests;

    @BeforeEach
    void startEmpty() {
        lab.install(RingLab.ring(5));
        lab.say(ItemCommand.Catalogue.of(List.of()));
    }

    @AfterEach
    void checkThatASnapshotKeepsEverything() throws MalformedException {
        RingState restored = new RingState();
        restored.restore(lab.state.snapshot());
        assertThat(restored.snapshot()).isEqualTo(lab.state.snapshot());
        assertThat(restored.items().hasCatalogue()).isTrue();
        assertThat(restored.hasUsersData()).isEqualTo(lab.state.hasUsersData());
    }

    @Override
    protected Catalogue catalogue() {
        return catalogue;
    }

    @Override
    protected <T> T await(CompletableFuture<T> future) {
        while (!proposed.isEmpty()) {
            RingCommand command = proposed.remove();
            lab.say(command);
            catalogue.onApplied(command);
        }
        assertThat(future).isDone();
        return future.join();
    }

    @Override
    protected void startAuction(String itemId) {
        String auctionId =
                lab.say(RingLab.claim(itemId, "start" + ++requests, 2, 3, 4)).auctionId();
        assertThat(lab.say(new DirectoryCommand.Activated(auctionId, 1, new Uid(2), List.of()))
                        .accepted())
                .isTrue();
    }

    @Override
    protected void endAuction(String itemId, boolean sold) {
        String auctionId = lab.state.items().item(itemId).orElseThrow().auctionId();
        lab.say(new DirectoryCommand.Settle(auctionId, RingLab.closed(sold), ""));
        lab.say(new DirectoryCommand.Freed(auctionId));
    }

    private ImportResult importLots(int from, int count) {
        List<Item> lots = IntStream.range(from, from + count)
                .mapToObj(i -> Item.of("lot" + i, "Lot", null, 1, 1, null))
                .toList();
        return await(catalogue.importAll(new Author("import" + ++requests, "", new Uid(7)), lots));
    }

    private void sell(int lot) {
        startAuction("lot" + lot);
        endAuction("lot" + lot, true);
    }

    @Test
    void shouldRefuseAWholeImportThatDoesNotFit() {
        importLots(0, ItemCatalogue.ITEMS_MAX - 1);
        assertThatThrownBy(() -> importLots(5_000, 2)).hasMessageContaining("room for 1 more, not 2");
        assertThat(lab.state.items().all()).hasSize(ItemCatalogue.ITEMS_MAX - 1);
        assertThat(importLots(0, ItemCatalogue.ITEMS_MAX).added()).hasSize(1);
        assertThatThrownBy(() -> importLots(5_000, 1)).hasMessageContaining("1000 unsold items and is full");
    }

    @Test
    void shouldMakeRoomByForgettingTheItemsThatWereSoldFirst() {
        importLots(0, 1_000);
        IntStream.range(0, 1_000).forEach(i -> sell(999 - i));
        assertThat(importLots(1_000, 1_000).added()).hasSize(1_000);
        sell(1_000);
        assertThat(importLots(2_000, 1).added()).hasSize(1);
        assertThat(lab.state.items().all()).hasSize(ItemCatalogue.ITEMS_MAX + ItemStock.SOLD_MAX);
        assertThat(lab.state.items().item("lot999")).isEmpty();
        assertThat(lab.state.items().item("lot0")).isPresent();
    }

    @Test
    void shouldNotDissolveARingWhoseItemsWereChanged() {
        importLots(0, 1);
        assertThat(lab.say(new ClusterCommand.Dissolve("another ring")).accepted())
                .isFalse();
    }

    @Test
    void shouldKeepAnEmptyCatalogueUnlessAnOlderVersionWroteIt() {
        RingCommand samples = ItemCommand.Catalogue.of(ItemCatalogue.samples().items());
        assertThat(lab.say(samples).accepted()).isFalse();
        RingLab old = new RingLab();
        old.say("{\"type\":\"catalogue\",\"items\":[]}".getBytes(StandardCharsets.UTF_8));
        assertThat(old.say(samples).accepted()).isTrue();
    }
}
