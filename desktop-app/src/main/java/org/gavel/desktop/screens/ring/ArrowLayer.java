package org.gavel.desktop.screens.ring;

import java.util.Set;
import javafx.geometry.VPos;
import javafx.scene.Group;
import javafx.scene.shape.Polygon;
import javafx.scene.shape.Polyline;
import javafx.scene.text.Text;
import javafx.scene.text.TextAlignment;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.screens.ring.Arrows.Arrow;

/** Draws an arrow from each node to the successor that it reports. */
final class ArrowLayer extends Group {
    /** A caption needs a link of this length, in font sizes. */
    private static final double CAPTION_FROM_EM = 12;

    private static final double CAPTION_INSET_EM = 1.3;

    private final Group captions = new Group();
    private Set<Arrow> links = Set.of();
    private Seating seating;

    void show(Set<Arrow> now, ClusterView view, Seating newSeating, Set<Mark> marks) {
        if (!now.isEmpty()) {
            marks.add(Mark.SUCCESSOR);
        }
        if (newSeating != seating || !now.equals(links)) {
            seating = newSeating;
            links = now;
            captions.getChildren().clear();
            getChildren().setAll(captions);
            links.forEach(this::draw);
        }
        // The messages of an election pass a failed node on the inside, where its caption is.
        captions.setVisible(view.tokens().isEmpty());
    }

    private void draw(Arrow link) {
        RingLayout layout = seating.layout();
        double clearance = layout.nodeRadius() * 1.24;
        Route route = Route.link(layout, link.from(), link.to()).trimmed(clearance, clearance);
        double head = Math.min(route.length() * 0.8, Math.max(6, layout.nodeRadius() * 0.24));
        Polyline line = new Polyline();
        line.getPoints().setAll(route.trimmed(0, head * 0.8).points());
        line.getStyleClass().add("arrow");
        line.setStrokeWidth(Math.max(1.25, layout.nodeRadius() / 24));
        getChildren().add(line);
        getChildren().add(head(route, head));
        if (!link.bypassed().isEmpty() && route.length() > CAPTION_FROM_EM * layout.em()) {
            captions.getChildren().add(caption(link, route));
        }
    }

    /** Returns the head of an arrow at the end of a route. */
    static Polygon head(Route route, double size) {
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

    /** Returns the caption of a bypass, which lies inside the circle, opposite the dead node. */
    private Text caption(Arrow link, Route route) {
        RingLayout layout = seating.layout();
        double angle = layout.angle(link.from() + 1);
        Text caption = new Text("Bypasses " + link.bypassed());
        caption.getStyleClass().add("link-caption");
        caption.setTextOrigin(VPos.CENTER);
        caption.setTextAlignment(TextAlignment.CENTER);
        caption.setWrappingWidth(route.length());
        caption.setX(route.x(0.5) - Math.cos(angle) * CAPTION_INSET_EM * layout.em() - route.length() / 2);
        caption.setY(route.y(0.5) - Math.sin(angle) * CAPTION_INSET_EM * layout.em());
        caption.setRotate(Math.toDegrees(angle) + (Math.sin(angle) > 0 ? -90 : 90));
        return caption;
    }
}
