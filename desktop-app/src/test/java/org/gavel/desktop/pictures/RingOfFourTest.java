package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.Parent;
import javafx.scene.shape.Polyline;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the labels on a ring of four, where they stand above and below the nodes. */
@Tag("ci")
class RingOfFourTest {
    @Test
    void shouldKeepTheLabelsClearOfTheArrows() {
        try (Studio studio = new Studio(1_366, 768, world -> LabTour.startNodes(world, 4))) {
            TestWindow.run(() -> {
                Parent root = studio.app().scene().getRoot();
                root.applyCss();
                root.layout();
                List<Bounds> labels = root.lookupAll(".node-label").stream()
                        .map(label -> label.localToScene(label.getLayoutBounds()))
                        .toList();
                assertThat(labels).hasSize(4);
                assertThat(root.lookupAll("#" + Ids.Cluster.RING + " Polyline"))
                        .hasSizeGreaterThanOrEqualTo(4)
                        .allSatisfy(arrow -> {
                            List<Double> points = ((Polyline) arrow).getPoints();
                            for (int i = 0; i < points.size(); i += 2) {
                                var point = arrow.localToScene(points.get(i), points.get(i + 1));
                                assertThat(labels).noneMatch(label -> label.contains(point));
                            }
                        });
            });
        }
    }
}
