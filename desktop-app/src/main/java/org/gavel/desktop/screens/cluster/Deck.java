package org.gavel.desktop.screens.cluster;

import javafx.scene.Node;
import javafx.scene.layout.Region;
import org.gavel.desktop.ui.Visibility;

/**
 * Shows one of several cards. Its size never depends on the card, so nothing around it moves when the card changes. The
 * class is public for FXML.
 */
public final class Deck extends Region {
    private Node front;

    /** Brings a card to the front. The deck takes the keyboard focus if that was on the previous card. */
    void show(Node card) {
        if (card == front) {
            return;
        }
        if (front != null
                && getScene() != null
                && Visibility.isWithin(getScene().getFocusOwner(), front)) {
            requestFocus();
        }
        front = card;
        getChildren().setAll(card);
    }

    boolean shows(Node card) {
        return card == front;
    }

    @Override
    protected double computePrefWidth(double height) {
        return 0;
    }

    @Override
    protected double computePrefHeight(double width) {
        return 0;
    }

    @Override
    protected void layoutChildren() {
        if (front != null) {
            front.resizeRelocate(0, 0, getWidth(), getHeight());
        }
    }
}
