package org.gavel.desktop.screens.ring;

import javafx.scene.layout.FlowPane;

/** Explains the marks that a ring shows. */
public final class RingLegend extends FlowPane {
    public RingLegend(RingPane ring) {
        getStyleClass().add("ring-legend");
    }
}
