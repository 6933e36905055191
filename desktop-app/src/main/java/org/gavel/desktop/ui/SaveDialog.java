package org.gavel.desktop.ui;

import java.io.IOException;
import java.nio.file.Path;
import javafx.stage.FileChooser;
import org.gavel.node.text.FileTrouble;

/** Saves something to a file that the user chooses. */
public final class SaveDialog {
    /** Writes the content to the chosen file. */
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
     */
    public static void ask(
            Desk desk,
            String title,
            String name,
            String failure,
            Writing writing,
            FileChooser.ExtensionFilter... filters) {
        desk.chooseFileToSave(title, name, filters).ifPresent(file -> desk.notify(write(file, failure, writing)));
    }

    /** Writes the file and returns the notice to show, whether it succeeded or not. */
    public static Notice write(Path file, String failure, Writing writing) {
        try {
            return writing.to(file);
        } catch (IOException e) {
            return Notice.warning(
                    failure, file + " cannot be written: " + FileTrouble.reason(e) + ". Choose another location.");
        }
    }
}
