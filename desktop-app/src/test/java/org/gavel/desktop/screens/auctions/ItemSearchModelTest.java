package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionListBuilder.aList;

import java.util.Arrays;
import java.util.List;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.status.CatalogueStatus;
import org.junit.jupiter.api.Test;

class ItemSearchModelTest {
    private final FakeHouse house = new FakeHouse();
    private long nowMs;
    private final ItemSearchModel model = new ItemSearchModel(() -> house, Runnable::run, () -> nowMs);

    private static ItemInfo item(String id) {
        return new ItemInfo(id, id, null, 100, 100, null, null, null, false);
    }

    private static AuctionList page(String next, String... ids) {
        List<ItemInfo> items = Arrays.stream(ids).map(ItemSearchModelTest::item).toList();
        return aList(items, List.of()).next(next).build();
    }

    private void pass(long ms) {
        nowMs += ms;
        model.tick(null);
    }

    private FakeHouse.Search last() {
        return house.searches.get(house.searches.size() - 1);
    }

    private void answer(AuctionList list) {
        pass(ItemSearchModel.REFRESH_MS);
        last().answer().complete(list);
    }

    private List<String> titles() {
        return model.rows().stream().map(ItemSearchModel.Row::title).toList();
    }

    @Test
    void shouldSearchOnceWhenTheUserStopsTyping() {
        for (String typed : List.of("v", "va", "vas")) {
            model.search(typed);
            pass(ItemSearchModel.DEBOUNCE_MS - 1);
        }
        assertThat(house.searches).isEmpty();

        pass(1);
        pass(ItemSearchModel.REFRESH_MS);

        assertThat(house.searches)
                .extracting(FakeHouse.Search::query)
                .containsExactly(ItemQuery.of("vas", ItemSearchModel.PAGE_SIZE));
    }

    @Test
    void shouldIgnoreTheAnswerToAnEarlierSearchAndSelectTheFirstMatch() {
        pass(0);
        FakeHouse.Search earlier = last();
        model.search("vase");
        answer(page(null, "vase"));

        earlier.answer().complete(page(null, "lamp", "vase"));

        assertThat(titles()).containsExactly("vase");
        assertThat(model.selected()).contains(item("vase"));
    }

    @Test
    void shouldPageForwardsAndLeaveALastPageThatBecomesEmpty() {
        answer(page("b", "a", "b"));
        assertThat(model.range()).isEqualTo("Items 1–2");
        model.nextPage();
        assertThat(last().query().after()).isEqualTo("b");
        answer(page(null, "c"));
        assertThat(model.range()).isEqualTo("Items 3–3 of 3");

        answer(page(null));
        assertThat(last().query().after()).isEmpty();
        answer(page(null, "a", "b"));

        assertThat(model.range()).isEqualTo("2 items");
        assertThat(model.hasPrevious()).isFalse();
    }

    @Test
    void shouldKeepANewItemSelectedAlthoughItBelongsOnAnotherPage() {
        answer(page("b", "a", "b"));

        model.saved(item("zither"));
        answer(page("b", "a", "b"));

        assertThat(titles()).containsExactly("zither", "a", "b");
        assertThat(model.selected()).contains(item("zither"));
    }

    @Test
    void shouldSelectAnItemAgainWhenAFailedStartReturnsIt() {
        answer(page(null, "lamp", "vase"));
        model.select("lamp");
        answer(page(null, "vase"));
        assertThat(model.selected()).isEmpty();

        answer(page(null, "lamp", "vase"));

        assertThat(model.selected()).contains(item("lamp"));
    }

    @Test
    void shouldDistinguishItemsWithTheSameTitleByTheirIds() {
        List<ItemInfo> items = List.of(
                new ItemInfo("lot-5", "Chair", null, 100, 100, null, null, null, false),
                new ItemInfo("lot-6", "Chair", null, 100, 100, null, null, null, false),
                item("lamp"));
        answer(aList(items, List.of()).build());

        assertThat(titles()).containsExactly("Chair · lot-5", "Chair · lot-6", "lamp");
    }

    @Test
    void shouldNotCallTheCatalogueSoldOutDuringAnOutageOrASearch() {
        answer(page(null));
        assertThat(model.isSoldOut()).isTrue();

        CatalogueStatus down =
                new CatalogueStatus("shop", "connection refused", 0, List.of("row 7: title is blank"), 3, 5_000, null);
        answer(aList(List.of(), List.of()).catalogue(down).build());
        assertThat(model.isSoldOut()).isFalse();
        assertThat(model.emptyMessage()).contains("database");
        assertThat(model.skipped()).startsWith("Skipped 3 invalid").endsWith("row 7: title is blank");

        model.search("harp");
        answer(page(null));
        assertThat(model.emptyMessage()).isEqualTo("No items match your search.");
    }

    @Test
    void shouldKeepARefusedRemovalInViewWhileThePageIsRefreshed() {
        answer(page(null, "lamp"));

        model.remove(item("lamp"));
        house.removals.get("lamp").completeExceptionally(new RefusedException("it is not your item"));
        answer(page(null, "lamp"));

        assertThat(model.trouble()).endsWith("it is not your item");
    }
}
