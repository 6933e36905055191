package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javafx.scene.control.Button;
import javafx.stage.FileChooser.ExtensionFilter;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.FileChoice;
import org.gavel.desktop.ui.Ids;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Answers the window's file chooser as GTK does, with the name as it was typed. */
@Tag("release")
class ChosenFileTest {
    private static final ExtensionFilter EXCEL = new ExtensionFilter("Excel", "*.xlsx");
    private static final ExtensionFilter CSV = new ExtensionFilter("CSV", "*.csv");
    private static final FileChoice SAVE = FileChoice.toSave("Save", "results.xlsx", EXCEL, CSV, FileChoice.ALL_FILES);

    private final TestWindow window = TestWindow.open(FakeFeed.ringOf(1));

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        window.close();
    }

    private CompletableFuture<Optional<Path>> choose(FileChoice choice, String typed, ExtensionFilter filter) {
        CompletableFuture<Optional<Path>> answer = new CompletableFuture<>();
        TestWindow.run(() -> {
            window.window().useChooser((asked, owner) -> Optional.of(new ChosenFile(folder.resolve(typed), filter)));
            window.window().choose(choice, answer::complete);
        });
        return answer;
    }

    private void press(String id) {
        TestWindow.await("the question", () -> window.stage().getScene().lookup("#" + id) != null);
        TestWindow.run(window.find(id, Button.class)::fire);
    }

    @ParameterizedTest
    @CsvSource({
        "results.xlsx, CSV, results.csv",
        "results, Excel, results.xlsx",
        "results 6.1, CSV, results 6.1.csv",
        "results.CSV, CSV, results.CSV",
        "results.csv, Excel, results.csv",
        "results, All files, results"
    })
    void shouldSaveTheTypeThatTheUserChose(String typed, String type, String saved) {
        ExtensionFilter filter = SAVE.filters().stream()
                .filter(each -> each.getDescription().equals(type))
                .findFirst()
                .orElseThrow();

        assertThat(VirtualTime.answer(choose(SAVE, typed, filter))).contains(folder.resolve(saved));
    }

    @Test
    void shouldOpenTheFileAsItIsNamed() {
        assertThat(VirtualTime.answer(choose(FileChoice.toOpen("Open", CSV), "lots.txt", CSV)))
                .contains(folder.resolve("lots.txt"));
    }

    @Test
    void shouldAskBeforeReplacingAFileThatTheChooserHasNotConfirmed() throws IOException {
        Path existing = Files.createFile(folder.resolve("results.csv"));

        CompletableFuture<Optional<Path>> kept = choose(SAVE, "results.xlsx", CSV);
        press(Ids.no(ChosenFile.REPLACE_QUESTION));
        assertThat(VirtualTime.answer(kept)).isEmpty();

        CompletableFuture<Optional<Path>> replaced = choose(SAVE, "results.xlsx", CSV);
        press(Ids.yes(ChosenFile.REPLACE_QUESTION));
        assertThat(VirtualTime.answer(replaced)).contains(existing);
    }

    @Test
    void shouldNotAskAgainAboutTheNameThatWasTyped() throws IOException {
        Path existing = Files.createFile(folder.resolve("results.csv"));

        assertThat(VirtualTime.answer(choose(SAVE, "results.csv", CSV))).contains(existing);
    }

    @Test
    void shouldOfferAllFilesOnMacOsToo() {
        assertThat(FileChoice.ALL_FILES.getExtensions()).contains("*", "*.*");
    }
}
