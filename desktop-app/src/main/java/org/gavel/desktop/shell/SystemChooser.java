package org.gavel.desktop.shell;

import java.io.File;
import java.util.Optional;
import javafx.stage.DirectoryChooser;
import javafx.stage.FileChooser;
import javafx.stage.Window;
import org.gavel.desktop.ui.FileChoice;

/** The system's dialogs for files and folders. They are the app's only calls that wait for the user. */
final class SystemChooser {
    private SystemChooser() {}

    /** Returns once the user has chosen, or with nothing once the user has cancelled. */
    static Optional<ChosenFile> show(FileChoice choice, Window owner) {
        FileChooser files = forFile(choice);
        File chosen =
                switch (choice.kind()) {
                    case OPEN -> files.showOpenDialog(owner);
                    case SAVE -> files.showSaveDialog(owner);
                    case FOLDER -> forFolder(choice).showDialog(owner);
                };
        return Optional.ofNullable(chosen)
                .map(file -> new ChosenFile(file.toPath(), files.getSelectedExtensionFilter()));
    }

    private static FileChooser forFile(FileChoice choice) {
        FileChooser chooser = new FileChooser();
        chooser.setTitle(choice.title());
        chooser.setInitialFileName(choice.name().isEmpty() ? null : choice.name());
        chooser.getExtensionFilters().setAll(choice.filters());
        return chooser;
    }

    private static DirectoryChooser forFolder(FileChoice choice) {
        DirectoryChooser chooser = new DirectoryChooser();
        chooser.setTitle(choice.title());
        return chooser;
    }
}
