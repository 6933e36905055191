package org.gavel.desktop.ui;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javafx.stage.FileChooser;
import org.gavel.node.files.FileTrouble;

/** Saves something to a file that the user chooses, without holding up the window. */
public final class SaveDialog {
    /** Writes the content to the chosen file. It runs in the background, and must leave no unfinished file. */
    public interface Writing {
        /** Writes the file and returns the notice to show. */
        Notice to(Path file) throws IOException;
    }

    private SaveDialog() {}

    /**
     * Asks for a file and writes it.
     *
     * @param title the dialog's title
     * @param name the suggested file name
     * @param failure the heading of the notice if the file cannot be written
     * @param content copies what is to be saved, on the JavaFX thread, once the file is chosen
     * @return whether a file was written, once the outcome has been shown
     */
    public static CompletableFuture<Boolean> ask(
            Desk desk,
            String title,
            String name,
            String failure,
            Supplier<Writing> content,
            FileChooser.ExtensionFilter... filters) {
        CompletableFuture<Optional<Path>> chosen = new CompletableFuture<>();
        desk.choose(FileChoice.toSave(title, name, filters), chosen::complete);
        return chosen.thenCompose(file -> {
            if (file.isPresent()) {
                try {
                    return save(desk, file.get(), failure, content.get());
                } catch (RuntimeException | OutOfMemoryError e) {
                    desk.notify(Notice.failure(failure, e));
                }
            }
            return CompletableFuture.completedFuture(false);
        });
    }

    /** Writes the file in the background, and shows the outcome. The result says whether it was written. */
    public static CompletableFuture<Boolean> save(Desk desk, Path file, String failure, Writing writing) {
        return desk.background()
                .call(() -> write(file, failure, writing))
                .handleAsync(
                        (written, error) -> {
                            Notice notice = error == null ? written : Notice.failure(failure, error);
                            desk.notify(notice);
                            return !notice.warning();
                        },
                        desk.ui());
    }

    /** Writes the file on this thread, and returns the notice to show, also if the file cannot be written. */
    public static Notice write(Path file, String failure, Writing writing) {
        try {
            return writing.to(file);
        } catch (IOException e) {
            return Notice.warning(
                    failure, file + " cannot be written: " + FileTrouble.reason(e) + ". Choose another location.");
        }
    }
}
