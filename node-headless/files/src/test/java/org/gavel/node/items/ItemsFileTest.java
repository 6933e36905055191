package org.gavel.node.items;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gavel.node.lists.LotsFileException;
import org.gavel.protocol.auction.Item;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;


class ItemsFileTest {
    private static final String LAMP = "{\"id\":\"lamp\",\"title\":\"Lamp\",\"startPriceCents\":4000,\"incrementCents\":500}";

    @TempDir
    private Path directory;

    private Path file(String text) throws IOException {
        return Files.write(directory.resolve("items.json"), text.getBytes(StandardCharsets.UTF_8));
    }

    private void shouldSay(String text, String... parts) throws IOException {
        Path file = file(text);
        assertThatThrownBy(() -> ItemsFile.read(file, note -> {})).isInstanceOf(LotsFileException.class).hasMessageContaining(file.toString())
                .hasMessageContainingAll(parts);
    }

    @Test
    void shouldReadAnArrayOfItems() throws IOException, LotsFileException {
        Path file = file("\ufeff[" + LAMP + ",\n{\"id\":\"globe\",\"title\":\"Gl\u00f6be\",\"description\":\"round\",\"startPriceCents\":0,"
                + "\"incrementCents\":1,\"reserveCents\":7}]\n");
        assertThat(ItemsFile.read(file, note -> {}).items()).containsExactly(Item.of("lamp", "Lamp", null, 4000, 500, null),
                Item.of("globe", "Gl\u00f6be", "round", 0, 1, 7L));
    }

