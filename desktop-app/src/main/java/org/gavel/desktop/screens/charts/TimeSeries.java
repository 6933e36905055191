package org.gavel.desktop.screens.charts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A figure over time, in bounded memory. The last minutes are kept second by second. Older points are merged into their
 * means, more of them the longer the series runs.
 */
final class TimeSeries {
    /** The number of unmerged points, which is five minutes. */
    static final int FINE_MAX = 300;
    /** The number of older points. When it is reached, each two become one. */
    static final int COARSE_MAX = 600;

    /**
     * One measurement.
     *
     * @param afterGap true if the figure was unknown for some time before it, so that no line may lead to it
     */
    record Point(long atMs, double value, boolean afterGap) {}

    private final List<Point> fine = new ArrayList<>();
    private final List<Point> coarse = new ArrayList<>();
    /** The points that will become the next coarse point. */
    private final List<Point> merging = new ArrayList<>();

    private int perPoint = 1;
    private boolean live;

    void add(long atMs, double value) {
        if (fine.size() >= FINE_MAX) {
            merging.add(fine.remove(0));
            if (merging.size() >= perPoint) {
                coarse.add(mean(merging));
                merging.clear();
            }
        }
        fine.add(new Point(atMs, value, !live));
        live = true;
        if (coarse.size() >= COARSE_MAX) {
            halve();
        }
    }

    /** Records that the figure is unknown at present. */
    void addGap() {
        live = false;
    }

    private void halve() {
        List<Point> halved = new ArrayList<>(COARSE_MAX / 2);
        for (int i = 0; i + 1 < coarse.size(); i += 2) {
            halved.add(mean(coarse.subList(i, i + 2)));
        }
        coarse.clear();
        coarse.addAll(halved);
        perPoint *= 2;
    }

    private static Point mean(List<Point> points) {
        return new Point(
                points.get(points.size() - 1).atMs(),
                points.stream().mapToDouble(Point::value).average().orElseThrow(),
                points.stream().anyMatch(Point::afterGap));
    }

    /** Returns the points at or after this time, oldest first. */
    List<Point> since(long atMs) {
        return Stream.concat(coarse.stream(), fine.stream())
                .filter(point -> point.atMs() >= atMs)
                .toList();
    }

    Optional<Point> last() {
        return fine.isEmpty() ? Optional.empty() : Optional.of(fine.get(fine.size() - 1));
    }

    /** Returns whether the last point is the figure's present value. */
    boolean isLive() {
        return live;
    }

    void clear() {
        fine.clear();
        coarse.clear();
        merging.clear();
        perPoint = 1;
        live = false;
    }
}
