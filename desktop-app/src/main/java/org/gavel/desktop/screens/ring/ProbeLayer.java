package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Group;
import javafx.scene.shape.Polyline;
import org.gavel.desktop.model.MachineView;
import org.gavel.desktop.model.Witness;
import org.gavel.protocol.heartbeat.FailureDetector;
import org.gavel.protocol.identity.Uid;

/** Draws one dashed line to each silent node, or to each silent machine, with the count of unanswered probes. */
final class ProbeLayer extends Group {
    private static final int LINES_MAX = 4;
    /** The places that a count tries, as shares of its line. */
    private static final double[] PLACES = {0.5, 0.65, 0.35, 0.8, 0.2};

    private record Probing(Uid from, Uid to, String words) {}

    private List<Probing> drawn = List.of();
    private List<Bounds> taken = List.of();
    private Seating seating;

    void show(Map<Uid, Detection> detections, Focus focus, Seating newSeating, Set<Mark> marks) {
        Map<Uid, String> machines = new HashMap<>();
        for (MachineView machine : MachineView.several(focus.view())) {
            if (machine.nodes().stream().allMatch(Detection::isSilent)) {
                machine.nodes().forEach(node -> machines.put(node.uid(), machine.tag() + ": "));
            }
        }
        Map<String, Probing> lines = new LinkedHashMap<>();
        detections.forEach((node, detection) -> detection.foremost().stream()
                .filter(accuser -> focus.includes(node) && newSeating.onSameSide(node, accuser.uid()))
                .max(Comparator.comparing((Witness accuser) -> focus.includes(accuser.uid()))
                        .thenComparing(Witness::probes))
                .ifPresent(accuser -> lines.putIfAbsent(
                        machines.getOrDefault(node, node.toString()),
                        new Probing(accuser.uid(), node, machines.getOrDefault(node, "") + words(accuser)))));
        List<Probing> now = lines.values().stream().limit(LINES_MAX).toList();
        if (!now.isEmpty()) {
            marks.add(Mark.PROBE);
        }
        if (newSeating != seating || !now.equals(drawn)) {
            seating = newSeating;
            drawn = now;
            draw();
        }
    }

    /** Sets the texts that a count must not cover. */
    void avoid(List<Bounds> boxes) {
        taken = boxes;
        draw();
    }

    static String words(Witness accuser) {
        int count = accuser.probes();
        return switch (count) {
            case 0 -> accuser.hasVerdict() ? "No answer" : "Probing";
            case 1 -> "1 probe";
            default -> count + (count < FailureDetector.TRACED_PROBES_MAX ? " probes" : "+ probes");
        };
    }

    private void draw() {
        getChildren().clear();
        List<Bounds> obstacles = new ArrayList<>(taken);
        for (Probing probing : drawn) {
            Route route = seating.direct(probing.from(), probing.to());
            Polyline line = new Polyline();
            line.getPoints().setAll(route.points());
            line.getStyleClass().add("probe-line");
            getChildren().add(0, line);
            line.applyCss();
            Pill count = new Pill();
            getChildren().add(count);
            count.dress(probing.words(), "pill probe");
            count.setVisible(place(count, route, seating.layout(probing.to()), obstacles));
            obstacles.add(count.getBoundsInParent());
        }
    }

    /** Looks for a free place on the line, and then ever nearer to the middle of the ring. */
    private static boolean place(Pill count, Route route, RingLayout ring, List<Bounds> obstacles) {
        for (int tenths = 0; tenths < 10; tenths++) {
            for (double share : PLACES) {
                Point2D point = new Point2D(route.x(share), route.y(share))
                        .interpolate(new Point2D(ring.centreX(), ring.centreY()), tenths / 10.0);
                count.centreAt(point.getX(), point.getY());
                Bounds box = count.getBoundsInParent();
                if (!ring.touches(box) && obstacles.stream().noneMatch(box::intersects)) {
                    return true;
                }
            }
        }
        return false;
    }
}
