package org.gavel.desktop.screens.bidform;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import javafx.fxml.FXMLLoader;
import javafx.scene.Node;
import javafx.scene.Parent;

/** Loads the FXML layouts and the style sheet of the bidding views. */
public final class Layouts {
    private Layouts() {}

    /** Fills a view from the FXML file beside its class. The view is both the root and the controller. */
    public static void load(Parent view, String file) {
        FXMLLoader loader = new FXMLLoader(view.getClass().getResource(file));
        loader.setRoot(view);
        loader.setController(view);
        try {
            loader.load();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the resource " + file, e);
        }
    }

    /** Returns the style sheet of this package's views. */
    public static String stylesheet() {
        return Layouts.class.getResource("bidding.css").toExternalForm();
    }

    /** Replaces a node's style classes only if they differ, because every change restyles the node. */
    static void style(Node node, String... classes) {
        if (!node.getStyleClass().equals(List.of(classes))) {
            node.getStyleClass().setAll(classes);
        }
    }
}
