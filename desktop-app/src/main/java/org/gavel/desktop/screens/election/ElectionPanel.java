package org.gavel.desktop.screens.election;

import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.ui.Desk;

/** Presents the elections of one ring: the step bar, the Tokens card and the result card. */
public final class ElectionPanel {
    private final Region slot = new StackPane();
    private final Region side = new StackPane();

    private ElectionPanel() {}

    /** Creates the panel of the Cluster screen, live or in a replay. */
    public static ElectionPanel forCluster(Desk desk) {
        return new ElectionPanel();
    }

    /** Creates the panel of a lesson, which also plays first elections and replays them by itself. */
    public static ElectionPanel forLesson(Desk desk) {
        return new ElectionPanel();
    }

    /** Returns the view as it is presented. Call this with every tick while the ring is on show. */
    public ClusterView present(ClusterView view) {
        return view;
    }

    /** Forgets all elections, because the feed has changed or a lesson has begun. */
    public void reset() {}

    /** Returns the card above the ring: the step bar, and then the result. */
    public Region slot() {
        return slot;
    }

    public boolean wantsSlot() {
        return false;
    }

    /** Returns the Tokens card. */
    public Region side() {
        return side;
    }

    public boolean wantsSide() {
        return false;
    }

    /** Returns whether steps are on show or are waiting for their turn. */
    public boolean isPresenting() {
        return false;
    }

    /** Handles the step bar's keys, and returns whether the key was one of them. */
    public boolean onKey(KeyEvent event) {
        return false;
    }
}
