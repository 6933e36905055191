package org.gavel.node.lists;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.gavel.node.items.ItemsFile;
import org.gavel.node.items.ListedItems;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.LotTexts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which columns give buy-now prices. A tilde separates the rows of a list. */
class BuyNowColumnTest {
    @TempDir
    Path folder;

    private Path file(String name, String rows) throws IOException {
        return Files.writeString(folder.resolve(name), rows.replace('~', '\n'));
    }

    private LotList read(String rows) throws IOException, LotsFileException {
        return LotsFile.read(file("list.csv", rows), LotsFile.Hints.NONE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Buy now",
                "Buy It Now Price",
                "BuyNow ($)",
                "Buy-now value",
                "BIN",
                "B.I.N.",
                "BIN price",
                "Buyout",
                "Guaranteed bid",
                "Guaranteed Purchase Price",
                "Price (buy now)",
                "Sofortkauf",
                "Sofortkaufpreis",
                "Sofort-Kaufen",
                "Prix d'achat immédiat",
                "Precio de compra inmediata",
                "Compralo subito",
                "Direct kopen",
                "Köp nu",
                "Compra imediata"
            })
    void shouldTellTheBuyNowPriceFromTheOtherAmounts(String header) throws Exception {
        Lot lot = read("Item,Value," + header + ",Estimate,Opening bid,Reserve~Kite,20,30,25,8,9")
                .lots()
                .get(0);

        assertThat(lot)
                .isEqualTo(new Lot("1", LotTexts.of("Kite", null), 800L, null, 900L, 2, 3_000L, null, null, 2_000L));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Bin", "Bin #", "BIN number", "Storage bin", "Guaranteed value", "Buyer", "Max bid"})
    void shouldLeaveOutOtherNumbers(String header) throws Exception {
        assertThat(read("Item,Start," + header + "~Kite,8,30~Drum,5,17").lots())
                .extracting(Lot::buyNowCents)
                .containsOnlyNulls();
    }

    @Test
    void shouldNoteAColumnThatMightHoldBuyNowPrices() throws Exception {
        assertThat(read("Item,Start,Bin~Kite,8,30").notes()).anyMatch(note -> note.contains("\"Bin=buy now\""));
        assertThat(read("Item,Start,Buy now?~Kite,8,yes~Drum,5,no~Hat,2,no").notes())
                .anyMatch(note -> note.startsWith("'Buy now?' was left out"));
        assertThat(read("Item,Start,Bin~Kite,$8,$30").lots().get(0).buyNowCents())
                .isEqualTo(3_000);
        LotsFile.Hints chosen = LotsFile.Hints.of(null, null, (char) 0, Map.of("Bin", Meaning.BUY_NOW));
        assertThat(LotsFile.read(file("list.csv", "Item,Start,Bin~Kite,8,30"), chosen)
                        .lots())
                .extracting(Lot::buyNowCents)
                .containsExactly(3_000L);
    }

    @Test
    void shouldNeverTakeBuyNowPricesForStartPrices() throws Exception {
        assertThat(read("Item,Buy now price~Kite,$30~Drum,n/a~Hat,0").lots())
                .allMatch(lot -> lot.startPriceCents() == null)
                .extracting(Lot::buyNowCents)
                .containsExactly(3_000L, null, null);
    }

    @Test
    void shouldNameTheRowAndColumnOfEachMistake() {
        assertThatThrownBy(() -> read("Item,Start,Reserve,Buy now~Kite,8,,5~Drum,5,20,10~Hat,2,,150%"))
                .hasMessageContainingAll(
                        "row 2, Buy now: the buy-now price of 5.00 is below the start price of 8.00",
                        "row 3, Buy now: the buy-now price of 10.00 is below the reserve of 20.00",
                        "row 4, Buy now: '150%' is a percentage");
        assertThatThrownBy(() -> read("Item,Start,Buy now,Guaranteed bid~Kite,8,30,40"))
                .hasMessageContaining("two columns");
    }

    @Test
    void shouldGiveItemsTheirBuyNowPrices() throws Exception {
        Path list = file("list.csv", "Item,Buy now~Kite,30~Pin,0.10");
        String item = "[{\"id\":\"kite\",\"title\":\"Kite\",\"startPriceCents\":800,\"incrementCents\":100,";

        assertThat(ListedItems.toImport(LotsFile.read(list, LotsFile.Hints.NONE), list)
                        .items())
                .extracting(Item::buyNowCents)
                .containsExactly(3_000L, 10L);
        assertThat(ItemsFile.read(file("items.json", item + "\"buyNowCents\":3000}]"), note -> {})
                        .items())
                .extracting(Item::buyNowCents)
                .containsExactly(3_000L);
        assertThatThrownBy(() -> ItemsFile.read(file("items.json", item + "\"buyItNow\":30}]"), note -> {}))
                .hasMessageContaining("did you mean 'buyNowCents', in cents: 3000");
    }
}
