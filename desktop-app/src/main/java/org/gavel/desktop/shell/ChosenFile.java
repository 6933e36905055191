package org.gavel.desktop.shell;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.stage.FileChooser.ExtensionFilter;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.FileChoice;
import org.gavel.node.system.SystemText;

/**
 * The answer of a file chooser.
 *
 * @param filter the file type that was selected, or null if there was none
 */
public record ChosenFile(Path file, ExtensionFilter filter) {
    static final String REPLACE_QUESTION = "replace-renamed-file";

    /**
     * Passes the file on. The chooser has confirmed only the typed name, so an existing file of another name needs a
     * question of its own.
     *
     * @param answer receives nothing if the user keeps the existing file
     */
    void confirm(Desk desk, FileChoice choice, Consumer<Optional<Path>> answer) {
        Path target = withExtension(choice);
        if (target.equals(file) || !Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            answer.accept(Optional.of(target));
            return;
        }
        Dialogs.decide(
                desk,
                new Dialogs.Question(
                        REPLACE_QUESTION,
                        "Replace " + SystemText.name(target.getFileName()) + "?",
                        "The folder already has a file of this name, and its content would be lost.",
                        "Replace it",
                        "Keep it"),
                replace -> answer.accept(replace ? Optional.of(target) : Optional.empty()));
    }

    /**
     * Returns the file to use. A file to save gets the extension of the selected type, because GTK returns the name as
     * typed. The first type is selected unless the user acts, so it gives way to a typed extension of another type.
     */
    private Path withExtension(FileChoice choice) {
        if (choice.kind() != FileChoice.Kind.SAVE || filter == null || filter == FileChoice.ALL_FILES) {
            return file;
        }
        String name = SystemText.name(file);
        Optional<String> typed = choice.filters().stream()
                .filter(type -> type != FileChoice.ALL_FILES)
                .flatMap(type -> extensions(type).stream())
                .filter(name.toLowerCase(Locale.ROOT)::endsWith)
                .findFirst();
        if (typed.isPresent()
                && (filter == choice.filters().get(0) || extensions(filter).contains(typed.get()))) {
            return file;
        }
        String stem = name.substring(0, name.length() - typed.orElse("").length());
        return SystemText.path(stem + extensions(filter).get(0));
    }

    /** Returns the extensions with their dots. */
    private static List<String> extensions(ExtensionFilter type) {
        return type.getExtensions().stream()
                .map(pattern -> pattern.substring(1))
                .toList();
    }
}
