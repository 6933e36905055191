package org.gavel.desktop.screens.ring;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Successors;
import org.gavel.desktop.model.election.ElectionScene;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;

/** Decides which nodes take part in the ring, and which arrows join them. */
public final class Arrows {
    /** An arrow between two seats. */
    public record Arrow(int from, int to) {}

    private Arrows() {}

    /** Returns the seats of the nodes that have failed, or have not yet rejoined the others. */
    public static Set<Integer> outside(ClusterView view) {
        List<Kind> kinds =
                view.nodes().stream().map(node -> Kind.of(node, view)).toList();
        Set<Kind> absent = Set.of(Kind.CRASHED, Kind.OFF, Kind.STARTING);
        boolean ringRuns = !absent.containsAll(kinds);
        return IntStream.range(0, kinds.size())
                .filter(seat -> ringRuns ? absent.contains(kinds.get(seat)) : kinds.get(seat) == Kind.CRASHED)
                .boxed()
                .collect(Collectors.toSet());
    }

    /**
     * Returns an arrow from each living member on the circle to its successor. While a new order spreads, an arrow that
     * would pass a member of its own ring is left out.
     */
    public static Set<Arrow> of(ClusterView view) {

        List<NodeView> nodes = view.nodes();
        Map<String, Integer> seats = new HashMap<>();
        nodes.forEach(node -> seats.put(node.status().uid(), seats.size()));
        Set<Integer> outside = outside(view);
        Successors successors = Successors.of(
                nodes, node -> outside.contains(seats.get(node.status().uid())), NodeStatus::successor);
        Set<Arrow> arrows = new LinkedHashSet<>();
        for (int seat = 0; seat < nodes.size(); seat++) {
            int from = seat;
            int[] steps = successors.from(nodes.get(from).status().uid()).stream()
                    .skip(1)
                    .mapToInt(uid -> Math.floorMod(seats.get(uid) - from, nodes.size()))
                    .toArray();
            if (steps.length > 0 && IntStream.of(steps).allMatch(step -> step >= steps[0])) {

                arrows.add(new Arrow(from, (from + steps[0]) % nodes.size()));
            }
        }
        return arrows;
    }

    /** Returns the arrows of one circle. While tokens travel, they show the ring of the electing group. */
    public static Set<Arrow> drawn(ClusterView view, List<Uid> circle) {
        ElectionScene scene = view.elections().scene();
        Set<Arrow> arrows = scene.way().stream()
                .map(leg -> new Arrow(circle.indexOf(leg.from()), circle.indexOf(leg.to())))
                .filter(arrow -> arrow.from() >= 0 && arrow.to() >= 0)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        if (arrows.isEmpty() || scene.auctionId().isEmpty()) {
            Set<Integer> senders = arrows.stream().map(Arrow::from).collect(Collectors.toSet());
            (circle.size() == view.nodes().size() ? of(view) : ofSide(view, circle))
                    .stream().filter(arrow -> !senders.contains(arrow.from())).forEach(arrows::add);
        }
        return arrows;
    }

    /** Returns the way that a token would take around one side of a partition, whose ring may not have changed. */
    private static Set<Arrow> ofSide(ClusterView view, List<Uid> side) {
        int[] living = IntStream.range(0, side.size())
                .filter(seat -> view.node(side.get(seat)).orElseThrow().health().isLiving())
                .toArray();
        return IntStream.range(0, living.length)
                .mapToObj(i -> new Arrow(living[i], living[(i + 1) % living.length]))
                .filter(arrow -> arrow.from() != arrow.to())
                .collect(Collectors.toSet());
    }
}
