package org.gavel.desktop.screens.timeline;

/**
 * Converts a diagram's positions into those of the canvas, in pixels at the default font size.
 *
 * @param scrollY how far the lanes are scrolled
 */
record CanvasScale(Viewport viewport, LaneRows rows, double scrollY, double width, double height) {
    static final double AXIS_HEIGHT = 34;
    static final double BOX_TOP = AXIS_HEIGHT + 8;
    static final double TITLE_HEIGHT = 32;
    static final double PHASE_HEIGHT = 22;
    static final double LANES_TOP = BOX_TOP + TITLE_HEIGHT + PHASE_HEIGHT;
    /** The room below the last lane, for its notes and the scroll bar. */
    static final double BOTTOM = 20;

    double x(double diagramX) {
        return (diagramX - viewport.fromX()) * viewport.zoom();
    }

    double y(int lane) {
        return Math.round(LANES_TOP + rows.centre(lane) - scrollY);
    }

    /** Returns whether any part of a stretch of the diagram is in view. */
    boolean shows(double fromX, double toX) {
        return toX >= viewport.fromX() && fromX <= viewport.toX();
    }

    boolean showsLane(int lane) {
        return y(lane) >= LANES_TOP && y(lane) <= height;
    }
}
