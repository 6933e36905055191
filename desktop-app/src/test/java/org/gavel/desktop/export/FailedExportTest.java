package org.gavel.desktop.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import javafx.application.Platform;
import javafx.scene.image.WritableImage;
import org.gavel.desktop.testing.FakeDesk;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.SaveDialog;
import org.gavel.node.files.AtomicFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedExportTest {
    @TempDir
    Path folder;

    /** Returns the reason that the user reads, and checks that the earlier file is as it was. */
    private String fail(SaveDialog.Writing writing) throws IOException, TimeoutException {
        Path file = Files.writeString(folder.resolve("page.png"), "earlier");
        FakeDesk app = new FakeDesk(null, Optional.of(folder));
        TestWindow.run(() -> SaveDialog.ask(app.desk(), "Export", "page.png", "Not exported", () -> writing));

        assertThat(app.awaitNotice().title()).isEqualTo("Not exported");
        assertThat(folder.toFile().list()).containsExactly("page.png");
        assertThat(file).hasContent("earlier");
        return app.awaitNotice().sentence();
    }

    /** JavaFX returns a transparent picture if its renderer runs out of memory. */
    @Test
    void shouldNotWriteAPictureThatWasNotDrawn() throws IOException, TimeoutException {
        assertThat(fail(file -> {
                    PngFile.write(new WritableImage(7, 3), file);
                    return Notice.of("Exported", "");
                }))
                .startsWith("The picture could not be drawn");
    }

    @Test
    void shouldWriteInTheBackgroundAndReportALackOfMemory() throws IOException, TimeoutException {
        assertThat(fail(file -> {
                    assertThat(Platform.isFxApplicationThread()).isFalse();
                    AtomicFile.writeDocument(file, out -> {
                        out.write(1);
                        throw new OutOfMemoryError("Java heap space");
                    });
                    return Notice.of("Exported", "");
                }))
                .startsWith("The app ran out of memory");
    }
}
