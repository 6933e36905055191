package org.gavel.desktop.screens.learn;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import javafx.geometry.Point2D;
import javafx.scene.Group;
import javafx.scene.shape.Line;
import org.gavel.protocol.identity.Uid;

/** Draws a partition over a ring: a dashed line between every two neighbours that cannot reach each other. */
final class PartitionLines extends Group {
    /** A line starts clear of the text in the centre, and ends outside the ring. Both are shares of the radius. */
    private static final double INNER = 0.5;

    private static final double OUTER = 1.3;
    private static final double FULL_TURN = 2 * Math.PI;

    private Partition shownPartition = Partition.NONE;
    private Map<Uid, Point2D> shownPlaces = Map.of();

    PartitionLines() {
        setManaged(false);
        setMouseTransparent(true);
    }

    /** Draws the lines between the nodes at these places. */
    void show(Partition partition, Map<Uid, Point2D> places) {
        if (partition.equals(shownPartition) && places.equals(shownPlaces)) {
            return;
        }
        shownPartition = partition;
        shownPlaces = places;
        getChildren().clear();
        if (places.isEmpty()) {
            return;
        }
        Point2D centre =
                places.values().stream().reduce(Point2D.ZERO, Point2D::add).multiply(1.0 / places.size());
        double radius =
                places.values().stream().mapToDouble(centre::distance).average().orElseThrow();
        List<Uid> around = new ArrayList<>(places.keySet());
        around.sort(Comparator.comparingDouble(uid -> angle(centre, places.get(uid))));
        for (int i = 0; i < around.size(); i++) {
            Uid one = around.get(i);
            Uid next = around.get((i + 1) % around.size());
            if (partition.separates(one, next)) {
                double from = angle(centre, places.get(one));
                double between = from + (angle(centre, places.get(next)) - from + FULL_TURN) % FULL_TURN / 2;
                add(centre, new Point2D(Math.cos(between), Math.sin(between)).multiply(radius));
            }
        }
    }

    private void add(Point2D centre, Point2D ray) {
        Point2D start = centre.add(ray.multiply(INNER));
        Point2D end = centre.add(ray.multiply(OUTER));
        Line line = new Line(start.getX(), start.getY(), end.getX(), end.getY());
        line.getStyleClass().add("partition-line");
        getChildren().add(line);
    }

    private static double angle(Point2D centre, Point2D place) {
        return Math.atan2(place.getY() - centre.getY(), place.getX() - centre.getX());
    }
}
