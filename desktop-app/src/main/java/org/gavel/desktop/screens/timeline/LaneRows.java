package org.gavel.desktop.screens.timeline;

import java.util.List;

/** Divides the height of the plot among the lanes, in pixels at the default font size. */
final class LaneRows {
    /** A minor lane is this much lower than the others, if there is room for the difference. */
    private static final double MINOR_SHARE = 0.55;

    private static final double ROW_MIN = 24;
    private static final double ROW_MAX = 110;
    /** If most lanes are out of view anyway, squeezing the busy ones gains nothing. */
    private static final double ROW_SCROLLED = 52;

    /** The room above the first minor lane, for the notes and the frames of the groups. */
    private static final double GAP = 14;

    private final double[] tops;
    private final double[] heights;

    LaneRows(List<SpaceTimeDiagram.Lane> lanes, double plotHeight) {
        long minor = lanes.stream().filter(SpaceTimeDiagram.Lane::isMinor).count();
        double availableHeight = plotHeight - (minor > 0 ? GAP : 0);
        long major = lanes.size() - minor;
        double minorRow = clamp(availableHeight / Math.max(1, major + minor * MINOR_SHARE)) * MINOR_SHARE;
        minorRow = Math.max(ROW_MIN, minorRow);
        boolean scrollsFar = lanes.size() * ROW_MIN > 1.5 * availableHeight && minor > 0;
        double majorRow = scrollsFar ? ROW_SCROLLED : clamp((availableHeight - minor * minorRow) / Math.max(1, major));
        tops = new double[lanes.size() + 1];
        heights = new double[lanes.size()];
        for (int lane = 0; lane < lanes.size(); lane++) {
            heights[lane] = lanes.get(lane).isMinor() ? minorRow : majorRow;
            tops[lane + 1] = tops[lane] + heights[lane] + (minor > 0 && lane == major - 1 ? GAP : 0);
        }
    }

    private static double clamp(double row) {
        return Math.max(ROW_MIN, Math.min(ROW_MAX, row));
    }

    int count() {
        return tops.length - 1;
    }

    double centre(int lane) {
        return tops[lane] + heights[lane] / 2;
    }

    double height(int lane) {
        return heights[lane];
    }

    double totalHeight() {
        return tops[tops.length - 1];
    }
}
