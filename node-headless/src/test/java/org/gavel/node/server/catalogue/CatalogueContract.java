package org.gavel.node.server.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.ImportResult;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

/** The behaviour that every {@link Catalogue} has. A subclass supplies one that is empty at the start of each test. */
public abstract class CatalogueContract {
    private static final ItemEdit RENAME = new ItemEdit("Renamed", null, null, null, null, false, null, false, null);

    private long requests;

    /** Returns the catalogue under test. */
    protected abstract Catalogue catalogue();

    /** Lets the catalogue work until the future is done, and returns the result of {@link CompletableFuture#join}. */
    protected abstract <T> T await(CompletableFuture<T> future);

    /** Starts an auction of the item. At most one runs at a time. */
    protected abstract void startAuction(String itemId);

    /** Ends that auction, and waits until the catalogue has learned of it. */
    protected abstract void endAuction(String itemId, boolean sold);

    private Author user(String key) {
        return new Author(Long.toHexString(++requests), key, new Uid(7));
    }

    private Author operator() {
        return user("");
    }

    private static NewItem titled(String title) {
        return new NewItem(null, title, null, 10_00, 1_00, null, null, null);
    }

    private static List<Item> items(String... ids) {
        return Arrays.stream(ids).map(id -> titled("Lot").withId(id)).toList();
    }

    @Test
    void shouldRememberWhoHasAddedAnItem() {
        await(catalogue().add(user("key"), titled("Vase")));
        await(catalogue().importAll(operator(), items("urn")));
        await(catalogue()
                .edit(operator(), "vase", new ItemEdit("Jug", null, null, null, null, false, null, false, null)));

        assertThat(await(catalogue().sellers(List.of("urn", "vase", "unknown"))))
                .isEqualTo(Map.of("vase", "key", "urn", new Uid(7).toString()));
    }

    private void stock(String... ids) {
        await(catalogue().importAll(operator(), items(ids)));
    }

    private static List<String> ids(ItemPage page) {
        return page.items().stream().map(Item::id).toList();
    }

    private List<String> search(String text) {
        return ids(await(catalogue().search(ItemQuery.of(text, 100))));
    }

    private Item find(String itemId) {
        return await(catalogue().search(ItemQuery.ALL)).items().stream()
                .filter(item -> item.id().equals(itemId))
                .findFirst()
                .orElseThrow();
    }

    private String refusal(CompletableFuture<?> future) {
        Throwable failure = catchThrowable(() -> await(future));
        assertThat(failure).as("the call fails").isNotNull();
        assertThat(CatalogueException.of(failure).isRefusal())
                .as("%s is a refusal", failure)
                .isTrue();
        return CatalogueException.of(failure).getMessage();
    }

    @Test
    protected void shouldKeepEveryFieldOfAnItem() {
        NewItem item = new NewItem("vase", "Zoë's \"vase\"; --", "Two\nlines, 花瓶", 12_34, 50, 99_00L, null, null);
        assertThat(await(catalogue().add(operator(), item))).isEqualTo("vase");
        assertThat(find("vase")).isEqualTo(item.withId("vase"));
        assertThat(await(catalogue().search(ItemQuery.ALL)))
                .isEqualTo(new ItemPage(List.of(item.withId("vase")), null));
        assertThat(refusal(catalogue().add(operator(), item))).contains("'vase'", "already");
    }

    @Test
    protected void shouldKeepTheBuyNowPriceAtOrAboveTheOtherPrices() {
        NewItem item = new NewItem("vase", "Vase", null, 10_00, 1_00, 20_00L, 30_00L, null);
        await(catalogue().add(operator(), item));
        await(catalogue()
                .edit(operator(), "vase", new ItemEdit(null, null, 30_00L, null, null, false, null, false, null)));
        assertThat(find("vase").buyNowCents()).isEqualTo(30_00);

        assertThat(refusal(catalogue()
                        .edit(
                                operator(),
                                "vase",
                                new ItemEdit(null, null, null, null, 30_01L, false, null, false, null))))
                .isEqualTo("the buy-now price of 30.00 is below the reserve; raise it or leave it out");
        assertThat(find("vase").reserveCents()).isEqualTo(20_00);

        await(catalogue()
                .edit(operator(), "vase", new ItemEdit(null, null, null, null, null, false, 45_00L, false, null)));
        assertThat(find("vase").buyNowCents()).isEqualTo(45_00);
        await(catalogue()
                .edit(operator(), "vase", new ItemEdit(null, null, null, null, null, false, null, true, null)));
        assertThat(find("vase").buyNowCents()).isNull();
    }

    @Test
    protected void shouldDeriveAnUnusedIdFromTheTitle() {
        assertThat(await(catalogue().add(operator(), titled("Zoë's oak table!"))))
                .isEqualTo("zoes-oak-table");
        assertThat(await(catalogue().add(operator(), titled("Zoes Oak Table")))).isEqualTo("zoes-oak-table-no2");
        assertThat(await(catalogue().add(operator(), titled("花瓶")))).isEqualTo("item");
        for (int i = 0; i < 2; i++) {
            assertThat(await(catalogue().add(operator(), titled("x".repeat(Item.TITLE_CHARS_MAX)))))
                    .matches(Item::isId);
        }
    }

