package org.gavel.desktop.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.gavel.node.runtime.cache.CachedCopy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrivateCopyTest {
    private static final List<String> KINDS = List.of("linux-amd64", "linux-aarch64", "mac-x86_64", "mac-aarch64");

    @TempDir
    Path temporary;

    private Path jar;

    @BeforeEach
    void writeAJar() throws IOException {
        jar = temporary.resolve("any name!.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (String kind : KINDS) {
                out.putNextEntry(new ZipEntry("natives/" + kind + "/"));
                out.putNextEntry(new ZipEntry("natives/" + kind + "/libglass.so"));
                out.write(kind.getBytes());
            }
        }
    }

    private List<Path> folders() throws IOException {
        try (Stream<Path> files = Files.list(temporary)) {
            return files.filter(Files::isDirectory).toList();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Linux, amd64, linux-amd64",
        "Linux, aarch64, linux-aarch64",
        "Mac OS X, x86_64, mac-x86_64",
        "Mac OS X, aarch64, mac-aarch64"
    })
    void shouldUnpackThePlatformsLibrariesBesideTheCopy(String osName, String osArch, String kind) throws IOException {
        assertThat(Natives.unsupportedReason(osName, osArch)).isEmpty();
        try (PrivateCopy copy = PrivateCopy.of(jar, temporary, Natives.platform(osName, osArch))) {
            assertThat(copy.jar()).hasSameBinaryContentAs(jar);
            assertThat(copy.jar().resolveSibling("libglass.so")).hasContent(kind);
        }
        assertThat(folders()).as("the copy is deleted when the program exits").isEmpty();
    }

    @Test
    void shouldUnpackThePlatformsLibrariesBesideTheCachedCopy() {
        try (CachedCopy copy = SecondProcess.cached(jar, temporary.resolve("cache"), "mac-aarch64")
                .orElseThrow()) {
            assertThat(copy.jar()).hasSameBinaryContentAs(jar);
            assertThat(copy.jar().resolveSibling("libglass.so")).hasContent("mac-aarch64");
        }
    }

    @Test
    void shouldReportAnUnsupportedPlatform() {
        assertThat(Natives.unsupportedReason("Windows 11", "amd64")).isEmpty();
        assertThat(Natives.unsupportedReason("Windows 11", "aarch64").orElseThrow())
                .contains("Java for Intel and AMD");
        assertThat(Natives.unsupportedReason("Linux", "riscv64").orElseThrow()).contains("Linux (riscv64)");
    }

    @Test
    void shouldRemoveOnlyAbandonedCopies() throws IOException {
        Path left = Files.createDirectory(temporary.resolve("gavel-window-1"));
        Files.createFile(left.resolve("gavel-desktop.jar"));
        Path young = Files.createDirectory(temporary.resolve("gavel-window-2"));
        Path other = Files.createDirectory(temporary.resolve("window-3"));
        Files.setLastModifiedTime(left, FileTime.fromMillis(0));
        Files.setLastModifiedTime(other, FileTime.fromMillis(0));

        PrivateCopy.of(jar, temporary, "linux-amd64").close();

        assertThat(folders()).containsExactlyInAnyOrder(young, other);
    }

    @Test
    void shouldReportAnOldSystemOnlyOnArm() {
        assertThat(Natives.outdatedSystem("linux-aarch64", () -> Optional.of("2.36"))
                        .orElseThrow())
                .contains("2.36", "Debian 13");
        assertThat(Natives.outdatedSystem("linux-aarch64", () -> Optional.of("2.38")))
                .isEmpty();
        assertThat(Natives.outdatedSystem("linux-aarch64", Optional::empty)).isEmpty();
        assertThat(Natives.outdatedSystem("linux-amd64", () -> Optional.of("2.36")))
                .isEmpty();
    }
}
