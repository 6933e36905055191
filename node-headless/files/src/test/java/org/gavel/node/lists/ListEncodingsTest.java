package org.gavel.node.lists;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.gavel.node.items.ItemsFile;
import org.gavel.node.lists.LotsFile.Hints;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests lists in the encodings in which spreadsheets save them. */
class ListEncodingsTest {
    @TempDir
    private Path folder;

    private Path saved(String row, String encoding) throws IOException {
        return Files.write(folder.resolve("list.csv"), ("lot;title;start price\n1;" + row).getBytes(encoding));
    }

    private static Hints in(String encoding) {
        return Hints.of(null, Charset.forName(encoding), (char) 0, Map.of());
    }

    /** Statistical detectors take several of these for another code page, even in UTF-8. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Baker’s dozen",
                "Dîner à l’auberge",
                "O’Neill’s tour—with lunch, Mon–Fri",
                "Jam and more…",
                "São João",
                "Größe",
                "Þórður",
                "½ pig",
                "The tickets to the theatre and the dinner in the café are for the two of the winners"
            })
    void shouldReadUnicodeAndWindows1252AsTheyAre(String title) throws Exception {
        for (String encoding : List.of("windows-1252", "UTF-8", "UTF-16", "UTF-16LE", "UTF-32")) {
            LotList list = LotsFile.read(saved(title + ";5", encoding), Hints.NONE);

            assertThat(list.lots()).as(encoding).extracting(Lot::title).containsExactly(title);
            assertThat(list.notes()).hasSize(encoding.startsWith("UTF") ? 0 : 1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "x-MacRoman, Baker’s dozen",
        "x-MacRoman, Guía de María",
        "x-MacRoman, Café",
        "IBM850, Gästebett",
        "windows-1250, Żółta łódź",
        "windows-1254, Bakır tepsi",
        "windows-1251, Ваза",
        "windows-1253, Καλάθι με μέλι",
        "windows-1255, ארוחת ערב",
        "GBK, 绿色的台灯和椅子",
        "windows-31j, 緑色のランプと椅子",
        "x-windows-949, 초록색 램프와 의자"
    })
    void shouldNameTheOptionThatReadsAnyOtherEncoding(String encoding, String title) throws Exception {
        Path file = saved(title + ";5", encoding);

        assertThat(messages(file)).contains("is not Unicode", "--encoding");
        assertThat(LotsFile.read(file, in(encoding)).lots())
                .extracting(Lot::title)
                .containsExactly(title);
    }

    private static String messages(Path file) {
        try {
            return String.join("\n", LotsFile.read(file, Hints.NONE).report());
        } catch (LotsFileException e) {
            return e.getMessage();
        }
    }

    @Test
    void shouldRecogniseAnotherAlphabet() throws Exception {
        String title = "Поездка на море и ужин на двоих в ресторане";

        assertThat(LotsFile.read(saved(title + ";5", "windows-1251"), Hints.NONE)
                        .lots())
                .extracting(Lot::title)
                .containsExactly(title);
    }

    @Test
    void shouldShowTheWordsWithAccentsToACommandAndToANode() throws Exception {
        Path file = saved("Käse für zwei;5", "windows-1252");

        assertThat(messages(file)).contains("read as windows-1252: Käse, für;");
        assertThatThrownBy(() -> ItemsFile.read(file, note -> {}))
                .hasMessageContaining("Käse, für")
                .hasMessageNotContaining("--encoding");
    }

    @Test
    void shouldSayThatAChosenEncodingDoesNotFit() {
        assertThatThrownBy(() -> LotsFile.read(saved("Käse;5", "windows-1252"), in("UTF-8")))
                .hasMessageContainingAll("is not text in UTF-8", "--encoding");
    }
}
