package org.gavel.desktop.screens.bidform;

import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.Node;

/** Applies the styles of the bidding views. */
public final class BiddingStyles {
    /** Marks a part whose amount needs smaller figures. */
    static final PseudoClass LONG = PseudoClass.getPseudoClass("long");

    private static final int SHORT_AMOUNT_CHARS = 9;

    private BiddingStyles() {}

    static boolean isLong(String amount) {
        return amount.length() > SHORT_AMOUNT_CHARS;
    }

    /** Returns the style sheet of this package's views. */
    public static String stylesheet() {
        return BiddingStyles.class.getResource("bidding.css").toExternalForm();
    }

    /** Replaces a node's style classes only if they differ, because every change restyles the node. */
    public static void set(Node node, String... classes) {
        if (!node.getStyleClass().equals(List.of(classes))) {
            node.getStyleClass().setAll(classes);
        }
    }
}
