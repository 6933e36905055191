package org.gavel.desktop.screens.ring;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.shape.Polyline;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Partition;
import org.gavel.desktop.ui.Glyphs;
import org.gavel.protocol.identity.Uid;

/** Draws heartbeats as hearts that travel along thin lines. The hearts are reused, so a frame only moves them. */
final class PulseLayer extends Group {
    private static final String HEART = "M 0 9 C -15 -1 -8 -14 0 -5.5 C 8 -14 15 -1 0 9 Z";
    private static final double HEART_WIDTH = 18;
    /** The width of a heart, in node radii, and its limits in pixels. */
    private static final double HEART_SIZE = 0.75;

    private static final double HEART_MIN = 7;
    private static final double HEART_MAX = 34;
    private static final long TRAVEL_MS = 1_000;
    /** With reduced motion, a heart rests at this share of its way, nearer to its sender. */
    private static final double RESTING = 0.35;
    /** A ring of 100 nodes with a manager has 200 links. Without one, all nodes monitor each other. */
    private static final int LINKS_MAX = 256;

    private record Pulse(Node heart, Route route, long startMs) {}

    private final Heartbeats heartbeats = new Heartbeats();
    private final Group lines = new Group();
    private final Map<Heartbeats.Link, Pulse> pulses = new HashMap<>();
    private final Deque<Node> spare = new ArrayDeque<>();
    private Set<Heartbeats.Link> drawn = Set.of();
    private Seating seating;
    private boolean still;
    private long feedMs;

    /** Returns a heart of this width, centred on the origin. */
    static Node heart(double width, String style) {
        Node heart = Glyphs.shape(HEART, style);
        resize(heart, width);
        return heart;
    }

    private static void resize(Node heart, double width) {
        heart.setScaleX(width / HEART_WIDTH);
        heart.setScaleY(width / HEART_WIDTH);
    }

    /** Returns the lines, which belong to the part of the picture that does not move. */
    Group lines() {
        return lines;
    }

    /** Shows the heartbeats in focus. They give way to an election, which is played slower than they happen. */
    void show(Focus focus, Partition partition, Seating newSeating, boolean calm, long clockMs, Set<Mark> marks) {
        ClusterView view = focus.view();
        List<Heartbeats.Link> sent = heartbeats.advance(view, partition);
        List<Uid> silent = view.nodes().stream()
                .filter(Detection::isSilent)
                .map(NodeView::uid)
                .toList();
        boolean hidden = view.elections().scene().isShown();
        Set<Heartbeats.Link> links = heartbeats.links().stream()
                .filter(link ->
                        !hidden && newSeating.onSameSide(link.from(), link.to()) && focus.joins(link.from(), link.to()))
                .filter(link -> !silent.contains(link.from()) && !silent.contains(link.to()))
                .collect(Collectors.toSet());
        if (newSeating != seating || hidden || calm != still) {
            endPulses();
        }
        still = calm;
        feedMs = view.nowMs();
        if (newSeating != seating || !links.equals(drawn)) {
            seating = newSeating;
            drawn = links;
            drawLines();
        }
        if (!hidden) {
            marks.add(Mark.HEARTBEAT);
        }
        for (Heartbeats.Link link : sent) {
            if (links.contains(link) && pulses.size() < LINKS_MAX) {
                pulses.computeIfAbsent(link, key -> start(key, now(clockMs)));
            }
        }
    }

    /** A resting heart follows the feed's clock, so that it stays while a simulation is paused. */
    private long now(long clockMs) {
        return still ? feedMs : clockMs;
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
    }

    private Pulse start(Heartbeats.Link link, long startMs) {
        Node heart = spare.poll();
        if (heart == null) {
            heart = heart(HEART_WIDTH, "pulse");
            heart.setManaged(false);
            getChildren().add(heart);
        }
        resize(
                heart,
                Math.max(
                        HEART_MIN,
                        Math.min(HEART_MAX, HEART_SIZE * seating.layout().nodeRadius())));
        heart.setVisible(true);
        return new Pulse(heart, seating.direct(link.from(), link.to()), startMs);
    }

    void move(long clockMs) {
        pulses.values().removeIf(pulse -> {
            double progress = (now(clockMs) - pulse.startMs()) / (double) TRAVEL_MS;
            if (progress < 0 || progress >= 1) {
                retire(pulse);
                return true;
            }
            pulse.heart().setTranslateX(pulse.route().x(still ? RESTING : progress));
            pulse.heart().setTranslateY(pulse.route().y(still ? RESTING : progress));
            return false;
        });
    }

    boolean isBeating(Uid node) {
        return !still && heartbeats.isBeating(node);
    }

    void clear() {
        heartbeats.clear();
        endPulses();
    }

    private void endPulses() {
        pulses.values().forEach(this::retire);
        pulses.clear();
    }

    private void retire(Pulse pulse) {
        pulse.heart().setVisible(false);
        spare.add(pulse.heart());
    }
}
