package org.gavel.desktop.screens.charts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongToDoubleFunction;
import java.util.function.ToDoubleFunction;

/** Places the markers' names in rows above a plot. Neighbours share one name, such as "3 elections", until all fit. */
final class MarkerNames {
    static final int ROWS = 2;
    /** The least distance between two names, in px. */
    private static final double GAP = 4;

    /**
     * A name and its place.
     *
     * @param markers the markers that it names, oldest first
     * @param row 0 is the row next to the plot
     */
    record Name(String text, List<Marker> markers, double x, int row) {}

    private final double width;
    private final LongToDoubleFunction xOf;
    private final ToDoubleFunction<String> widthOf;

    MarkerNames(double width, LongToDoubleFunction xOf, ToDoubleFunction<String> widthOf) {
        this.width = width;
        this.xOf = xOf;
        this.widthOf = widthOf;
    }

    /** Returns names that cover all the markers, which must be in order of time. */
    List<Name> place(List<Marker> markers) {
        List<List<Marker>> groups = new ArrayList<>();
        markers.stream()
                .sorted(Comparator.comparingDouble(this::middle))
                .forEach(marker -> groups.add(new ArrayList<>(List.of(marker))));
        List<Name> names = fit(groups);
        while (names.size() < groups.size()) {
            int closest = 0;
            for (int i = 1; i + 1 < groups.size(); i++) {
                closest = mergeCost(groups, i) < mergeCost(groups, closest) ? i : closest;
            }
            groups.get(closest).addAll(groups.remove(closest + 1));
            names = fit(groups);
        }
        return names;
    }

    /** Returns the width of a group merged with the next. Outages are merged only if nothing else is left. */
    private double mergeCost(List<List<Marker>> groups, int first) {
        List<Marker> left = groups.get(first);
        List<Marker> right = groups.get(first + 1);
        double span = x(right.get(right.size() - 1).toMs()) - x(left.get(0).fromMs());
        return areElections(left) && areElections(right) ? span : span + width;
    }

    /** Places the names from left to right, and stops at the first that has no room. */
    private List<Name> fit(List<List<Marker>> groups) {
        double[] freeFrom = new double[ROWS];
        List<Name> names = new ArrayList<>();
        for (List<Marker> group : groups) {
            String text = group.size() == 1
                    ? group.get(0).name()
                    : group.size() + (areElections(group) ? " elections" : " events");
            double textWidth = widthOf.applyAsDouble(text);
            double middle = (middle(group.get(0)) + middle(group.get(group.size() - 1))) / 2;
            double left = Math.max(0, Math.min(width - textWidth, middle - textWidth / 2));
            int row = 0;
            while (row < ROWS && left < freeFrom[row]) {
                row++;
            }
            if (row == ROWS) {
                break;
            }
            freeFrom[row] = left + textWidth + GAP;
            names.add(new Name(text, List.copyOf(group), left, row));
        }
        return names;
    }

    /** An election is named after its result, so its name stands at its end. */
    private double middle(Marker marker) {
        return marker.election() != null ? x(marker.toMs()) : (x(marker.fromMs()) + x(marker.toMs())) / 2;
    }

    private double x(long atMs) {
        return Math.max(0, Math.min(width, xOf.applyAsDouble(atMs)));
    }

    private static boolean areElections(List<Marker> group) {
        return group.stream().allMatch(marker -> marker.election() != null);
    }
}
