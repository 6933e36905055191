package org.gavel.desktop.screens.bidform;

import java.util.List;
import javafx.scene.Node;

/** Applies the styles of the bidding views. */
public final class BiddingStyles {
    private BiddingStyles() {}

    /** Returns the style sheet of this package's views. */
    public static String stylesheet() {
        return BiddingStyles.class.getResource("bidding.css").toExternalForm();
    }

    /** Replaces a node's style classes only if they differ, because every change restyles the node. */
    static void set(Node node, String... classes) {
        if (!node.getStyleClass().equals(List.of(classes))) {
            node.getStyleClass().setAll(classes);
        }
    }
}
