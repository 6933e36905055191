package org.gavel.desktop.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that both jars carry the licences and notices of their libraries. */
class LicencesIT {
    @ParameterizedTest
    @CsvSource({"gavel.nodeJar, org.eclipse.jetty", "gavel.desktopJar, org.openjfx"})
    void shouldListTheLibrariesAndKeepTheirNotices(String property, String library) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(System.getProperty(property)))) {
            Path folder = jar.getPath("META-INF/licences");
            assertThat(folder.resolve("licences.txt"))
                    .content(StandardCharsets.UTF_8)
                    .contains(library, "UNICODE LICENSE V3")
                    .doesNotContain("org.junit");
            assertThat(folder.resolve("standard/apache_v2.txt")).isNotEmptyFile();
            try (Stream<Path> texts = Files.list(folder.resolve("standard"))) {
                texts.forEach(
                        text -> assertThat(text).content(StandardCharsets.UTF_8).doesNotContain("${"));
            }
            assertThat(folder.resolve("libraries/commons-csv-jar/META-INF/NOTICE.txt"))
                    .isNotEmptyFile();
        }
    }
}
