package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Polyline;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.screens.ring.Detection.Accuser;
import org.gavel.desktop.screens.ring.Detection.Probe;
import org.gavel.desktop.ui.Glyphs;
import org.gavel.protocol.identity.Uid;

/**
 * Draws an arrow from each accuser to its suspect. Each probe is a question mark that travels along the arrow and waits
 * in front of the suspect, unanswered.
 */
final class ProbeLayer extends Group {
    /** A node's witnesses probe it too, so only its first accusers get arrows. */
    private static final int ACCUSERS_MAX = 3;

    private static final int ARROWS_MAX = 10;
    /** The question marks that the arrows share, and the most on one arrow. More would hide the ring. */
    private static final int SIGNS_MAX = 12;

    private static final int SIGNS_ON_ARROW_MAX = 4;
    private static final long TRAVEL_MS = 250;
    /** The radius at which a question mark is drawn before it is scaled. */
    private static final double SIGN_RADIUS = 13;
    /** The radius of a question mark, in node radii, and its limits in pixels. */
    private static final double PROBE_SIZE = 0.42;

    private static final double PROBE_MIN = 5;
    private static final double PROBE_MAX = 16;

    /** A probe, with the share of its way that it has travelled. */
    private record Sign(double progress, boolean direct) {}

    private record Accusation(Uid from, Uid to, List<Sign> signs) {}

    private List<Accusation> drawn = List.of();
    private Seating seating;

    /** Returns the sign of a probe with this radius, centred on the origin. */
    static Node sign(double radius, boolean direct) {
        Circle disc = new Circle(SIGN_RADIUS);
        disc.getStyleClass().add("disc");
        Group scaled = new Group(disc, Glyphs.shape(Glyphs.QUESTION, "question"));
        scaled.setScaleX(radius / SIGN_RADIUS);
        scaled.setScaleY(radius / SIGN_RADIUS);
        Group sign = new Group(scaled);
        sign.getStyleClass().addAll("probe", direct ? "direct" : "indirect");
        return sign;
    }

    void show(Map<Uid, Detection> detections, ClusterView view, Seating newSeating, boolean still, Set<Mark> marks) {
        boolean settled = still || view.elections().scene().past();
        List<Accusation> now = new ArrayList<>();
        // Every suspect gets its first arrow before any gets a second.
        for (int rank = 0; rank < ACCUSERS_MAX; rank++) {
            for (Map.Entry<Uid, Detection> each : detections.entrySet()) {
                List<Accuser> seated = each.getValue().foremost().stream()
                        .filter(accuser -> newSeating.has(accuser.uid()))
                        .toList();
                if (rank < seated.size() && now.size() < (rank == 0 ? ARROWS_MAX : ACCUSERS_MAX)) {
                    List<Sign> signs = seated.get(rank).probes().stream()
                            .map(probe -> new Sign(settled ? 1 : progress(probe, view.nowMs()), probe.direct()))
                            .toList();
                    now.add(new Accusation(seated.get(rank).uid(), each.getKey(), signs));
                    marks.add(Mark.SUSPICION);
                    signs.forEach(sign -> marks.add(sign.direct() ? Mark.PROBE : Mark.INDIRECT_PROBE));
                }
            }
        }
        if (newSeating != seating || !now.equals(drawn)) {
            seating = newSeating;
            drawn = now;
            getChildren().clear();
            now.forEach(this::drawArrow);
            now.forEach(this::drawProbes);
        }
    }

    private static double progress(Probe probe, long nowMs) {
        return Math.min(1, (nowMs - probe.atMs()) / (double) TRAVEL_MS);
    }

    private double size() {
        return Math.max(
                PROBE_MIN, Math.min(PROBE_MAX, PROBE_SIZE * seating.layout().nodeRadius()));
    }

    private Route route(Accusation accusation) {
        return seating.direct(accusation.from(), accusation.to())
                .trimmed(0, seating.layout().nodeRadius() * 0.2);
    }

    private void drawArrow(Accusation accusation) {
        Route route = route(accusation);
        Polyline line = new Polyline();
        line.getPoints().setAll(route.trimmed(0, size()).points());
        line.getStyleClass().add("suspicion-line");
        line.setStrokeWidth(size() / 3);
        Node head = ArrowLayer.head(route, Math.min(route.length(), 1.4 * size()));
        head.getStyleClass().setAll("suspicion-head");
        getChildren().addAll(line, head);
    }

    /** The probes queue up behind the arrow's head, as far as there is room. */
    private void drawProbes(Accusation accusation) {
        Route route = route(accusation);
        int share = Math.min(SIGNS_ON_ARROW_MAX, SIGNS_MAX / drawn.size());
        for (int i = 0; i < Math.min(share, accusation.signs().size()); i++) {
            double rest = route.length() - (2.4 + 2.1 * i) * size();
            if (i > 0 && rest < size()) {
                return;
            }
            Sign probe = accusation.signs().get(i);
            double way = rest <= 0 ? 0 : probe.progress() * rest / route.length();
            Node sign = sign(size(), probe.direct());
            sign.setTranslateX(route.x(way));
            sign.setTranslateY(route.y(way));
            getChildren().add(sign);
        }
    }
}
