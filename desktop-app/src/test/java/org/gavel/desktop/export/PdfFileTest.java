package org.gavel.desktop.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.InflaterInputStream;
import javafx.scene.image.WritableImage;
import javafx.scene.paint.Color;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PdfFileTest {
    @TempDir
    Path folder;

    private String write(int pages) throws IOException {
        WritableImage drawn = new WritableImage(7, 3);
        for (int y = 0; y < 3; y++) {
            drawn.getPixelWriter().setColor(1, y, Color.rgb(1, 2, 3));
        }
        Path file = folder.resolve("page.pdf");
        PdfFile.write(Collections.nCopies(pages, PackedPicture.of(drawn)), "fjord leads; Grüße", file);
        return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
    }

    /** PDF readers locate objects only by their offsets. */
    @Test
    void shouldListTheOffsetOfEveryObjectAndContainThePixels() throws IOException {
        String text = write(1);
        int table = Integer.parseInt(text.substring(text.indexOf("startxref\n") + 10, text.indexOf("\n%%EOF")));
        assertThat(text.substring(table)).startsWith("xref\n0 7\n");
        Matcher entry = Pattern.compile("(\\d{10}) 00000 n ").matcher(text.substring(table));
        for (int number = 1; number <= 6; number++) {
            assertThat(entry.find()).isTrue();
            assertThat(text.substring(Integer.parseInt(entry.group(1)))).startsWith(number + " 0 obj\n");
        }
        int picture = text.indexOf("stream\n", text.indexOf("/Subtype /Image")) + 7;
        byte[] rows = new InflaterInputStream(
                        new ByteArrayInputStream(text.substring(picture).getBytes(StandardCharsets.ISO_8859_1)))
                .readNBytes(3 * (1 + 3 * 7));
        assertThat(rows).startsWith(0, 0, 0, 0, 1, 2, 3);
        assertThat(text).contains("/Title <FEFF0066006A");
    }

    /** ISO 32000-1, 7.5.2: programs that transfer files tell binary data from text by this line. */
    @Test
    void shouldFollowTheHeaderWithACommentOfFourBinaryBytes() throws IOException {
        assertThat(write(1).split("\n")[1]).matches("%[\\x80-\\xFF]{4,}");
    }

    @Test
    void shouldPutEachPictureOnAnA4Sheet() throws IOException {
        String text = write(2);
        assertThat(text).contains("/Kids [4 0 R 7 0 R] /Count 2", "/Contents 8 0 R", "/Picture 9 0 R");
        assertThat(text.split("/MediaBox \\[0 0 595.28 841.89]")).hasSize(3);
    }
}
