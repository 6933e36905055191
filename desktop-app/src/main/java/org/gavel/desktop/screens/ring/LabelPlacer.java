package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.HPos;
import javafx.scene.transform.Rotate;
import org.gavel.desktop.screens.ring.NodeLabel.Form;

/** Places the labels outside the ring. Each gets the fullest form that touches no node, label or control. */
final class LabelPlacer {
    private static final double EDGE = 4;
    private static final double MARGIN = 10;
    private static final double NAME_MAX_EM = 12;

    private final RingLayout layout;
    private final List<Bounds> obstacles;

    /** @param obstacles the controls that lie over the ring's pane */
    LabelPlacer(RingLayout layout, List<Bounds> obstacles) {
        this.layout = layout;
        this.obstacles = obstacles;
    }

    /**
     * Places the labels relative to the middles of their nodes, and returns the room that the horizontal ones take.
     *
     * @param labels in the order of their seats
     */
    List<Bounds> place(List<NodeLabel> labels) {
        if (layout.rayLabels()) {
            for (int seat = 0; seat < labels.size(); seat++) {
                placeRay(labels.get(seat), seat);
            }
            return List.of();
        } else if (!layout.levelLabels()) {
            return IntStream.range(0, labels.size())
                    .mapToObj(seat -> placeName(labels.get(seat), seat))
                    .toList();
        }
        // Every name gets its room first, so that no note can take it. Labels with a button choose next.
        List<Bounds> boxes = new ArrayList<>();
        List<Integer> turns = new ArrayList<>();
        for (int seat = 0; seat < labels.size(); seat++) {
            boxes.add(box(labels.get(seat), seat, Form.NAME));
            turns.add(labels.get(seat).isRestartable() ? 0 : seat, seat);
        }
        // If one note beside the ring has no room on one line, all of them take two.
        if (chooseForms(labels, turns, boxes, Form.WIDE)) {
            chooseForms(labels, turns, boxes, Form.TWO_LINES);
        }
        for (int seat : turns) {
            NodeLabel label = labels.get(seat);
            label.getTransforms().clear();
            label.relocate(
                    Math.rint(boxes.get(seat).getMinX()) - Math.rint(layout.seatX(seat)),
                    Math.rint(boxes.get(seat).getMinY()) - Math.rint(layout.seatY(seat)));
        }
        return boxes;
    }

    /**
     * Gives each label the fullest form that fits, and returns whether one beside the ring needs two lines.
     *
     * @param fullest the first form that labels beside the ring try
     */
    private boolean chooseForms(List<NodeLabel> labels, List<Integer> turns, List<Bounds> boxes, Form fullest) {
        boolean wrapped = false;
        for (int seat : turns) {
            boolean beside = !isUpright(seat);
            for (Form form : EnumSet.range(beside ? fullest : Form.WIDE, Form.NAME)) {
                boxes.set(seat, box(labels.get(seat), seat, form));
                if (fits(seat, boxes)) {
                    wrapped |= beside
                            && form == Form.TWO_LINES
                            && !labels.get(seat).isRestartable();
                    break;
                }
            }
        }
        return wrapped;
    }

    private boolean isUpright(int seat) {
        // A node outside the circle takes the room above or below its seat, so its label is beside it.
        return (seat == 0 || 2 * seat == layout.count()) && !layout.isOutside(seat);
    }

