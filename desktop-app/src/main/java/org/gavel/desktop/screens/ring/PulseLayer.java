package org.gavel.desktop.screens.ring;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import javafx.scene.Group;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Polyline;
import org.gavel.desktop.model.ClusterView;

/** Draws heartbeats as dots that travel along faint lines. The dots are reused, so a frame only moves them. */
final class PulseLayer extends Group {
    private static final long TRAVEL_MS = 600;
    /** A ring of 100 nodes with a manager has 200 links. Without one, all nodes monitor each other. */
    private static final int LINKS_MAX = 256;

    private record Pulse(Circle dot, Route route, long startMs) {}

    private final Heartbeats heartbeats = new Heartbeats();
    private final Group lines = new Group();
    private final List<Pulse> pulses = new ArrayList<>();
    private final Deque<Circle> spare = new ArrayDeque<>();
    private Set<Heartbeats.Link> drawn = Set.of();
    private Seating seating;

    /** Returns the lines, which belong to the part of the picture that does not move. */
    Group lines() {
        return lines;
    }

    /** Shows the heartbeats of a view. They give way to an election, which is played slower than they happen. */
    void show(ClusterView view, Seating newSeating, boolean still, long clockMs, Set<Mark> marks) {
        List<Heartbeats.Link> due = heartbeats.advance(view);
        boolean hidden = view.elections().scene().isShown();
        Set<Heartbeats.Link> links = hidden ? Set.of() : heartbeats.links();
        if (newSeating != seating || hidden || still) {
            endPulses();
        }
        if (newSeating != seating || !links.equals(drawn)) {
            seating = newSeating;
            drawn = links;
            drawLines();
        }
        if (!links.isEmpty()) {
            marks.add(Mark.HEARTBEAT);
        }
        for (int i = 0; i < due.size() && !hidden && !still && pulses.size() < LINKS_MAX; i++) {
            start(due.get(i), clockMs);
        }
    }

    private void drawLines() {
        lines.getChildren().clear();
        drawn.stream()
                .filter(link -> link.from().compareTo(link.to()) < 0
                        || !drawn.contains(new Heartbeats.Link(link.to(), link.from())))
                .limit(LINKS_MAX)
                .forEach(link -> {
                    Polyline line = new Polyline();
                    line.getPoints()
                            .setAll(seating.direct(link.from(), link.to()).points());
                    line.getStyleClass().add("heartbeat-line");
                    lines.getChildren().add(line);
                });
        lines.setOpacity(seating.layout().levelLabels() ? 1 : 0.5);
    }

    private void start(Heartbeats.Link link, long clockMs) {
        Circle dot = spare.poll();
        if (dot == null) {
            dot = new Circle();
            dot.getStyleClass().add("pulse");
            dot.setManaged(false);
            getChildren().add(dot);
        }
        dot.setRadius(Math.max(2, seating.layout().nodeRadius() / 13));
        dot.setVisible(true);
        pulses.add(new Pulse(dot, seating.direct(link.from(), link.to()), clockMs));
    }

    /** Moves the pulses, and returns whether any is still travelling. */
    boolean move(long clockMs) {
        pulses.removeIf(pulse -> {
            double progress = (clockMs - pulse.startMs()) / (double) TRAVEL_MS;
            if (progress >= 1) {
                retire(pulse);
                return true;
            }
            pulse.dot().setTranslateX(pulse.route().x(progress));
            pulse.dot().setTranslateY(pulse.route().y(progress));
            return false;
        });
        return !pulses.isEmpty();
    }

    void clear() {
        heartbeats.clear();
        endPulses();
    }

    private void endPulses() {
        pulses.forEach(this::retire);
        pulses.clear();
    }

    private void retire(Pulse pulse) {
        pulse.dot().setVisible(false);
        spare.add(pulse.dot());
    }
}
