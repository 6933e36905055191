package org.gavel.node.runtime.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the in-memory jar. {@code JarOverwrittenIT} overwrites the jar of whole running programs. */
class ProgramInMemoryTest {
    @TempDir
    Path folder;

    @Test
    void shouldKeepWhatTheJarHeldWhenItWasRead() throws IOException {
        String longText = "gavel ".repeat(50_000);
        Path file = jar(Map.of("a/packed.txt", longText, "a/unwanted.txt", "x", "stored.txt", "as it is"));

        JarImage image = JarImage.read(file, name -> !name.equals("a/unwanted.txt"));
        Files.write(file, new byte[10]);

        assertThat(text(image.bytes("a/packed.txt"))).isEqualTo(longText);
        assertThat(text(image.bytes("stored.txt"))).isEqualTo("as it is");
        assertThat(image.has("a/unwanted.txt")).isFalse();
        assertThat(image.bytes("missing")).isNull();
    }

    @Test
    void shouldTakeTheNewestEntryThatThisJavaUnderstands() throws IOException {
        Path file = jar(Map.of(
                "x",
                "general",
                "META-INF/versions/9/x",
                "nine",
                "META-INF/versions/11/x",
                "eleven",
                "META-INF/versions/9999/x",
                "of the future"));

        assertThat(text(JarImage.read(file, name -> true).bytes("x"))).isEqualTo("eleven");
    }

    @Test
    void shouldRefuseADamagedJar() throws IOException {
        byte[] whole = Files.readAllBytes(jar(Map.of("x", "y".repeat(1_000))));
        for (int length : new int[] {0, 1, 21, 22, whole.length / 2, whole.length - 1}) {
            Path cut = Files.write(folder.resolve("cut.jar"), Arrays.copyOf(whole, length));

            assertThatThrownBy(() -> JarImage.read(cut, name -> true))
                    .as("the first %d bytes", length)
                    .isInstanceOf(IOException.class);
        }
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private Path jar(Map<String, String> entries) throws IOException {
        Path file = folder.resolve("some.jar");
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                byte[] bytes = entry.getValue().getBytes(StandardCharsets.UTF_8);
                ZipEntry header = new ZipEntry(entry.getKey());
                if (entry.getKey().startsWith("stored")) {
                    CRC32 sum = new CRC32();
                    sum.update(bytes);
                    header.setMethod(ZipEntry.STORED);
                    header.setSize(bytes.length);
                    header.setCrc(sum.getValue());
                }
                jar.putNextEntry(header);
                jar.write(bytes);
                jar.closeEntry();
            }
        }
        return file;
    }
}
