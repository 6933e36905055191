package org.gavel.desktop.screens.ring;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Successors;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.NodeStatus;

/** Decides which nodes are on the drawn circle, and which arrows join them. */
public final class Arrows {
    /**
     * An arrow between two seats.
     *
     * @param bypassed the name of the one failed node that it passes; otherwise empty
     */
    public record Arrow(int from, int to, String bypassed) {}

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
        return of(view, NodeStatus::successor);
    }

    /** Returns the arrows of a view that holds only the nodes of one auction: the way that its tokens take. */
    static Set<Arrow> ofAuction(ClusterView view) {
        return of(view, Arrows::auctionSuccessor);
    }

    private static String auctionSuccessor(NodeStatus status) {
        if (status.details() == null || status.details().elections() == null) {
            return null;
        }
        return status.details().elections().stream()
                .filter(election -> election.group() != Links.RING_GROUP && election.successor() != null)
                .map(NodeStatus.ElectionReport::successor)
                .findFirst()
                .orElse(null);
    }

    private static Set<Arrow> of(ClusterView view, Function<NodeStatus, String> successor) {
        List<NodeView> nodes = view.nodes();
        Map<String, Integer> seats = new HashMap<>();
        nodes.forEach(node -> seats.put(node.status().uid(), seats.size()));
        Set<Integer> outside = outside(view);
        Successors successors = Successors.of(
                nodes, node -> outside.contains(seats.get(node.status().uid())), successor);
        Set<Arrow> arrows = new LinkedHashSet<>();
        for (int seat = 0; seat < nodes.size(); seat++) {
            int from = seat;
            int[] steps = successors.from(nodes.get(from).status().uid()).stream()
                    .skip(1)
                    .mapToInt(uid -> Math.floorMod(seats.get(uid) - from, nodes.size()))
                    .toArray();
            if (steps.length > 0 && IntStream.of(steps).allMatch(step -> step >= steps[0])) {
                NodeView passed = nodes.get((from + 1) % nodes.size());
                boolean bypass = steps[0] == 2 && !passed.health().isLiving();
                arrows.add(new Arrow(from, (from + steps[0]) % nodes.size(), bypass ? passed.name() : ""));
            }
        }
        return arrows;
    }
}
