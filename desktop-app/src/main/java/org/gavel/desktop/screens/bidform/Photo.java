package org.gavel.desktop.screens.bidform;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import javafx.scene.image.Image;
import org.gavel.node.pictures.PictureSize;

/** The photo of an item. It is loaded only when a view asks for it, and equal photos show the same. */
public interface Photo {
    /** Stands for an item without a photo. */
    Photo NONE = size -> CompletableFuture.completedFuture(null);

    /** Starts loading. The future completes on the JavaFX thread, with null if the photo is not available. */
    CompletableFuture<Image> load(PictureSize size);

    /** A photo in a file on this computer. */
    record Local(Path file) implements Photo {
        @Override
        public CompletableFuture<Image> load(PictureSize size) {
            return CompletableFuture.completedFuture(
                    new Image(file.toUri().toString(), size.sidePixels(), size.sidePixels(), true, true, true));
        }
    }
}
