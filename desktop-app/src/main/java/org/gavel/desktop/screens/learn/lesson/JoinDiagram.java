package org.gavel.desktop.screens.learn.lesson;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gavel.desktop.screens.learn.lesson.Diagram.Lane;
import org.gavel.desktop.screens.learn.lesson.Diagram.Row;
import org.gavel.desktop.screens.learn.lesson.Diagram.Table;
import org.gavel.desktop.screens.learn.lesson.Wiretap.Datagram;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.wire.Message;

/** Draws how the next new node finds the ring and joins it. Of repeated messages, it draws only the first. */
final class JoinDiagram implements DiagramSource {
    private final World world;
    private final List<String> members;
    private final DiagramArrows arrows = new DiagramArrows();
    private final Set<String> drawn = new HashSet<>();
    private SimulatedNode newcomer;
    private SimulatedNode manager;
    private String caption = "Every member has the same view: the list of the ring's members.";

    JoinDiagram(World world) {
        this.world = world;
        members = world.livingNodes().stream().map(SimulatedNode::name).toList();
    }

    @Override
    public void onDatagram(Datagram datagram) {
        String from = datagram.from();
        if (newcomer == null) {
            if (datagram.first(Message.Hello.class).isPresent() && !members.contains(from)) {
                newcomer = world.node(from);
                members.forEach(member -> arrows.add(from, member, "Hello (broadcast)", false));
                caption = from + " knows no address, so it broadcasts Hello to the whole network.";
            }
        } else if (from.equals(newcomer.name())
                && datagram.first(Message.JoinRequest.class).isPresent()) {
            manager = world.node(datagram.to());
            add(datagram, "JoinRequest", from + " asks the manager, " + datagram.to() + ", to admit it.");
        } else if (datagram.to().equals(newcomer.name())
                && datagram.first(Message.HelloReply.class).isPresent()) {
            add(datagram, "HelloReply", "The members that hear the broadcast reply, and name their manager.");
        } else if (manager != null
                && manager.inside().ringGroup() != null
                && datagram.header().isData()) {
            onReplication(datagram);
        }
    }

    /** Labels the replication of the ring's log by how far the manager has got with the new view. */
    private void onReplication(Datagram datagram) {
        boolean fromManager = datagram.from().equals(manager.name());
        boolean toNewcomer = datagram.to().equals(newcomer.name());
        var group = manager.inside().ringGroup();
        var proposed = group.latestConfiguration();
        if (!proposed.contains(newcomer.uid())) {
            if (fromManager && toNewcomer) {
                add(datagram, "The ring's log", "The manager first sends " + newcomer.name() + " the ring's log.");
            }
        } else if (!group.committedConfiguration().contains(newcomer.uid())) {
            if (fromManager) {
                add(datagram, "New view", "The manager proposes a view that includes " + newcomer.name() + ".");
            } else if (datagram.first(Message.Held.class)
                    .filter(held -> held.index() >= proposed.index())
                    .isPresent()) {
                add(datagram, "Stored", "The nodes store the new view and acknowledge it.");
            }
        } else if (fromManager && datagram.first(Message.Append.class).isPresent()) {
            add(datagram, "Committed", "A majority of the old view has stored the new one, so every node installs it.");
        }
    }

    private void add(Datagram datagram, String label, String sentence) {
        boolean shown = isLane(datagram.from()) && isLane(datagram.to());
        if (shown && drawn.add(datagram.from() + " " + datagram.to() + " " + label)) {
            arrows.add(datagram.from(), datagram.to(), label, datagram.lost());
            caption = sentence;
        }
    }

    private boolean isLane(String name) {
        return members.contains(name) || name.equals(newcomer.name());
    }

    @Override
    public Diagram draw() {
        List<SimulatedNode> nodes =
                new ArrayList<>(members.stream().map(world::node).toList());
        if (newcomer != null) {
            nodes.add(world.node(newcomer.name()));
        }
        String joining = newcomer == null ? "" : newcomer.name();
        List<Lane> lanes =
                nodes.stream().map(node -> new Lane(node.name(), role(node))).toList();
        List<Row> rows = nodes.stream()
                .map(node -> new Row(node.name(), "", ViewsDiagram.members(node, joining)))
                .toList();
        return new Diagram("Joining", caption, lanes, arrows.all(), List.of(new Table("Members in each view", rows)));
    }

    private static String role(SimulatedNode node) {
        if (node.inside().isManager()) {
            return "manager";
        }
        return node.inside().isMember() ? "member" : "new node";
    }
}
