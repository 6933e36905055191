package org.gavel.desktop.feed;

import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;

/** The nodes with which a simulation starts. The last machine may have fewer than the others. */
public record SimulationSize(int nodes, int nodesPerMachine) {
    public static final SimulationSize USUAL = new SimulationSize(7, 1);

    /** Starts the nodes, with the IDs 0100, 0200 and so on. */
    public void startIn(World world) {
        if (nodesPerMachine == 1) {
            world.startNodes(nodes);
            return;
        }
        for (int i = 0; i < nodes; i++) {
            world.startNode(new Uid(i + 1L << 56), "pc-" + (i / nodesPerMachine + 1));
        }
    }
}
