package org.gavel.desktop.screens.ring;

import java.util.List;
import javafx.scene.Group;
import javafx.scene.shape.Line;
import org.gavel.desktop.model.Partition;

/** Draws a partition as a dashed line between every two neighbours that cannot reach each other. */
final class PartitionLayer extends Group {
    /** A line starts clear of the text in the centre, and ends outside the ring. Both are shares of the radius. */
    private static final double INNER = 0.62;

    private static final double OUTER = 1.2;

    private Seating shownSeating;
    private List<Integer> shownGaps = List.of();

    void show(Partition partition, Seating seating) {
        List<Integer> gaps = partition.gaps(seating.order());
        if (seating != shownSeating || !gaps.equals(shownGaps)) {
            shownSeating = seating;
            shownGaps = gaps;
            getChildren()
                    .setAll(gaps.stream()
                            .map(seat -> line(seating.layout(), seat))
                            .toList());
        }
    }

    private static Line line(RingLayout layout, int seat) {
        double angle = layout.angle(seat + 0.5);
        double inner = INNER * layout.radius();
        double outer = OUTER * layout.radius();
        Line line = new Line(
                layout.x(angle, inner), layout.y(angle, inner), layout.x(angle, outer), layout.y(angle, outer));
        line.getStyleClass().add("partition-line");
        return line;
    }
}