    @Test
    protected void shouldEditOnlyTheGivenFields() {
        await(catalogue().add(operator(), new NewItem("vase", "Vase", "Blue", 10_00, 1_00, 20_00L, null, null)));
        await(catalogue()
                .edit(operator(), "vase", new ItemEdit(null, null, 15_00L, null, null, false, null, false, null)));
        assertThat(find("vase")).isEqualTo(Item.of("vase", "Vase", "Blue", 15_00, 1_00, 20_00L));
        await(catalogue()
                .edit(operator(), "vase", new ItemEdit("Urn", "", null, 2_00L, null, true, null, false, null)));
        assertThat(find("vase")).isEqualTo(Item.of("vase", "Urn", null, 15_00, 2_00, null));
        assertThat(refusal(catalogue()
                        .edit(operator(), "vase", new ItemEdit(" ", null, null, null, null, false, null, false, null))))
                .contains("title is blank");
        assertThat(refusal(catalogue().edit(operator(), "other", RENAME))).startsWith("there is no item 'other'");
        assertThat(refusal(catalogue().remove(operator(), "other"))).startsWith("there is no item 'other'");
    }

    @Test
    protected void shouldGiveARepeatedRequestItsFirstAnswerAndChangeNothing() {
        Author add = operator();
        Author edit = operator();
        Author remove = operator();
        Author early = operator();
        String refused = refusal(catalogue().remove(early, "vase"));
        await(catalogue().add(add, titled("Vase")));
        await(catalogue().edit(edit, "vase", RENAME));
        await(catalogue().remove(remove, "vase"));
        await(catalogue().add(operator(), titled("Vase")));

        assertThat(await(catalogue().add(add, titled("Vase")))).isEqualTo("vase");
        await(catalogue().edit(edit, "vase", RENAME));
        await(catalogue().remove(remove, "vase"));
        assertThat(refusal(catalogue().remove(early, "vase"))).isEqualTo(refused);
        assertThat(search("")).containsExactly("vase");
        assertThat(find("vase").title()).isEqualTo("Vase");
    }

    @Test
    protected void shouldImportOnlyNewItemsAndSayWhichTheyWere() {
        await(catalogue().add(operator(), titled("B")));
        Author author = operator();
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(await(catalogue().importAll(author, items("a", "b", "c"))))
                    .isEqualTo(new ImportResult(List.of("a", "c"), List.of("b")));
        }
        assertThat(search("")).containsExactlyInAnyOrder("a", "b", "c");
        assertThat(find("b").title()).isEqualTo("B");
    }

    @Test
    protected void shouldSearchIdTitleAndDescriptionIgnoringCase() {
        await(catalogue().add(operator(), new NewItem("oak-1", "Table", null, 1, 1, null, null, null)));
        await(catalogue().add(operator(), new NewItem("b", "Old OAK chair", "100% wood", 1, 1, null, null, null)));
        await(catalogue().add(operator(), new NewItem("c", "Ölbild", "In an Oak frame", 1, 1, null, null, null)));
        await(catalogue().add(operator(), new NewItem("d", "Lamp", "Mark a_b\\c", 1, 1, null, null, null)));
        assertThat(search("oAk")).containsExactlyInAnyOrder("oak-1", "b", "c");
        assertThat(search("ölBILD")).containsExactly("c");
        assertThat(search("%")).containsExactly("b");
        assertThat(search("_")).containsExactly("d");
        assertThat(search("\\")).containsExactly("d");
        assertThat(search("chair 100")).as("a match lies within one field").isEmpty();
    }

    @Test
    protected void shouldKeepPagesStableWhileItemsChange() {
        stock("a", "b", "c", "d", "e");
        ItemQuery query = ItemQuery.of("", 2);
        ItemPage first = await(catalogue().search(query));
        assertThat(ids(first)).containsExactly("a", "b");
        await(catalogue().remove(operator(), "b"));
        await(catalogue().edit(operator(), "a", RENAME));
        stock("f");
        ItemPage second = await(catalogue().search(query.after(first.next())));
        assertThat(ids(second)).containsExactly("c", "d");
        ItemPage last = await(catalogue().search(query.after(second.next())));
        assertThat(ids(last)).containsExactly("e", "f");
        assertThat(last.next()).isNull();
    }

    @Test
    protected void shouldLetUsersChangeOnlyTheirOwnItems() {
        stock("house");
        await(catalogue().add(user("anna"), titled("Vase")));
        await(catalogue().importAll(user("anna"), items("house", "urn")));
        refusal(catalogue().edit(user("bert"), "vase", RENAME));
        refusal(catalogue().remove(user("bert"), "urn"));
        refusal(catalogue().remove(user("anna"), "house"));
        await(catalogue().edit(operator(), "vase", RENAME));
        await(catalogue().remove(user("anna"), "vase"));
        await(catalogue().edit(user("anna"), "urn", RENAME));
        await(catalogue().remove(operator(), "urn"));
        assertThat(search("")).containsExactly("house");
    }

    @Test
    protected void shouldProtectAnItemUntilItsAuctionEndsWithoutASale() {
        await(catalogue().add(user("anna"), titled("Vase")));
        startAuction("vase");
        assertThat(search("")).isEmpty();
        assertThat(refusal(catalogue().edit(operator(), "vase", RENAME))).contains("auction");
        assertThat(refusal(catalogue().remove(operator(), "vase"))).contains("auction");
        endAuction("vase", false);
        assertThat(search("")).containsExactly("vase");
        await(catalogue().remove(user("anna"), "vase"));
    }

    @Test
    protected void shouldNeitherChangeNorOfferASoldItem() {
        stock("vase");
        startAuction("vase");
        endAuction("vase", true);
        assertThat(refusal(catalogue().edit(operator(), "vase", RENAME))).contains("sold");
        assertThat(refusal(catalogue().remove(operator(), "vase"))).contains("sold");
        assertThat(await(catalogue().importAll(operator(), items("vase"))).existing())
                .containsExactly("vase");
        assertThat(search("")).isEmpty();
        assertThat(await(catalogue().add(operator(), titled("Vase")))).isEqualTo("vase-no2");
    }
}
