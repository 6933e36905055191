package org.gavel.node.lists;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests lists in the formats that spreadsheets save and the layouts that users choose. */
class LotsFileTest {
    @TempDir
    Path folder;

    private LotList read(String text, Charset charset, LotsFile.Hints hints) throws IOException, LotsFileException {
        Path file = folder.resolve("list.csv");
        Files.write(file, text.getBytes(charset));
        return LotsFile.read(file, hints);
    }

    private LotList read(String text) throws IOException, LotsFileException {
        return read(text, StandardCharsets.UTF_8, LotsFile.Hints.NONE);
    }

    private void assertRefused(String text, String... fragments) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(LotsFileException.class)
                .message()
                .contains(fragments);
    }

    /** The file has semicolons, decimal commas and a regional code page. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "windows-1252"})
    void shouldReadWhatAGermanSpreadsheetSaves(String charset) throws IOException, LotsFileException {
        LotList list = read(
                "Los-Nr.;Bezeichnung;Startpreis;Limit;Schritt;Spender\r\n12a;Gästebett, groß;1.250,00;1.800,00;5,50;Möbelhaus\r\n3;Käsereibe;3,50 €;;0,50;\r\n",
                Charset.forName(charset),
                LotsFile.Hints.NONE);

        assertThat(list.lots())
                .containsExactly(
                        ListedLots.lot("12a", "Gästebett, groß", null, 125_000L, 550L, 180_000L, "Möbelhaus", null, 2),
                        ListedLots.lot("3", "Käsereibe", null, 350L, 50L, null, null, null, 3));
    }

    @Test
    void shouldSkipTitlesHeadingsAndTotals() throws IOException, LotsFileException {
        LotList list = read(
                "Spring auction,,,\n,,,\nNo.,WHAT,START PRICE,MINIMUM\n1,Bench,40.00,60.00\nKITCHEN,,,\n2,Pan,8.00,\n,Total,48.00,60.00\n,,48.00,\n");

        assertThat(list.lots()).extracting(Lot::title).containsExactly("Bench", "Pan");
        assertThat(list.lots().get(0).reserveCents())
                .as("with a start price, the minimum is the reserve")
                .isEqualTo(6_000);
        assertThat(list.notes())
                .singleElement()
                .asString()
                .contains("rows 5 (KITCHEN), 7 (Total 48.00 60.00), 8 (48.00)");
    }

    @Test
    void shouldNumberLotsThatHaveNone() throws IOException, LotsFileException {
        assertThat(read("sep=;\r\nTitle;Price\r\nLamp;40\r\nChair;\r\n").lots())
                .extracting(Lot::lot, Lot::title, Lot::startPriceCents)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple("1", "Lamp", 4_000L),
                        org.assertj.core.groups.Tuple.tuple("2", "Chair", null));
    }

    /** Another amount in the same list can resolve an ambiguous one. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1.250 | 45,00 | 125000",
                "1,250 | 45.00 | 125000",
                "1 250 | 45 | 125000",
                "1.250.000 | 1.250 | 125000000"
            })
    void shouldReadThousandsAsTheListWritesThem(String first, String second, long cents)
            throws IOException, LotsFileException {
        assertThat(read("lot;title;price\n1;A;" + first + "\n2;B;" + second + "\n")
                        .lots()
                        .get(0)
                        .startPriceCents())
                .isEqualTo(cents);
    }

    @Test
    void shouldRejectAnAmbiguousAmount() throws IOException, LotsFileException {
        String open = "lot;title;price\n1;A;1.250\n2;B;40\n";

        assertRefused(open, "row 2, price", "can mean 1250 or 1.250");
        assertThat(read(open, StandardCharsets.UTF_8, LotsFile.Hints.of(null, null, ',', Map.of()))
                        .lots()
                        .get(0)
                        .startPriceCents())
                .isEqualTo(125_000);
    }

    @Test
    void shouldReportAllMistakesAtOnce() {
        assertRefused(
                "Lot #,Item,Opening bid\n1,Lamp,about 40\n1,Chair,5\n,Table,6\n",
                "3 mistakes",
                "row 2, Opening bid: 'about 40'",
                "row 3, Lot #: '1' is already used in row 2",
                "row 4, Lot #: is empty");
    }

    @Test
    void shouldRejectTooManyLotsAndStateTheLimit() {
        assertRefused(
                "lot,title\n"
                        + IntStream.rangeClosed(1, 10_000)
                                .mapToObj(i -> i + ",Thing " + i)
                                .collect(Collectors.joining("\n")),
                "more than 1000 lots");
    }

    @Test
    void shouldRequireAHeaderRow() {
        assertRefused("1,Lamp,40\n2,Chair,5\n", "has no header row");
    }

    /** The workbook has a sheet of notes before the list, numeric cells, and a title above the header row. */
    @Test
    void shouldFindTheListInAWorkbook() throws IOException, LotsFileException {
        Path file = folder.resolve("auction.xlsx");
        try (OutputStream out = Files.newOutputStream(file);
                Workbook workbook = new Workbook(out, "Test", "1.0")) {
            workbook.newWorksheet("Notes").value(0, 0, "Ring the caretaker");
            Worksheet sheet = workbook.newWorksheet("Lots");
            sheet.value(0, 0, "Auction 2026");
            Object[][] rows = {
                {"Lot", "Title", "Start price", "Reserve"}, {1, "Sextant", 220, 1500.75}, {"2b", "Clock", 180.5, null}
            };
            for (int row = 0; row < rows.length; row++) {
                for (int column = 0; column < rows[row].length; column++) {
                    if (rows[row][column] instanceof Number number) {
                        sheet.value(row + 2, column, number);
                    } else if (rows[row][column] != null) {
                        sheet.value(row + 2, column, (String) rows[row][column]);
                    }
                }
            }
        }

        assertThat(LotsFile.read(file, LotsFile.Hints.NONE).lots())
                .containsExactly(
                        ListedLots.lot("1", "Sextant", null, 22_000L, null, 150_075L, null, null, 4),
                        ListedLots.lot("2b", "Clock", null, 18_050L, null, null, null, null, 5));
        assertThatThrownBy(() -> LotsFile.read(file, LotsFile.Hints.of("Lost", null, (char) 0, Map.of())))
                .message()
                .contains("no sheet 'Lost'", "Notes, Lots");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void shouldSkipTheByteOrderMarkOfAGivenEncoding(String name) throws IOException, LotsFileException {
        Charset charset = Charset.forName(name);

        assertThat(read("\uFEFFsep=;\nlot;title\n7;Kite", charset, LotsFile.Hints.of(null, charset, (char) 0, Map.of()))
                        .notes())
                .containsExactly("1 lot has no start price");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Gewinn;Quelle\nFahrrad;Anna\nTorte;Ben\n", "Prize,Recipient,\nFahrrad,Anna,\nTorte,Ben,\n"})
    void shouldQuoteAFirstRowThatMayBeAHeaderAndReadItAsAdvised(String list) throws IOException, LotsFileException {
        String word = list.split("[;,]")[0];
        assertRefused(list, "begins with '" + word + "', '", "--column \"" + word + "=title\"", "--column \"A=title\"");

        LotsFile.Hints advised = LotsFile.Hints.of(null, null, (char) 0, Map.of(word, Meaning.TITLE));
        assertThat(read(list, StandardCharsets.UTF_8, advised).lots())
                .extracting(Lot::title)
                .containsExactly("Fahrrad", "Torte");
    }

    @Test
    void shouldIgnoreATabAtTheEndOfARow() throws IOException, LotsFileException {
        assertThat(read("lot\ttitle\tdescription\n1\tLamp\tBrass\n2\tChair\tOak\t\n3\tRug\tWool\n")
                        .lots())
                .extracting(Lot::description)
                .containsExactly("Brass", "Oak", "Wool");
    }
}
