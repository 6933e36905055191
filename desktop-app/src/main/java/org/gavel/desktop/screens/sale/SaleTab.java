package org.gavel.desktop.screens.sale;

import javafx.scene.Node;
import javafx.scene.input.KeyEvent;

/** A tab of a sale: the lots, the clerk's view or the results. */
public interface SaleTab {
    /** Returns the tab as a scene graph node, which every implementation is. */
    default Node node() {
        return (Node) this;
    }

    /** Shows the sale's current state. It is called while the tab is visible. */
    void show(SaleModel sale);

    /** Requests the keyboard focus. */
    void focus();

    /** Handles a key pressed outside a text field and returns whether it was used. */
    default boolean onKey(KeyEvent event) {
        return false;
    }
}
