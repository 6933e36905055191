package org.gavel.desktop.screens.ring;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.geometry.VPos;
import javafx.scene.Group;
import javafx.scene.shape.Polygon;
import javafx.scene.shape.Polyline;
import javafx.scene.text.Text;
import javafx.scene.text.TextAlignment;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;

/** Draws an arrow from each node to the successor that it reports, and dotted lines for the links of dead nodes. */
final class LinkLayer extends Group {
    /** A caption needs a link of this length, in font sizes. */
    private static final double CAPTION_FROM_EM = 15;

    /**
     * A link between two seats.
     *
     * @param bypassed the name of the dead node that the link passes, if the link has a caption
     */
    record Link(int from, int to, boolean old, String bypassed) {}

    private Set<Link> links = Set.of();
    private Seating seating;

    /** Returns the links of a view. */
    static Set<Link> linksOf(ClusterView view) {
        List<NodeView> nodes = view.nodes();
        Map<String, Integer> seats = new HashMap<>();
        nodes.forEach(node -> seats.put(node.status().uid(), seats.size()));
        Set<Link> links = new LinkedHashSet<>();
        for (int seat = 0; seat < nodes.size(); seat++) {
            NodeView node = nodes.get(seat);
            boolean dead = !node.health().isLiving();
            Integer next = seats.get(node.status().successor());
            if (next != null && next != seat) {
                boolean old = dead || !nodes.get(next).health().isLiving();
                boolean captioned = !old && view.elections().scene().isShown();
                links.add(new Link(seat, next, old, captioned ? bypassed(nodes, seat, next) : ""));
            }
            Integer previous = seats.get(node.status().predecessor());
            if (dead && previous != null && previous != seat) {
                links.add(new Link(previous, seat, true, ""));
            }
        }
        if (view.power().isCut() || view.isStale()) {
            // Nothing bypasses anything here, so old links across the ring would only be clutter.
            links.removeIf(link -> link.old() && link.to() != (link.from() + 1) % nodes.size());
        }
        return links;
    }

    private static String bypassed(List<NodeView> nodes, int from, int to) {
        NodeView between = nodes.get((from + 1) % nodes.size());
        boolean single = nodes.size() > 3 && (from + 2) % nodes.size() == to;
        return single && !between.health().isLiving() ? between.name() : "";
    }

    void show(ClusterView view, Seating newSeating, Set<Mark> marks) {
        Set<Link> now = linksOf(view);
        now.forEach(link -> marks.add(link.old() ? Mark.OLD_LINK : Mark.SUCCESSOR));
        if (isReordered(view, now)) {
            marks.add(Mark.CROSSING);
        }
        if (newSeating != seating || !now.equals(links)) {
            seating = newSeating;
            links = now;
            getChildren().clear();
            links.forEach(this::draw);
        }
    }

    /** Returns whether the arrows form one ring that needs more than one turn to visit the seats. */
    private static boolean isReordered(ClusterView view, Set<Link> links) {
        List<Link> arrows = links.stream().filter(link -> !link.old()).toList();
        int count = view.nodes().size();
        long views = view.nodes().stream()
                .filter(node -> node.health().isLiving())
                .map(node -> node.status().view())
                .distinct()
                .count();
        int steps = arrows.stream()
                .mapToInt(link -> Math.floorMod(link.to() - link.from(), count))
                .sum();
        return views == 1 && view.sides().isEmpty() && steps >= 2 * count;
    }

    private void draw(Link link) {
        RingLayout layout = seating.layout();
        double clearance = layout.nodeRadius() * 1.24;
        Route route = Route.link(layout, link.from(), link.to()).trimmed(clearance, clearance);
        double head = Math.min(route.length() * 0.8, Math.max(6, layout.nodeRadius() * 0.24));
        Polyline line = new Polyline();
        line.getPoints().setAll((link.old() ? route : route.trimmed(0, head * 0.8)).points());
        line.getStyleClass().add(link.old() ? "old-link" : "arrow");
        line.setStrokeWidth(Math.max(1.25, layout.nodeRadius() / 24));
        getChildren().add(line);
        if (!link.old()) {
            getChildren().add(head(route, head));
        }
        if (!link.bypassed().isEmpty() && route.length() > CAPTION_FROM_EM * layout.em()) {
            getChildren().add(caption(link, route));
        }
    }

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

    /** Returns the caption of a bypass, which lies between the link and the dead node. */
    private Text caption(Link link, Route route) {
        RingLayout layout = seating.layout();
        double angle = layout.angle(link.from() + 1);
        Text caption = new Text("Bypasses " + link.bypassed());
        caption.getStyleClass().add("link-caption");
        caption.setTextOrigin(VPos.CENTER);
        caption.setTextAlignment(TextAlignment.CENTER);
        caption.setWrappingWidth(route.length());
        caption.setX(route.x(0.5) + Math.cos(angle) * layout.em() - route.length() / 2);
        caption.setY(route.y(0.5) + Math.sin(angle) * layout.em());
        caption.setRotate(Math.toDegrees(angle) + (Math.sin(angle) > 0 ? -90 : 90));
        return caption;
    }
}