    private Bounds box(NodeLabel label, int seat, Form form) {
        double cos = Math.cos(layout.angle(seat));
        double sin = Math.sin(layout.angle(seat));
        double x = layout.seatX(seat);
        double y = layout.seatY(seat);
        double reach = layout.haloRadius();
        if (isUpright(seat)) {
            label.shape(form, HPos.CENTER, NAME_MAX_EM * layout.em());
            double top = sin < 0 ? y - reach - label.getHeight() : y + reach;
            return new BoundingBox(x - label.getWidth() / 2, top, label.getWidth(), label.getHeight());
        }
        boolean right = cos > -0.001;
        boolean outside = layout.isOutside(seat);
        HPos alignment = right ? HPos.LEFT : HPos.RIGHT;
        label.shape(form, alignment, NAME_MAX_EM * layout.em());
        double height = label.getHeight();
        double top = y - height / 2 + (outside ? 0 : sin * Math.abs(sin) * (layout.nodeRadius() * 0.7 + height * 0.3));
        top = Math.max(0, Math.min(layout.height() - height, top));
        // The label starts where it is clear of both its own node and the band.
        double nearestY = Math.max(top, Math.min(top + height, layout.centreY())) - layout.centreY();
        double outer = layout.radius() + (outside ? EDGE : reach);
        double offset = layout.em() / 2
                + Math.max(
                        Math.abs(cos) * layout.distance(seat)
                                + (outside ? layout.nodeRadius(seat) + EDGE : reach * 0.9),
                        Math.sqrt(Math.max(0, outer * outer - nearestY * nearestY)));
        double room = layout.centreX() - offset - EDGE;
        if (label.getWidth() > room) {
            label.shape(form, alignment, Math.max(layout.em(), room));
        }
        double left = right ? layout.centreX() + offset : layout.centreX() - offset - label.getWidth();
        // Two labels that are less than a pixel apart would touch once they are placed.
        return new BoundingBox(Math.rint(left), Math.rint(top), label.getWidth(), height);
    }

    private boolean fits(int seat, List<Bounds> boxes) {
        Bounds box = boxes.get(seat);
        Bounds spaced =
                new BoundingBox(box.getMinX() - EDGE, box.getMinY(), box.getWidth() + 2 * EDGE, box.getHeight());
        if (!new BoundingBox(MARGIN, 0, layout.width() - 2 * MARGIN, layout.height()).contains(box)
                || obstacles.stream().anyMatch(spaced::intersects)) {
            return false;
        }
        for (int other = 0; other < boxes.size(); other++) {
            double awayX = Math.max(box.getMinX(), Math.min(box.getMaxX(), layout.seatX(other))) - layout.seatX(other);
            double awayY = Math.max(box.getMinY(), Math.min(box.getMaxY(), layout.seatY(other))) - layout.seatY(other);
            if (other != seat && (boxes.get(other).intersects(box) || Math.hypot(awayX, awayY) < layout.haloRadius())) {
                return false;
            }
        }
        return true;
    }

    /** Puts a name just outside its node on an oval. In the straight rows, it has the width of one seat. */
    private Bounds placeName(NodeLabel label, int seat) {
        double cos = Math.cos(layout.angle(seat));
        double sin = Math.sin(layout.angle(seat));
        double gap = layout.isOutside(seat) ? layout.nodeRadius(seat) + 1 : layout.haloRadius();
        double toEdge = layout.centreX() - Math.abs(layout.seatX(seat) + cos * gap - layout.centreX());
        label.shape(Form.NAME, HPos.CENTER, Math.abs(cos) < 0.5 ? layout.spacing() - 2 : toEdge - 2 * EDGE);
        double left = cos * (gap + EDGE) + label.getWidth() / 2 * (Math.max(-1, Math.min(1, 2 * cos)) - 1);
        double top = sin * gap + label.getHeight() / 2 * (sin - 1);
        label.getTransforms().clear();
        label.relocate(Math.rint(left), Math.rint(top));
        return new BoundingBox(
                layout.seatX(seat) + left, layout.seatY(seat) + top, label.getWidth(), label.getHeight());
    }

    /** Points an ID outwards. On the left half it is turned around, so that it is never upside down. */
    private void placeRay(NodeLabel label, int seat) {
        double angle = layout.angle(seat);
        boolean left = Math.cos(angle) < -0.001;
        double gap = (layout.isOutside(seat) ? layout.nodeRadius(seat) : layout.haloRadius()) + EDGE;
        label.shape(Form.NAME, left ? HPos.RIGHT : HPos.LEFT, NAME_MAX_EM * layout.em());
        label.relocate(left ? -gap - label.getWidth() : gap, -label.getHeight() / 2);
        double pivotX = left ? gap + label.getWidth() : -gap;
        label.getTransforms()
                .setAll(new Rotate(Math.toDegrees(angle) + (left ? 180 : 0), pivotX, label.getHeight() / 2));
    }
}
