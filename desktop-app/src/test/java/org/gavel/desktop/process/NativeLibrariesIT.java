package org.gavel.desktop.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that both jars carry JNA's library for each system that needs it. A Mac reads its ID with it. */
class NativeLibrariesIT {
    @ParameterizedTest
    @ValueSource(strings = {"gavel.nodeJar", "gavel.desktopJar"})
    void shouldHaveJnaForMacsAndWindows(String property) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(System.getProperty(property)))) {
            for (String library : List.of(
                    "darwin-aarch64/libjnidispatch.jnilib",
                    "darwin-x86-64/libjnidispatch.jnilib",
                    "win32-x86-64/jnidispatch.dll")) {
                assertThat(jar.getPath("com/sun/jna", library)).isNotEmptyFile();
            }
        }
    }
}
