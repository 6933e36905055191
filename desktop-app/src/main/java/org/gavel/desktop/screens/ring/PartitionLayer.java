package org.gavel.desktop.screens.ring;

import java.util.List;
import javafx.scene.Group;
import javafx.scene.shape.Line;
import org.gavel.desktop.model.Partition;

/** Draws a partition as a dashed line between every two neighbours that cannot reach each other. */
final class PartitionLayer extends Group {
    /** A line starts clear of the text in the centre, at this share of the radius, and ends short of the labels. */
    private static final double INNER = 0.62;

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
        double gap = seat + 0.5;
        double inner = Math.max(INNER * layout.radius(), layout.radius() - 2 * layout.haloRadius());
        double outer = layout.radius() + layout.haloRadius();
        Line line = new Line(layout.x(gap, inner), layout.y(gap, inner), layout.x(gap, outer), layout.y(gap, outer));
        line.getStyleClass().add("partition-line");
        return line;
    }
}
