package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.money.Money;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a catalogue of the maximum size, with the longest texts and the characters that take the most bytes to encode.
 */
@Tag("ci")
class LargeCatalogueTest {
    private static final int ITEMS = ItemCatalogue.ITEMS_MAX;

    private static List<Item> items(String letter) {
        List<Item> items = new ArrayList<>();
        for (int i = 0; i < ITEMS; i++) {
            String id = String.format("%0" + Item.ID_CHARS_MAX + "d", i);
            items.add(Item.of(
                    id,
                    letter.repeat(Item.TITLE_CHARS_MAX / letter.length()),
                    letter.repeat(Item.DESCRIPTION_CHARS_MAX / letter.length()),
                    Money.AMOUNT_CENTS_MAX,
                    Money.AMOUNT_CENTS_MAX,
                    Money.AMOUNT_CENTS_MAX));
        }
        return items;
    }

    @ParameterizedTest
    @ValueSource(strings = {"'", "\"", "\u65e5"})
    void shouldListAllItemsWhateverTheirText(String letter) {
        List<Item> items = items(letter);
        SimulatedCluster cluster =
                new SimulatedCluster(TestSeed.or(1)).items(items).start(4);
        cluster.settle();
        Bidder ada = cluster.bidder("ada");
        assertThat(cluster.await("the list arrives", ada.client.list(), 5_000).items())
                .extracting(ItemInfo::description)
                .hasSize(ITEMS)
                .containsOnly(items.get(0).description());
        String last = items.get(ITEMS - 1).id();
        cluster.await(
                "the last one can be sold",
                ada.client.start(new StartRequest(last, 60_000, "ada", null, null, false, null)),
                10_000);
        ClusterStatus status = cluster.await("the status arrives", ada.client.status(), 5_000);
        assertThat(status.auctions()).singleElement().satisfies(auction -> assertThat(auction.title())
                .isEqualTo(items.get(0).title()));
    }
}
