package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gavel.desktop.testing.OwnProcess;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs {@link EveryExport} under the app's lowest heap limit. The files stay in target/exports, to be looked at. */
@Tag("release")
class ExportMemoryTest {
    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void shouldExportEverythingAfterALongLab() throws IOException, InterruptedException {
        Path folder = Files.createDirectories(Path.of("target", "exports"));
        Process process = OwnProcess.drawingIntoMemory(
                        JvmFlags.window(0),
                        EveryExport.class,
                        List.of(folder.toString(), System.getProperty("gavel.minutes", "90")))
                .redirectErrorStream(true)
                .start();
        try (BufferedReader out = process.inputReader()) {
            assertThat(out.lines().peek(System.out::println).toList())
                    .noneMatch(line -> line.contains("OutOfMemoryError"));
            assertThat(process.waitFor()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }
}
