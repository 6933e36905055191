package org.gavel.desktop.ui;

import java.io.IOException;
import java.io.UncheckedIOException;
import javafx.fxml.FXMLLoader;

/** Loads the layouts that are built into the app. */
public final class Fxml {
    private Fxml() {}

    /**
     * Loads a layout from the controller's package, fills the controller's {@code @FXML} fields and returns the root.
     */
    public static <T> T load(Object controller, String name) {
        FXMLLoader loader = new FXMLLoader(controller.getClass().getResource(name));
        loader.setController(controller);
        try {
            return loader.load();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the built-in layout " + name, e);
        }
    }
}