    /** As spreadsheets, scripts and text editors save it. */
    @Test
    void shouldReadWhatWasSavedOtherwise() throws IOException, LotsFileException {
        String text = "[{\"id\":12,\"title\":1984,\"description\":\"Orwell,\\r\\nfirst edition\",\"startPriceCents\":\"4000\",\"incrementCents\":500.0,\"reserveCents\":null},]";
        Path file = Files.write(directory.resolve("items.json"), ("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE));
        assertThat(ItemsFile.read(file, note -> {}).items()).containsExactly(Item.of("12", "1984", "Orwell,\nfirst edition", 4000, 500, null));
    }

    /** What it does not say is filled in: a step of about a tenth, and the lot's number as a word that can be typed. */
    @Test
    void shouldTakeAnOrganisersList() throws IOException, LotsFileException {
        Path file = Files.writeString(directory.resolve("list.csv"), "Lot;Item;Price;Reserve;Step\n12 A;Bicycle;80,00;120,00;10,00\n3;Picture;1.250,00;;\n4;Cup;;2,00;\n");
        assertThat(ItemsFile.read(file, note -> {}).items()).containsExactly(Item.of("12-a", "Bicycle", null, 8_000, 1_000, 12_000L), Item.of("3", "Picture", null, 125_000, 10_000, null),
            Item.of("4", "Cup", null, 50, 50, 200L));

        Files.writeString(file, "Lot;Item\n3;Cup\n#3;Vase\n");
        assertThatThrownBy(() -> ItemsFile.read(file, note -> {})).isInstanceOf(LotsFileException.class).hasMessageContainingAll("row 3", "as lot '3' in row 2");
    }

    @Test
    void shouldTellAllMistakesAtOnce() throws IOException {
        shouldSay("[" + LAMP + ",{\"id\":\"Cake\",\"title\":\" \",\"startPriceCents\":-1,\"incrementCents\":0}," + LAMP + "]", " has mistakes in 2 items:\n  item 2: id 'Cake' is not",
            "; title is blank", "; startPriceCents is negative", "; incrementCents is 0", "\n  item 3 (Lamp): id 'lamp' is already used by item 1");
        List<String> many = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            many.add("{}");
        }
        assertThatThrownBy(() -> ItemsFile.read(file(many.toString()), note -> {})).message().contains("mistakes in 100 items").hasLineCount(ItemsFile.TOLD_MAX + 2)
            .endsWith("and in " + (100 - ItemsFile.TOLD_MAX) + " more");
    }

    @Test
    void shouldSayThatTheFileIsMissing() {
        Path missing = directory.resolve("nowhere.json");
        assertThatThrownBy(() -> ItemsFile.read(missing, note -> {})).isInstanceOf(LotsFileException.class).hasMessageContaining(missing.toString())
                .hasMessageContaining("does not exist").hasMessageContaining("--items");
        assertThatThrownBy(() -> ItemsFile.read(directory, note -> {})).isInstanceOf(LotsFileException.class).hasMessageContaining("directory");
    }

    @Test
    void shouldSayThatItIsNotJson() throws IOException {
        shouldSay("[" + LAMP + ",\n oops]", "not valid JSON", "line 2", "write an array");
        shouldSay(" \n", "is empty", "write an array");
        shouldSay("[" + LAMP, "ends too early");
        shouldSay("[" + LAMP + "] x", "not valid JSON");
        shouldSay("id;title;start\nlamp;Lamp;40\n", "line 1 is not valid JSON", "write an array");
        shouldSay("[" + LAMP + "][]", "not valid JSON");
    }

    @Test
    void shouldSayThatItIsNotTextInUtf8() throws IOException {
        Path file = Files.write(directory.resolve("latin.json"), new byte[] {'[', '"', (byte) 0xe4, '"', ']'});
        assertThatThrownBy(() -> ItemsFile.read(file, note -> {})).isInstanceOf(LotsFileException.class).hasMessageContaining("UTF-8");
    }

    @Test
    void shouldSayThatItIsNotAnArray() throws IOException {
        shouldSay(LAMP, "not a JSON array");
        shouldSay("[]", "contains no items");
    }

    @Test
    void shouldNameTheItemAndItsDoubledId() throws IOException {
        shouldSay("[" + LAMP + "," + LAMP + "]", "item 2 (Lamp)", "'lamp'", "already used by item 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', value = {
        "{\"id\":\"a\",\"title\":\"A\",\"startPriceCents\":-1,\"incrementCents\":1}|startPriceCents is negative",
        "{\"id\":\"a\",\"title\":\"A\",\"startPriceCents\":1,\"incrementCents\":-1}|incrementCents is negative",
        "{\"id\":\"a\",\"title\":\"A\",\"startPriceCents\":1,\"incrementCents\":1,\"reserveCents\":-3}|reserveCents is negative",
        "{\"id\":\"a\",\"title\":\"A\",\"startPriceCents\":1.5,\"incrementCents\":1}|startPriceCents is '1.5', not a whole number",
        "{\"id\":\"a\",\"title\":\"A\",\"startPriceCents\":\"4.000\",\"incrementCents\":1}|startPriceCents is '4.000', not a whole number",
        "{\"id\":\"a\",\"title\":\"A\",\"startPriceCents\":40.00,\"incrementCents\":1}|startPriceCents is '40.00', not a whole number",
        "{\"id\":\"a\",\"title\":\"A\",\"startPriceCents\":true,\"incrementCents\":1}|startPriceCents is not a number",
        "{\"id\":\"a\",\"title\":\"A\",\"incrementCents\":1}|startPriceCents is missing",
        "{\"title\":\"A\",\"startPriceCents\":1,\"incrementCents\":1}|id is missing",
        "{\"id\":\"A b\",\"title\":\"A\",\"startPriceCents\":1,\"incrementCents\":1}|lower-case",
        "{\"id\":\"a\",\"title\":\"A\",\"startPriceCents\":1,\"incrementCents\":1,\"reservecents\":5}|did you mean 'reserveCents'",
        "{\"id\":\"a\",\"title\":\"A\",\"start_price_cents\":1,\"incrementCents\":1}|did you mean 'startPriceCents'",
        "{\"id\":\"a\",\"title\":\"A\",\"startPriceCents\":1,\"incrementCents\":1,\"reservePriceCents\":5000}|did you mean 'reserveCents'",
        "{\"id\":\"a\",\"title\":\"A\",\"startPriceCents\":1,\"incrementCents\":1,\"reserve\":75.5}|did you mean 'reserveCents', in cents: 7550 for 75.50",
        "{\"id\":\"a\",\"title\":\"A\",\"startPrice\":[],\"incrementCents\":1}|did you mean 'startPriceCents', in cents: 5000 for 50.00",
        "{\"id\":\"a\",\"title\":\"A\",\"startPriceCents\":1,\"incremetnCents\":1}|did you mean 'incrementCents'",
        "{\"id\":\"a\",\"title\":\"A\",\"startPriceCents\":1,\"incrementCents\":1,\"photo\":\"a.png\"}|unknown field 'photo'; the known fields are",
        "{\"id\":\"a\",\"title\":\"A\",\"startPriceCents\":1,\"startPriceCents\":9,\"incrementCents\":1}|startPriceCents appears twice",
        "{\"id\":\"a\",\"title\":7.5,\"startPriceCents\":1,\"incrementCents\":1}|item 2: title is not a string",
        "{\"id\":\"a\",\"title\":\"A\\u001b[2J\",\"startPriceCents\":1,\"incrementCents\":1}|item 2 (A?[2J): title contains a control character",
        "7|not a JSON object"})
    void shouldNameTheItemsPositionAndMistake(String item, String mistake) throws IOException {
        shouldSay("[" + LAMP + "," + item + "]", "item 2", mistake);
    }

    @Test
    void shouldRefuseTooManyItemsAndTooLargeAFile() throws IOException {
        List<String> many = new ArrayList<>();
        for (int i = 0; i <= ItemCatalogue.ITEMS_MAX; i++) {
            many.add(LAMP.replace("\"lamp\"", "\"lamp" + i + "\""));
        }
        shouldSay(many.toString(), (ItemCatalogue.ITEMS_MAX + 1) + " items", "the limit is " + ItemCatalogue.ITEMS_MAX);
        shouldSay(" ".repeat((int) ItemsFile.FILE_BYTES_MAX + 1), "bytes");
    }

    @Test
    void shouldBringADozenSamples() {
        assertThat(ItemCatalogue.samples().items()).hasSize(12).extracting(Item::id).contains("lamp", "sextant", "globe").doesNotHaveDuplicates();
    }
}
