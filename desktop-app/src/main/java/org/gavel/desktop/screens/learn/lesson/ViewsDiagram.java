package org.gavel.desktop.screens.learn.lesson;

import java.util.List;
import org.gavel.desktop.screens.learn.lesson.Diagram.Cell;
import org.gavel.desktop.screens.learn.lesson.Diagram.Row;
import org.gavel.desktop.screens.learn.lesson.Diagram.Table;
import org.gavel.desktop.screens.learn.lesson.Diagram.Tone;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.NodeRef;

/** Draws each node's view of the ring, and whom it takes for the manager. */
final class ViewsDiagram implements DiagramSource {
    private final World world;

    ViewsDiagram(World world) {
        this.world = world;
    }

    @Override
    public Diagram draw() {
        List<Row> rows = world.livingNodes().stream()
                .map(node -> new Row(node.name(), role(node), members(node, "")))
                .toList();
        SimulatedNode manager = world.manager();
        String caption = manager == null
                ? "No manager has a quorum."
                : manager.name() + " has a quorum, so it can change the view.";
        return new Diagram("Views", caption, List.of(), List.of(), List.of(new Table("Members in each view", rows)));
    }

    /** Returns the members of the node's view, and highlights the one with this name. */
    static List<Cell> members(SimulatedNode node, String highlighted) {
        if (!node.inside().isMember() || node.inside().view() == null) {
            return List.of();
        }
        return node.inside().view().nodes().stream()
                .map(member -> new Cell(member.name(), member.name().equals(highlighted) ? Tone.DONE : Tone.PLAIN))
                .toList();
    }

    private static String role(SimulatedNode node) {
        NodeRef manager = node.inside().inm();
        if (node.status().caretaker()
                || node.inside().isManager() && node.inside().isRingPaused()) {
            return "no quorum";
        }
        if (node.inside().isManager()) {
            return "manager";
        }
        return manager == null ? "no manager" : "follows " + manager.name();
    }
}
