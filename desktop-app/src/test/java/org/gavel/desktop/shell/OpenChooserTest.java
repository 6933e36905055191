package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.application.Platform;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.FileChoice;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class OpenChooserTest {
    private static final int TICKS = 3;

    @Test
    void shouldUpdateTheWindowWhileAChooserFromATickIsOpen() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3))) {
            MainWindow app = window.window();
            AtomicBoolean open = new AtomicBoolean();
            AtomicInteger ticksWhileOpen = new AtomicInteger();
            CompletableFuture<Path> answer = new CompletableFuture<>();
            TestWindow.run(() -> {
                app.afterEachTick(() -> ticksWhileOpen.addAndGet(open.get() ? 1 : 0));
                app.useChooser((choice, owner) -> {
                    open.set(true);
                    Platform.enterNestedEventLoop(this);
                    return Optional.of(new ChosenFile(Path.of(choice.name()), null));
                });
            });

            app.ui().execute(() -> app.withFile(FileChoice.toSave("Save", "results.xlsx"), answer::complete));
            TestWindow.await("the chooser", open::get);
            try {
                TestWindow.await("updates behind the chooser", () -> ticksWhileOpen.get() >= TICKS);
                CompletableFuture<Optional<Path>> second = new CompletableFuture<>();
                TestWindow.run(() -> app.choose(FileChoice.toSave("Save", "again.xlsx"), second::complete));
                assertThat(VirtualTime.answer(second)).as("a second chooser").isEmpty();
            } finally {
                TestWindow.run(() -> Platform.exitNestedEventLoop(this, null));
            }

            assertThat(VirtualTime.answer(answer)).hasFileName("results.xlsx");
        }
    }
}
