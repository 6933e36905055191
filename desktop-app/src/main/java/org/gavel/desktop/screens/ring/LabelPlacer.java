package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.HPos;
import org.gavel.desktop.screens.ring.NodeLabel.Form;

/** Places the labels of one ring. Each gets the fullest form that stays in the area and touches nothing else. */
final class LabelPlacer {
    private static final double GAP = 4;
    /** The widths to which a long name is shortened in turn, in font sizes. */
    private static final List<Integer> NAME_WIDTHS_EM = List.of(14, 9, 6, 4);

    private static final Bounds NOWHERE = new BoundingBox(0, 0, -1, -1);

    private final RingLayout layout;
    private final List<NodeLabel> labels;
    private final List<Bounds> boxes;
    private final Predicate<Bounds> isCrossed;

    /**
     * @param labels in the order of their seats
     * @param isCrossed tells whether an arrow runs through a place, which makes it the last resort
     */
    LabelPlacer(RingLayout layout, List<NodeLabel> labels, List<Bounds> obstacles, Predicate<Bounds> isCrossed) {
        this.isCrossed = isCrossed;
        this.layout = layout;
        this.labels = labels;
        boxes = new ArrayList<>(Collections.nCopies(labels.size(), NOWHERE));
        boxes.addAll(obstacles);
    }

    /** Places the labels relative to the middles of their nodes, and returns the room that is taken. */
    List<Bounds> place() {
        List<Integer> turns = IntStream.range(0, labels.size())
                .boxed()
                .sorted(Comparator.comparing(seat -> !labels.get(seat).isImportant()))
                .toList();
        // Every name gets some room first, so that no note can take it.
        turns.forEach(seat -> tryForm(seat, Form.NAME, Collections.min(NAME_WIDTHS_EM)));
        turns.forEach(seat -> labels.get(seat).setVisible(placeFullest(seat)));
        return boxes;
    }

    private boolean placeFullest(int seat) {
        Form inOval = labels.get(seat).isImportant() ? Form.STATE : Form.NAME;
        for (Form form : EnumSet.range(layout.isCircle() ? Form.WIDE : inOval, Form.NAME)) {
            for (int nameEm : NAME_WIDTHS_EM) {
                // A note is not worth a name that can no longer be recognised.
                if ((form == Form.NAME || nameEm > Collections.min(NAME_WIDTHS_EM)) && tryForm(seat, form, nameEm)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean tryForm(int seat, Form form, int nameEm) {
        NodeLabel label = labels.get(seat);
        label.shape(form, nameEm * layout.em());
        List<Bounds> places = places(seat, layout.angle(seat));
        // Lines cross the inside of the ring, so only a name that has no other room goes there.
        if (form == Form.NAME) {
            List<Bounds> inside = places(seat, layout.angle(seat) + Math.PI);
            if (inside.stream().anyMatch(isCrossed)) {
                // An arrow that bypasses a neighbour runs just inside the ring, so the name may stand beyond it.
                double depth = layout.laneDepth() + label.getHeight() / 2;
                inside.add(box(seat, 0, -Math.copySign(depth, Math.sin(layout.angle(seat)))));
                inside.sort(Comparator.comparing(isCrossed::test));
            }
            places.addAll(inside);
        }
        // Two lines beside the node are clearer than one line that seems to belong to its neighbour.
        for (Bounds box : form == Form.WIDE ? places.subList(0, 1) : places) {
            if (fits(seat, box)) {
                double x = Math.rint(layout.seatX(seat));
                boxes.set(seat, box);
                label.align(box.getMinX() > x ? HPos.LEFT : box.getMaxX() < x ? HPos.RIGHT : HPos.CENTER);
                label.relocate(box.getMinX() - x, box.getMinY() - Math.rint(layout.seatY(seat)));
                return true;
            }
        }
        return false;
    }

    /** Returns the places for a label in one direction from its node, the best one first. */
    private List<Bounds> places(int seat, double angle) {
        double width = labels.get(seat).getWidth();
        double height = labels.get(seat).getHeight();
        double across = Math.copySign(1, Math.cos(angle));
        double down = Math.copySign(1, Math.sin(angle));
        double reach = layout.haloRadius();
        // A label above or below its node leaves half of the way to the next node to that node's label.
        // On a small ring the arrow to that node rises steeply, so the label must stay close to its own node.
        double inwards = layout.count() <= 4 ? reach / 2 : layout.spacing() * 0.85 / 2 - GAP;
        double shift = Math.abs(Math.cos(angle)) < 0.01 ? 0 : Math.max(0, width / 2 - inwards);
        List<Bounds> places = new ArrayList<>(List.of(
                box(seat, across * shift, down * (reach + height / 2)),
                box(seat, across * (reach + GAP + width / 2), 0),
                box(seat, across * (reach + GAP + width / 2), down * height / 2),
                box(seat, across * width / 2, down * (reach + height / 2))));
        if (Math.abs(Math.cos(angle)) > 0.45 && layout.count() > 4) {
            Collections.rotate(places, -1);
        }
        return places;
    }

    private Bounds box(int seat, double offsetX, double offsetY) {
        double width = labels.get(seat).getWidth();
        double height = labels.get(seat).getHeight();
        Bounds area = layout.area();
        double left = Math.min(layout.seatX(seat) + offsetX - width / 2, area.getMaxX() - width - GAP);
        double top = Math.min(layout.seatY(seat) + offsetY - height / 2, area.getMaxY() - height - 1);
        return new BoundingBox(
                Math.rint(Math.max(area.getMinX() + GAP, left)),
                Math.rint(Math.max(area.getMinY() + 1, top)),
                width,
                height);
    }

    private boolean fits(int seat, Bounds box) {
        Bounds spaced = new BoundingBox(box.getMinX() - GAP, box.getMinY(), box.getWidth() + 2 * GAP, box.getHeight());
        return layout.area().contains(box)
                && IntStream.range(0, boxes.size())
                        .noneMatch(other -> other != seat && boxes.get(other).intersects(spaced))
                && !layout.touches(box);
    }
}
