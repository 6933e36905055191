package org.gavel.node.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the descriptions and categories of a list are read. */
class TextColumnsTest {
    @TempDir
    Path folder;

    private LotList read(String... rows) throws IOException, LotsFileException {
        return LotsFile.read(Files.write(folder.resolve("list.csv"), List.of(rows)), LotsFile.Hints.NONE);
    }

    @Test
    void shouldTurnTabsIntoSpacesAndKeepEveryKindOfLineBreak() throws Exception {
        String text = "Red\tsilk\013Large\u2028New";
        Lot lot = read("Title,Description,Start price", "\"" + text + "\",\"" + text + "\",5")
                .lots()
                .get(0);

        assertThat(lot.title()).isEqualTo("Red silk Large New");
        assertThat(lot.description()).isEqualTo("Red silk\nLarge\nNew").isEqualTo(TypedCells.lines(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Category",
                "Kategorie",
                "Catégorie",
                "Categoría",
                "Categoria",
                "Categorie",
                "KATEGORİ",
                "Item category"
            })
    void shouldKeepACategory(String header) throws Exception {
        assertThat(read(header + ",Title,Start price", "Toys,Kite,5", ",Jam,2").lots())
                .extracting(Lot::category)
                .containsExactly("Toys", null);
    }

    @Test
    void shouldNeverRefuseAListBecauseOfACategory() throws Exception {
        LotList list = read(
                "Title,Category,Start price",
                "Kite,\"Toys\nand games\",5",
                "Jam," + "x".repeat(251) + ",2",
                "Pin,#N/A,1");

        assertThat(list.lots()).extracting(Lot::category).containsExactly("Toys and games", null, null);
        assertThat(list.notes()).singleElement().asString().contains("category", "rows 3, 4");
    }

    @Test
    void shouldNotPublishTheNotesOfASecondTableAsCategories() throws Exception {
        assertThat(read("Title,Category,Start price", "Kite,Toys,5", "Title,Notes,Start price", "Jam,Ask Ben,2")
                        .lots())
                .extracting(Lot::category)
                .containsExactly(null, null);
    }
}
