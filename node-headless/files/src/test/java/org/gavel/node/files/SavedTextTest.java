package org.gavel.node.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedTextTest {
    private static final String TEXT = "{\"Jos\u00e9\": \"\u65e5\u672c \ud83c\udfba\"}\r\nb\rc\n";

    @TempDir
    private Path folder;

    private Path saved(String text, String charset) throws IOException {
        return Files.write(folder.resolve("saved.json"), text.getBytes(Charset.forName(charset)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void shouldReadUnicodeWithAndWithoutAMark(String charset) throws IOException {
        assertThat(SavedText.read(saved(TEXT, charset))).isEqualTo(TEXT);
        assertThat(SavedText.read(saved("\ufeff" + TEXT, charset))).isEqualTo(TEXT);
        try (BufferedReader lines = SavedText.lines(saved("\ufeff" + TEXT, charset))) {
            assertThat(lines.lines()).hasSize(3).endsWith("b", "c");
        }
    }

    @Test
    void shouldReadAFileShorterThanAByteOrderMark() throws IOException {
        assertThat(SavedText.read(saved("", "UTF-8"))).isEmpty();
        assertThat(SavedText.read(saved("[]", "UTF-8"))).isEqualTo("[]");
    }

    /** Process substitution, such as {@code <(unzip -p history.zip)}, passes a pipe. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no pipes among its files")
    void shouldReadAPipe() throws IOException, InterruptedException {
        Path pipe = folder.resolve("pipe");
        assumeThat(new ProcessBuilder(
                                "sh",
                                "-c",
                                "mkfifo \"$0\" && { printf '\\357\\273\\277[]\\n7' > \"$0\" & }",
                                pipe.toString())
                        .start()
                        .waitFor())
                .as("there are pipes")
                .isZero();
        assertThat(SavedText.read(pipe)).isEqualTo("[]\n7");
    }

    @Test
    void shouldReturnALineWithoutWaitingForMoreInput() throws IOException {
        Iterator<Integer> typed = List.of((int) '?', (int) '\n').iterator();
        InputStream terminal = new InputStream() {
            @Override
            public int read() {
                return typed.next();
            }

            @Override
            public int read(byte[] into, int offset, int length) {
                into[offset] = (byte) read();
                return 1;
            }
        };
        assertThat(SavedText.lines(terminal).readLine()).isEqualTo("?");
    }

    @Test
    void shouldRejectOversizedInput() throws IOException {
        Path file = saved(" ".repeat((8 << 20) + 1), "UTF-8");
        assertThatThrownBy(() -> SavedText.read(file)).hasMessageContaining("is it the right file?");
    }

    @Test
    void shouldReportThatAWorkbookIsNotText() throws IOException {
        for (String head : List.of("PK\u0003\u0004\u0014\u0000", "\u00d0\u00cf\u0011\u00e0\u00a1")) {
            Path file = saved(head, "ISO-8859-1");
            assertThatThrownBy(() -> SavedText.read(file))
                    .hasMessage("it is a workbook, a document or an archive, not text");
        }
        assertThat(SavedText.read(saved("PK", "UTF-8"))).isEqualTo("PK");
    }

    /** Windows-1252, Mac Roman and other code pages map the same bytes to different letters. */
    @Test
    void shouldReportThatACodePageIsNotUtf8() throws IOException {
        Path file = saved("{\"Jos\u00e9\": 1}", "windows-1252");
        assertThatThrownBy(() -> SavedText.read(file))
                .isInstanceOfSatisfying(CharacterCodingException.class, e -> assertThat(FileTrouble.reason(e))
                        .isEqualTo("it is not UTF-8 text; save it as UTF-8"));
        Files.write(file, (TEXT + "x").getBytes(StandardCharsets.UTF_16LE));
        byte[] torn = Files.readAllBytes(file);
        Files.write(file, java.util.Arrays.copyOf(torn, torn.length - 1));
        assertThatThrownBy(() -> SavedText.read(file)).isInstanceOf(CharacterCodingException.class);
    }
}
