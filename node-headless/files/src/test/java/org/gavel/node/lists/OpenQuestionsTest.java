package org.gavel.node.lists;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.gavel.node.items.ItemsFile;
import org.gavel.node.lists.LotsFile.Hints;
import org.gavel.protocol.auction.Item;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a list is refused while a column of amounts or a row has no certain meaning. */
class OpenQuestionsTest {
    private static final String SECTIONS = "Item;Donor;Start price~Bike;Ann;50~Kitchen;;~Pan;Ben;5";

    @TempDir
    private Path folder;

    private Path file(String rows) throws IOException {
        return Files.writeString(folder.resolve("list.csv"), rows.replace('~', '\n'));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Lot;Title;Start price;Reserv~1;Quilt;50;500~2;Jam;5;",
                "Lot;Title;Start price;Reserv~1;Quilt;50;500~2;Jam;5;none~3;Pan;5;-",
                "Lot;Title;Start price;Reserv~1;Quilt;50;500 kr~2;Jam;5;20 kr",
                "Lot;Title;Start price;Reserv price~1;Quilt;50;500~2;Jam;5;20",
                "Lot;Title;Start price;Reserve;Reserv~1;Quilt;50;;500~2;Jam;5;10;",
                "Lot;Title;Reserv~1;Quilt;500~2;Jam;20",
                "Lot;Title;Start price;~1;Quilt;50;500~2;Jam;5;20"
            })
    void shouldAskAboutAnUnknownColumnOfAmounts(String rows) {
        assertThatThrownBy(() -> LotsFile.read(file(rows), Hints.NONE))
                .isInstanceOf(LotsFileException.class)
                .hasMessageContainingAll("has amounts in", "--column", "=ignore");
    }

    @Test
    void shouldReadTheColumnOnceItIsNamedOrIgnored() throws Exception {
        Path file = file("Lot;Title;Start price;Reserv~1;Quilt;50;500");

        assertThat(LotsFile.read(file, Hints.of(null, null, (char) 0, Map.of("Reserv", Meaning.RESERVE)))
                        .lots())
                .extracting(Lot::reserveCents)
                .containsExactly(50_000L);
        assertThat(LotsFile.read(file, Hints.of(null, null, (char) 0, Map.of("Reserv", Meaning.IGNORE)))
                        .lots())
                .extracting(Lot::reserveCents)
                .containsOnlyNulls();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                SECTIONS,
                "Item;Start price~Bike;50~Kitchen;~Pan;5",
                "Lot;Item;Start price~1;Bike;50~;Kitchen;~2;Pan;5"
            })
    void shouldAskAboutARowThatMayBeALotOrAHeading(String rows) {
        assertThatThrownBy(() -> LotsFile.read(file(rows), Hints.NONE))
                .isInstanceOf(LotsFileException.class)
                .hasMessageContainingAll("row 3 (Kitchen)", "--lone-titles headings");
    }

    @Test
    void shouldReadThatRowAsTheUserSays() throws Exception {
        assertThat(LotsFile.read(file(SECTIONS), Hints.NONE.with(LoneTitles.LOTS))
                        .lots())
                .extracting(Lot::title)
                .containsExactly("Bike", "Kitchen", "Pan");
        assertThat(LotsFile.read(file(SECTIONS), Hints.NONE.with(LoneTitles.HEADINGS))
                        .lots())
                .extracting(Lot::title)
                .containsExactly("Bike", "Pan");
    }

    @Test
    void shouldGiveANodeRemediesThatWorkWithoutOptions() throws Exception {
        assertThatThrownBy(() -> ItemsFile.read(file("Lot;Title;Start price;Reserv~1;Quilt;50;500"), note -> {}))
                .hasMessageContainingAll("the header 'reserve'", "the header 'ignore'")
                .hasMessageNotContaining("--column");
        assertThatThrownBy(() -> ItemsFile.read(file(SECTIONS), note -> {}))
                .hasMessageContaining("end each heading with a colon")
                .hasMessageNotContaining("--lone-titles");

        assertThat(ItemsFile.read(file("Lot;Title;Start price;ignore~1;Quilt;50;500"), note -> {})
                        .items())
                .extracting(Item::reserveCents)
                .containsOnlyNulls();
        assertThat(ItemsFile.read(file(SECTIONS.replace("Kitchen", "Kitchen:")), note -> {})
                        .items())
                .extracting(Item::title)
                .containsExactly("Bike", "Pan");
    }
}
