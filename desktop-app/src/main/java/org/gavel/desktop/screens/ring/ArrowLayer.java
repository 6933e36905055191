package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.geometry.Bounds;
import javafx.scene.Group;
import javafx.scene.shape.Polygon;
import javafx.scene.shape.Polyline;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.election.ElectionScene;
import org.gavel.desktop.screens.ring.Arrows.Arrow;
import org.gavel.protocol.identity.Uid;

/** Draws an arrow from each node to its successor. */
final class ArrowLayer extends Group {
    private final List<Route> routes = new ArrayList<>();
    private List<Set<Arrow>> links = List.of();
    private Seating seating;

    void show(ClusterView view, Seating newSeating, Set<Mark> marks) {
        List<Seating.Circle> circles = newSeating.circles();
        List<Set<Arrow>> now = circles.stream()
                .map(circle -> withoutOutsiders(Arrows.drawn(view, circle.nodes()), circle.nodes(), view))
                .toList();
        if (!now.get(0).isEmpty()) {
            ElectionScene scene = view.elections().scene();
            marks.add(scene.way().isEmpty() || scene.auctionId().isEmpty() ? Mark.SUCCESSOR : Mark.GROUP_SUCCESSOR);
        }
        if (newSeating != seating || !now.equals(links)) {
            seating = newSeating;
            links = now;
            getChildren().clear();
            routes.clear();
            for (int side = 0; side < circles.size(); side++) {
                for (Arrow link : links.get(side)) {
                    draw(link, circles.get(side).layout());
                }
            }
        }
    }

    /** In the story of a node's joining, that node has no successor before the new view. */
    private static Set<Arrow> withoutOutsiders(Set<Arrow> arrows, List<Uid> circle, ClusterView view) {
        Set<Uid> outsiders = view.elections().scene().exchange().outsiders();
        return arrows.stream()
                .filter(arrow -> !outsiders.contains(circle.get(arrow.from())))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns whether an arrow runs through a box. */
    boolean crosses(Bounds box) {
        return routes.stream().anyMatch(route -> route.crosses(box));
    }

    private void draw(Arrow link, RingLayout layout) {
        double clearance = layout.nodeRadius() * 1.24;
        Route route = Route.link(layout, link.from(), link.to()).trimmed(clearance, clearance);
        routes.add(route);
        double head = Math.min(route.length() * 0.8, Math.max(6, layout.nodeRadius() * 0.24));
        Polyline line = new Polyline();
        line.getPoints().setAll(route.trimmed(0, head * 0.8).points());
        line.getStyleClass().add("arrow");
        line.setStrokeWidth(Math.max(1.25, layout.nodeRadius() / 24));
        getChildren().add(line);
        getChildren().add(head(route, head));
    }

    /** Returns the head of an arrow at the end of a route. */
    private static Polygon head(Route route, double size) {
        Route shaft = route.trimmed(0, size);
        double acrossX = (route.y(1) - shaft.y(1)) / 2;
        double acrossY = (shaft.x(1) - route.x(1)) / 2;
        Polygon head = new Polygon(
                route.x(1),
                route.y(1),
                shaft.x(1) + acrossX,
                shaft.y(1) + acrossY,
                shaft.x(1) - acrossX,
                shaft.y(1) - acrossY);
        head.getStyleClass().add("arrow-head");
        return head;
    }
}
