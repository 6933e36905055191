package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Group;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Polygon;
import org.gavel.desktop.ui.Labels;

/** Says what a node has done with a token. It takes the side of the token on which it covers least. */
final class Callout extends Group {
    private static final double POINTER = 7;
    private static final double GAP = POINTER + 3;

    private final VBox box = new VBox();
    private final Polygon pointer = new Polygon();
    private final String verdict;
    private final String comparison;

    Callout(String verdict, String comparison) {
        this.verdict = verdict;
        this.comparison = comparison;
        box.getStyleClass().add("token-callout");
        box.getChildren().add(Labels.untruncated(verdict, "verdict"));
        if (!comparison.isEmpty()) {
            box.getChildren().add(Labels.untruncated(comparison));
        }
        pointer.getStyleClass().add("callout-pointer");
        getChildren().addAll(box, pointer);
        setManaged(false);
    }

    boolean says(String otherVerdict, String otherComparison) {
        return verdict.equals(otherVerdict) && comparison.equals(otherComparison);
    }

    boolean covers(Bounds other) {
        return other.intersects(box.getLayoutX(), box.getLayoutY(), box.getWidth(), box.getHeight());
    }

    void pointAt(Bounds token, RingLayout layout, Bounds centre, List<Bounds> names) {
        applyCss();
        box.autosize();
        double width = box.getWidth();
        double height = box.getHeight();
        double x = token.getCenterX();
        double y = token.getCenterY();
        List<Bounds> sides = new ArrayList<>();
        for (double shift : new double[] {0.5, 0.2, 0.8}) {
            sides.add(new BoundingBox(x - width * shift, token.getMinY() - GAP - height, width, height));
            sides.add(new BoundingBox(x - width * shift, token.getMaxY() + GAP, width, height));
            sides.add(new BoundingBox(token.getMinX() - GAP - width, y - height * shift, width, height));
            sides.add(new BoundingBox(token.getMaxX() + GAP, y - height * shift, width, height));
        }
        Bounds best = sides.stream()
                .min(Comparator.comparingDouble(side -> cost(side, layout, centre, names)))
                .orElseThrow();
        box.relocate(Math.rint(best.getMinX()), Math.rint(best.getMinY()));
        double baseX = Math.max(best.getMinX(), Math.min(best.getMaxX(), x));
        double baseY = Math.max(best.getMinY(), Math.min(best.getMaxY(), y));
        double towardsX = Math.signum(x - baseX) * POINTER;
        double towardsY = Math.signum(y - baseY) * POINTER;
        pointer.getPoints()
                .setAll(
                        baseX + towardsY,
                        baseY + towardsX,
                        baseX + towardsX,
                        baseY + towardsY,
                        baseX - towardsY,
                        baseY - towardsX);
    }

    /** Returns the weighted area that a box would cover. Names matter most, and then nodes. */
    private static double cost(Bounds box, RingLayout layout, Bounds centre, List<Bounds> names) {
        double cost = overlap(box, centre)
                + 20 * names.stream().mapToDouble(name -> overlap(box, name)).sum();
        double radius = layout.nodeRadius();
        for (int seat = 0; seat < layout.count(); seat++) {
            Bounds node =
                    new BoundingBox(layout.seatX(seat) - radius, layout.seatY(seat) - radius, 2 * radius, 2 * radius);
            cost += 4 * overlap(box, node);
        }
        double area = box.getWidth() * box.getHeight();
        cost += 10 * (area - overlap(box, layout.area()));
        return Math.rint(cost + (layout.surrounds(box.getCenterX(), box.getCenterY()) ? 0 : area / 3));
    }

    private static double overlap(Bounds one, Bounds other) {
        double width = Math.min(one.getMaxX(), other.getMaxX()) - Math.max(one.getMinX(), other.getMinX());
        double height = Math.min(one.getMaxY(), other.getMaxY()) - Math.max(one.getMinY(), other.getMinY());
        return Math.max(0, width) * Math.max(0, height);
    }
}
