package org.gavel.desktop.ui;

import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.feed.SimulationSize;

/** Asks for the size of a simulated cluster, and starts it. */
public final class SimulationDialog {
    public static final String ID = "simulation-question";
    public static final String NODES = "simulation-nodes";
    public static final String PER_MACHINE = "simulation-per-machine";

    private SimulationDialog() {}

    /** Shows the dialog. {@code onStart} runs unless the user cancels it. */
    public static void show(Desk desk, Runnable onStart) {
        SimulationSize usual = SimulationSize.USUAL;
        NumberField nodes = new NumberField(NODES, "Start", usual.nodes(), SimulatedFeed.NODES_MAX, "nodes");
        NumberField perMachine = new NumberField(
                PER_MACHINE, "with", usual.nodesPerMachine(), SimulatedFeed.NODES_MAX, "on each machine");
        Dialogs.ask(
                desk,
                new Dialogs.Question(
                        ID,
                        "Simulate a cluster",
                        "Up to " + SimulatedFeed.NODES_MAX + " nodes run inside this app, on a virtual clock. Nodes"
                                + " that share a machine fail together when you unplug it. To choose the IDs and who"
                                + " starts an election, lay out a ring on the Learn screen.",
                        "Simulate",
                        "Cancel"),
                new VBox(12, nodes, perMachine),
                () -> {
                    desk.feeds().startSimulation(new SimulationSize(nodes.value(), perMachine.value()));
                    onStart.run();
                });
    }
}
