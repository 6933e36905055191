package org.gavel.desktop.screens.ring;

import java.util.List;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Group;
import javafx.scene.shape.Polyline;
import org.gavel.desktop.model.TokenView;
import org.gavel.desktop.model.election.Flight;
import org.gavel.desktop.ui.Glyphs;

/** One message of an election: a pill, the line that it travels along, and a callout where it is compared. */
final class TokenFigure {
    /** Ticks come 20 times a second. Between them, the pill closes the distance to its place within about this time. */
    private static final double EASING_MS = 60;
    /** After a rest, the first frame must not cover the whole distance. */
    private static final long FRAME_MAX_MS = 25;

    private static final double PILL_REACH_EM = 1.7;
    /** A pill that would cover a name tries this many places on the way to the middle of the ring. */
    private static final int DETOUR_STEPS = 40;

    private final Pill pill = new Pill();
    private final Polyline trail = new Polyline();
    private final Group trails;
    private final Group pills;
    private final Group callouts;
    private final RingLayout layout;
    private final Route way;
    private final Route route;
    private List<Bounds> names = List.of();
    private Callout callout;
    /** The text in the middle of the ring, or null while this message gets no callout. */
    private Bounds centre;

    private double target;
    private double shown;

    TokenFigure(TokenView token, Seating seating, Group trails, Group pills, Group callouts) {
        this.trails = trails;
        this.pills = pills;
        this.callouts = callouts;
        layout = seating.layout(token.from());
        int from = seating.seat(token.from());
        int to = seating.seat(token.to());
        boolean direct = from != to && (token.kind() == Flight.Kind.REQUEST || token.kind() == Flight.Kind.PROMISE);
        Route whole = direct ? Route.direct(layout, from, to) : Route.link(layout, from, to);
        double clearance = layout.nodeRadius() * 1.1 + PILL_REACH_EM * layout.messageEm();
        way = whole.trimmed(layout.nodeRadius() * 1.24, layout.nodeRadius() * 1.4);
        if (whole.length() >= 2 * clearance || layout.clockwise(from, to) != 1) {
            route = whole.trimmed(clearance, clearance);
        } else {
            Route beside = Route.beside(layout, from);
            route = beside.trimmed(beside.length() * 0.25, beside.length() * 0.25);
        }
        trail.getStyleClass().addAll("trail", direct ? "direct" : "along");
        trails.getChildren().add(trail);
        pills.getChildren().add(pill);
        shown = token.progress();
    }

    static Mark mark(TokenView token) {
        return switch (token.kind()) {
            case TOKEN -> token.fate() == Flight.Fate.DISCARDED ? Mark.DISCARDED : Mark.TOKEN;
            case ANNOUNCEMENT -> Mark.ANNOUNCEMENT;
            case REQUEST -> Mark.REQUEST;
            case PROMISE -> Mark.PROMISE;
        };
    }

    /** @param newCentre the text that a callout avoids; null if this message gets no callout */
    void show(TokenView token, boolean labelled, Bounds newCentre, boolean still) {
        centre = newCentre;
        Mark mark = mark(token);
        boolean crossed = labelled && mark == Mark.DISCARDED;
        if (crossed != (pill.getGraphic() != null)) {
            pill.setGraphic(crossed ? Glyphs.shape(Glyphs.BARRED, "barred") : null);
        }
        pill.dress(labelled ? text(token) : "", "pill " + mark.styleClass() + (labelled ? "" : " dot"));
        if (labelled && trail.getPoints().isEmpty()) {
            trail.getPoints().setAll(way.points());
        }
        trail.setVisible(labelled);
        target = token.progress();
        if (still) {
            shown = target;
        }
        place();
        explain(token);
    }

    private static String text(TokenView token) {
        String id = token.candidate().isNobody() ? "start" : token.candidate().shortForm();
        return switch (token.kind()) {
            case TOKEN -> id;
            case ANNOUNCEMENT -> id + " won";
            case REQUEST -> "Promise?";
            case PROMISE -> "Promise";
        };
    }

    private void explain(TokenView token) {
        String verdict =
                switch (token.fate()) {
                    case DISCARDED -> "Discarded";
                    case RETURNED -> "Back at its sender";
                    case PASSED -> "Passed on";
                };
        if (callout != null && (centre == null || !callout.says(verdict, token.comparison()))) {
            callouts.getChildren().remove(callout);
            callout = null;
        }
        if (callout == null && centre != null) {
            callout = new Callout(verdict, token.comparison());
            callouts.getChildren().add(callout);
            callout.pointAt(boxAt(target), layout, centre, names);
        }
    }

    /** Moves towards the place that the last tick gave, and returns whether some distance is left. */
    boolean move(long elapsedMs) {
        if (shown == target) {
            return false;
        }
        shown += (target - shown) * Math.min(elapsedMs, FRAME_MAX_MS) / EASING_MS;
        if (Math.abs(target - shown) * route.length() < 0.5) {
            shown = target;
        }
        place();
        return shown != target;
    }

    /** The labels are placed after the messages, so a callout may have to change its side. */
    void avoid(List<Bounds> labels) {
        names = labels;
        place();
        if (callout != null) {
            callout.pointAt(boxAt(target), layout, centre, names);
        }
    }

    private void place() {
        Bounds box = boxAt(shown);
        pill.centreAt(box.getCenterX(), box.getCenterY());
    }

    /** Returns the pill's place at a share of its route, moved inwards until it covers no name. */
    private Bounds boxAt(double share) {
        Point2D onRoute = new Point2D(route.x(share), route.y(share));
        Point2D middle = new Point2D(layout.centreX(), layout.centreY());
        for (int step = 0; step < DETOUR_STEPS; step++) {
            Bounds box = boxAround(onRoute.interpolate(middle, step / (double) DETOUR_STEPS));
            if (names.stream().noneMatch(box::intersects)) {
                return box;
            }
        }
        return boxAround(onRoute);
    }

    private Bounds boxAround(Point2D point) {
        double width = pill.getWidth();
        double height = pill.getHeight();
        return new BoundingBox(
                Math.rint(point.getX() - width / 2), Math.rint(point.getY() - height / 2), width, height);
    }

    void remove() {
        trails.getChildren().remove(trail);
        pills.getChildren().remove(pill);
        callouts.getChildren().remove(callout);
    }
}
