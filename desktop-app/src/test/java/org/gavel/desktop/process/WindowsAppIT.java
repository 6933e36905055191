package org.gavel.desktop.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.testing.Wine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the app's jar under Wine. */
@Tag("release")
class WindowsAppIT {
    /** The cache, the temporary folder and JavaFX's own folder all lie in the profile. */
    @Test
    void shouldDrawInAProfileThatTheCodePageCannotName(@TempDir Path prefix) throws Exception {
        try (Wine wine = new Wine(prefix)) {
            Files.copy(WindowProcess.builtJar(), wine.drive().resolve("gavel.jar"));
            // JavaFX cannot draw the glyphs that it gets under Wine, so it draws all text as shapes.
            String arguments = "-Dprism.fontSizeLimit=1 -jar C:/gavel.jar --bind loopback --snapshot start.png";
            try (WindowProcess app = WindowProcess.start(wine.java("", arguments))) {
                assertThat(app.awaitExit()).as(app.output()).isZero();
            }
            assertThat(wine.drive().resolve("start.png")).isNotEmptyFile();
        }
    }
}
