package org.gavel.desktop.screens.learn.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.gavel.desktop.screens.learn.lesson.Diagram.Cell;
import org.gavel.desktop.screens.learn.lesson.Diagram.Row;
import org.gavel.desktop.screens.learn.lesson.Diagram.Table;
import org.gavel.desktop.screens.learn.lesson.Diagram.Tone;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.NodeRef;

/** Draws each node's view of the ring, and whom it takes for the manager, with one table for each side. */
final class ViewsDiagram implements DiagramSource {
    private final LessonCluster cluster;

    ViewsDiagram(LessonCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public Diagram draw() {
        World world = cluster.world();
        List<Table> tables = new ArrayList<>();
        Map<Boolean, List<SimulatedNode>> sides =
                world.livingNodes().stream().collect(Collectors.partitioningBy(cluster::isCutOff));
        for (List<SimulatedNode> side : List.of(sides.get(false), sides.get(true))) {
            List<Row> rows = side.stream()
                    .map(node -> new Row(node.name(), role(node), members(node)))
                    .toList();
            boolean whole = side.size() == world.livingNodes().size();
            if (!side.isEmpty()) {
                tables.add(new Table("Members in each view" + (whole ? "" : ", on the side of " + side.size()), rows));
            }
        }
        SimulatedNode manager = world.manager();
        String caption = manager == null
                ? "No manager has a quorum."
                : manager.name() + " has a quorum, so it can change the view.";
        return new Diagram("Views", caption, List.of(), List.of(), tables);
    }

    /** Returns the members of the node's view. */
    private static List<Cell> members(SimulatedNode node) {
        if (!node.facts().isMember() || node.facts().view() == null) {
            return List.of();
        }
        return node.facts().view().nodes().stream()
                .map(member -> new Cell(member.name(), Tone.PLAIN))
                .toList();
    }

    private static String role(SimulatedNode node) {
        NodeRef manager = node.facts().manager();
        if (node.status().caretaker()
                || node.facts().isManager() && node.facts().isRingPaused()) {
            return "no quorum";
        }
        if (node.facts().isManager()) {
            return "manager";
        }
        return manager == null ? "no manager" : "follows " + manager.name();
    }
}
