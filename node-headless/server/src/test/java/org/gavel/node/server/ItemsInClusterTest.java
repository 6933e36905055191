package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.ImportResult;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.client.requests.ItemCalls;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests changes of the built-in catalogue on nodes that crash, from a client's point of view. */
class ItemsInClusterTest {
    private static final NewItem VASE = new NewItem(null, "Blue vase", null, 10_00, 1_00, null, null, null);

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1)).lasting();
    private final Bidder anna = cluster.bidder("anna");
    private final ItemCalls items = anna.client.items();

    private <T> T await(CompletableFuture<T> answer) {
        return cluster.await("an answer", answer, 30_000);
    }

    private List<String> search(String text) {
        return await(items.list(ItemQuery.of(text, 100))).items().stream()
                .map(ItemInfo::id)
                .toList();
    }

    private static List<Item> lots(int from, int count, String letter) {
        String title = "L" + letter.repeat(Item.TITLE_CHARS_MAX - 1);
        String description = letter.repeat(Item.DESCRIPTION_CHARS_MAX);
        return IntStream.range(from, from + count)
                .mapToObj(i -> Item.of("lot" + i, title, description, 1, 1, null))
                .toList();
    }

    @Test
    void shouldAuctionAnAddedItemOnItsEditedTerms() {
        cluster.start(6).settle();
        String id = await(items.add(VASE)).id();
        await(items.edit(id, new ItemEdit(null, null, 70_00L, null, null, false, null, false, null)));
        String auctionId = cluster.startAuction(anna, id, 10_000).auctionId();
        assertThat(cluster.refusal(items.remove(id))).contains("belongs to auction " + auctionId);
        Bidder bert = cluster.bidder("bert");
        assertThat(cluster.bid(bert, auctionId, 69_00).accepted()).isFalse();
        assertThat(cluster.bid(bert, auctionId, 70_00).accepted()).isTrue();
        cluster.run(60_000);
        assertThat(cluster.refusal(items.remove(id))).contains("was sold in " + auctionId);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void shouldChangeOnceWhenTheManagerCrashesDuringTheRequests(int afterMs) {
        cluster.start(5).settle();
        search("");
        CompletableFuture<ItemInfo> added = items.add(VASE);
        CompletableFuture<Void> removed = items.remove("lamp");
        CompletableFuture<ImportResult> imported = items.importAll(List.of(VASE.withId("urn"), VASE.withId("globe")));
        cluster.run(afterMs);
        cluster.inm().host.crash();
        assertThat(await(added).id()).isEqualTo("blue-vase");
        await(removed);
        assertThat(await(imported)).isEqualTo(new ImportResult(List.of("urn"), List.of("globe")));
        assertThat(search("vase")).containsExactlyInAnyOrder("blue-vase", "urn");
        assertThat(search("lamp")).isEmpty();
    }

    @Test
    void shouldKeepChangesThroughAPowerCut() {
        cluster.start(3).settle();
        await(items.add(VASE));
        await(items.remove("lamp"));
        List<String> before = search("");
        cluster.losePower(cluster.alive(), 5_000);
        cluster.settle();
        assertThat(search("")).isEqualTo(before).endsWith("blue-vase").doesNotContain("lamp");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNotRefillAnEmptyCatalogueFromTheNextManager(boolean startsEmpty) {
        List<Item> own = List.of(VASE.withId("vase"));
        cluster.items(startsEmpty ? List.of() : own).start(3).settle();
        search("").forEach(id -> await(items.remove(id)));
        cluster.items(own).startNode(0x7fff_ffff_ffff_ffffL);
        cluster.run(20_000);
        assertThat(cluster.inm().uid().value()).isEqualTo(0x7fff_ffff_ffff_ffffL);
        assertThat(search("")).isEmpty();
    }

    @Test
    void shouldSearchButNotChangeWithoutAQuorum() {
        cluster.start(3).settle();
        await(items.add(VASE));
        cluster.run(2_000);
        SimulatedCluster.Running survivor = cluster.idle().get(0);
        cluster.alive().stream().filter(node -> node != survivor).forEach(node -> node.host.powerOff());
        cluster.run(15_000);
        assertThat(search("VASE")).containsExactly("blue-vase");
        assertThat(cluster.refusal(items.add(VASE))).contains("read-only");
    }

    @Test
    void shouldRefuseInvalidRequestsAndChangeNothing() {
        cluster.start(3).settle();
        List<String> before = search("");
        assertThat(cluster.refusal(items.importAll(List.of(VASE.withId("a"), VASE.withId("A")))))
                .startsWith("item 2:");
        assertThat(cluster.refusal(items.importAll(List.of(VASE.withId("a"), VASE.withId("a")))))
                .startsWith("item 2:");
        assertThat(cluster.refusal(
                        items.edit("lamp", new ItemEdit(null, null, -1L, null, null, false, null, false, null))))
                .contains("negative");
        assertThat(cluster.refusal(items.remove("x".repeat(500)))).startsWith("there is no item");
        assertThat(cluster.refusal(items.list(ItemQuery.of("", 0)))).contains("1 to 1000");
        assertThat(cluster.refusal(items.list(ItemQuery.ALL.after("lamp")))).contains("no such page");
        assertThat(search("")).isEqualTo(before);
    }

    @Test
    void shouldImportAndListAFullCatalogueOfTheLongestTexts() {
        cluster.items(List.of()).start(3).settle();
        assertThat(await(items.importAll(lots(0, 1_000, "\""))).added()).hasSize(1_000);
        AuctionList list = await(anna.client.list());
        assertThat(list.items()).hasSize(1_000);
        assertThat(list.hasMore()).isFalse();
        assertThat(cluster.refusal(items.add(VASE))).contains("is full");
    }

    /** JSON needs seven bytes for a line separator in a message, which is more than for any other character. */
    @Test
    @Tag("ci")
    void shouldShortenAPageThatWouldNotFitInAMessage() {
        cluster.items(List.of()).start(3).settle();
        assertThat(cluster.refusal(items.importAll(lots(0, 1_000, "\u2028")))).contains("split the list");
        await(items.importAll(lots(0, 500, "\u2028")));
        await(items.importAll(lots(500, 500, "\u2028")));
        AuctionList first = await(anna.client.list());
        List<ItemInfo> all = new ArrayList<>(first.items());
        assertThat(first.hasMore()).isTrue();
        all.addAll(await(items.list(ItemQuery.ALL.after(first.next()))).items());
        assertThat(all).hasSize(1_000).doesNotHaveDuplicates();
    }
}
