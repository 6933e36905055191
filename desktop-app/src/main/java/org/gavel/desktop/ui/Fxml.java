package org.gavel.desktop.ui;

import java.io.IOException;
import java.io.UncheckedIOException;
import javafx.fxml.FXMLLoader;
import javafx.scene.Parent;

/** Loads the layouts that are built into the app. */
public final class Fxml {
    private Fxml() {}

    /**
     * Loads a layout from the controller's package, fills the controller's {@code @FXML} fields and returns the root.
     */
    public static <T> T load(Object controller, String name) {
        return load(controller, null, name);
    }

    /** Fills a view from a layout with an {@code fx:root} element. The view is also the controller. */
    public static void loadInto(Parent view, String name) {
        load(view, view, name);
    }

    private static <T> T load(Object controller, Parent root, String name) {
        FXMLLoader loader = new FXMLLoader(controller.getClass().getResource(name));
        loader.setRoot(root);
        loader.setController(controller);
        try {
            return loader.load();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the built-in layout " + name, e);
        }
    }
}
