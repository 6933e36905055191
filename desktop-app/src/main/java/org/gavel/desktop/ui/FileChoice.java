package org.gavel.desktop.ui;

import java.util.List;
import javafx.stage.FileChooser.ExtensionFilter;

/**
 * A request for a file or a folder, for {@link Desk#choose}.
 *
 * @param name the suggested name of a file to save, and otherwise empty
 */
public record FileChoice(Kind kind, String title, String name, List<ExtensionFilter> filters) {
    /** Offers every file. macOS needs the second pattern, and Linux the first for names without a dot. */
    public static final ExtensionFilter ALL_FILES = new ExtensionFilter("All files", "*", "*.*");

    /** What the user chooses. */
    public enum Kind {
        OPEN,
        SAVE,
        FOLDER
    }

    public static FileChoice toOpen(String title, ExtensionFilter... filters) {
        return new FileChoice(Kind.OPEN, title, "", List.of(filters));
    }

    public static FileChoice toSave(String title, String name, ExtensionFilter... filters) {
        return new FileChoice(Kind.SAVE, title, name, List.of(filters));
    }

    public static FileChoice ofFolder(String title) {
        return new FileChoice(Kind.FOLDER, title, "", List.of());
    }
}
