package org.gavel.desktop.screens.power;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.feed.NodeCommands;
import org.gavel.desktop.feed.NodePower;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.InjectedFaults;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.Ids;

/** Cuts and restores the power of all nodes that the app started. */
public final class PowerSwitch {
    /** The ID of the banner's button. */
    public static final String RESTORE_ID = "restore-power";

    private final Desk desk;

    public PowerSwitch(Desk desk) {
        this.desk = desk;
    }

    /** Returns whether the app has nodes of its own, and may control them. */
    public boolean isAvailable() {
        return !desk.readOnly()
                && desk.feed().mode() != FeedMode.REPLAY
                && commands().whyNoPowerCut().isEmpty();
    }

    /** Starts every node that the app can start again, whether it lost power or crashed earlier. */
    public void startStoppedNodes() {
        CompletableFuture<?>[] starts = stoppedNodes(desk.view().get()).stream()
                .map(node -> commands().restart(node.uid()))
                .toArray(CompletableFuture[]::new);
        desk.notifyFailure(
                desk.noteFault("You started the stopped nodes", CompletableFuture.allOf(starts)),
                "A node could not be started");
    }

    List<NodeView> stoppedNodes(ClusterView view) {
        return view.nodes().stream()
                .filter(node -> !node.health().isLiving() && !InjectedFaults.isOnlySilenced(node, view.power()))
                .filter(node -> List.of(NodePower.ON, NodePower.OFF)
                        .contains(view.power().of(node.uid())))
                .filter(node -> commands().whyNoRestart(node.uid()).isEmpty())
                .toList();
    }

    void askAndCut() {
        Dialogs.confirm(
                desk,
                new Dialogs.Question(
                        Ids.Cluster.POWER_QUESTION,
                        "Cut the power to all nodes?",
                        "Every node that this app started stops at once and loses everything that is not on its disk."
                                + " When you restore the power, the app compares the bids before and after.",
                        "Cut power",
                        "Cancel"),
                () -> desk.notifyFailure(
                        desk.noteFault("You cut the power", commands().cutPower()), "The power could not be cut"));
    }

    private NodeCommands commands() {
        return desk.feed().nodes();
    }
}
