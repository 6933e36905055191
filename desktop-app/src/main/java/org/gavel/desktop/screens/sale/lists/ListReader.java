package org.gavel.desktop.screens.sale.lists;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.input.DragEvent;
import javafx.scene.input.TransferMode;
import javafx.stage.FileChooser;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.FileChoice;

/** Lets the user choose or drop the file of a lot list. */
public final class ListReader {
    private ListReader() {}

    /** @param then receives the chosen file */
    public static void choose(Desk desk, Consumer<Path> then) {
        desk.withFile(
                FileChoice.toOpen(
                        "Choose the lot list",
                        new FileChooser.ExtensionFilter("Lot lists", "*.xlsx", "*.ods", "*.csv", "*.tsv", "*.txt"),
                        FileChoice.ALL_FILES),
                then);
    }

    /** Treats a file that is dropped on the target as a lot list. */
    public static void accept(Node target, Consumer<Path> then) {
        target.addEventHandler(DragEvent.DRAG_OVER, event -> {
            if (event.getDragboard().hasFiles()) {
                event.acceptTransferModes(TransferMode.COPY);
                event.consume();
            }
        });
        target.addEventHandler(DragEvent.DRAG_DROPPED, event -> {
            List<File> files = event.getDragboard().getFiles();
            if (!files.isEmpty()) {
                then.accept(files.get(0).toPath());
                event.setDropCompleted(true);
                event.consume();
            }
        });
    }
}
