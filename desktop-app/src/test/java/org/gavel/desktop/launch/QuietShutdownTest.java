package org.gavel.desktop.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.gavel.desktop.testing.OwnProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A signal to a process group ends the launcher while the app's own process is already shutting down. */
class QuietShutdownTest {
    /** Loses its launcher during its shutdown. */
    static final class Terminated {
        public static void main(String[] args) {
            System.setProperty("java.class.path", args[0]);
            System.setIn(InputStream.nullInputStream());
            Runtime.getRuntime().addShutdownHook(new Thread(SecondProcess::exitAfterLauncher));
        }
    }

    @Test
    @Timeout(60)
    void shouldPrintNoExceptionIfBothProcessesAreTerminated(@TempDir Path folder) throws Exception {
        Process app = OwnProcess.drawingIntoMemory(
                        List.of(),
                        Terminated.class,
                        List.of(folder.resolve("app.jar").toString()))
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(app.waitFor()).isZero();
            assertThat(app.inputReader().lines()).noneMatch(line -> line.contains("Exception"));
        } finally {
            app.destroyForcibly();
        }
    }
}
