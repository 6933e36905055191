package org.gavel.desktop.screens.timeline;

import java.util.List;

/** The part of the diagram that is in view: its zoom, its left edge, and whether it follows the newest events. */
final class Viewport {
    static final double ZOOM_MIN = 0.1;
    static final double ZOOM_MAX = 6;
    private static final double MARGIN = 24;
    /** Following zooms out by itself only as far as labels remain. */
    private static final double FOLLOW_ZOOM_MIN = 0.55;

    private SpaceTimeDiagram diagram = SpaceTimeDiagram.EMPTY;
    private double width;
    private double zoom = 1;
    private double fromX;
    private boolean following = true;
    private boolean zoomChosen;

    /** Shows a new layout. Unless the view follows, the first mark in view keeps its place on the screen. */
    void show(SpaceTimeDiagram next) {
        diagram.marks().stream().filter(mark -> mark.x() >= fromX).findFirst().ifPresent(anchor -> next.place(
                        anchor.entry())
                .ifPresent(moved -> fromX += moved.x() - anchor.x()));
        diagram = next;
        clamp();
    }

    /** Sets the width of the plot, in pixels at the default font size. */
    void resize(double plotWidth) {
        width = plotWidth;
        clamp();
    }

    void follow(boolean wanted) {
        following = wanted;
        clamp();
    }

    /** Moves the left edge. Reaching the end does not resume following, because a selection may lie there. */
    void moveTo(double x) {
        following = false;
        fromX = x;
        clamp();
    }

    /** Zooms around a point, which is given as a share of the width. */
    void zoom(double factor, double share) {
        double fixedX = fromX + share * span();
        zoomChosen = true;
        zoom = Math.max(ZOOM_MIN, Math.min(ZOOM_MAX, zoom * factor));
        fromX = fixedX - share * span();
        clamp();
    }

    /** Stops following, and brings a position into view if it is not. */
    void reveal(double x) {
        boolean inView = x >= fromX + MARGIN / zoom && x <= toX() - MARGIN / zoom;
        moveTo(inView ? fromX : x - span() / 2);
    }

    /** Shows a group whole, zooming out if it is too wide. */
    void fit(SpaceTimeDiagram.Box box) {
        zoom = Math.max(ZOOM_MIN, Math.min(1, (width - MARGIN) / (box.toX() - box.fromX())));
        moveTo((box.fromX() + box.toX() - span()) / 2);
    }

    /** Until the user zooms, following keeps the whole of the newest group in view. */
    private void clamp() {
        if (following && !zoomChosen) {
            List<SpaceTimeDiagram.Box> boxes = diagram.boxes();
            double needed = boxes.isEmpty()
                    ? 0
                    : diagram.width() - boxes.get(boxes.size() - 1).fromX() + MARGIN / 2;
            zoom = needed <= width ? 1 : Math.max(FOLLOW_ZOOM_MIN, width / needed);
        }
        fromX = following ? lastFromX() : Math.max(0, Math.min(lastFromX(), fromX));
    }

    /** Returns the left edge when the view is at the end. */
    double lastFromX() {
        return Math.max(0, diagram.width() - span());
    }

    double span() {
        return width / zoom;
    }

    double fromX() {
        return fromX;
    }

    double toX() {
        return fromX + span();
    }

    double zoom() {
        return zoom;
    }

    boolean isFollowing() {
        return following;
    }
}
