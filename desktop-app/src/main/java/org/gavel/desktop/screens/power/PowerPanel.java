package org.gavel.desktop.screens.power;

import javafx.scene.Node;
import javafx.scene.layout.HBox;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.ui.Desk;

/** The parts of the Cluster screen that cut the power and report on the cut. */
public final class PowerPanel {
    private final HBox card = new HBox();
    private final HBox buttons = new HBox();

    public PowerPanel(Desk desk) {}

    /** Follows the cluster. Call this on every tick, even while the screen is hidden. */
    public void onTick(Tick tick) {}

    /** Returns the card for the slot above the ring. */
    public Node card() {
        return card;
    }

    /** Returns whether the card has something to show. */
    public boolean isWanted() {
        return false;
    }

    /** Returns the buttons for the ring's heading. They hide themselves where the app cannot control the nodes. */
    public Node buttons() {
        return buttons;
    }
}
