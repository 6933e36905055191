package org.gavel.desktop.screens.ring;

import java.util.Set;
import java.util.stream.IntStream;

/**
 * The geometry of the ring, in pixels. The first seat is at the top, and the others follow clockwise. The circle
 * depends only on the room and on the number of seats. The seat of a failed node is outside it.
 */
public final class RingLayout {
    /** Up to this many nodes have horizontal labels. More have names that point outwards like rays. */
    public static final int LEVEL_LABELS_MAX = 14;

    /** The radius of the band behind a node, in node radii. */
    private static final double HALO = 1.3;
    /** The largest node radius, as a share of the ring's radius. */
    private static final double NODE_SHARE = 0.205;
    /** A pane lower than this, in font sizes, gives more of its room to the nodes and less to their labels. */
    private static final double LOW_BELOW_EM = 31;

    private static final double LOW_NODE_SHARE = 0.225;
    private static final double LOW_FONT_SHARE = 0.92;
    /** The room, in font sizes, from which the text grows with the ring. */
    private static final double GROWTH_FROM_EM = 46;

    private static final double GROWTH_MAX = 1.3;
    private static final double SIDE_LABEL_EM = 5.6;
    private static final double LABEL_HEIGHT_EM = 2.55;
    private static final double LINE_HEIGHT_EM = 1.3;
    private static final double LOG_HEIGHT_EM = 1;
    private static final double RAY_LABEL_EM = 5.2;
    private static final double RAY_LINES = 36;
    private static final double RAY_FONT_MIN = 8;
    private static final double MESSAGE_FONT_MIN = 11;
    private static final double RADIUS_MIN = 40;
    private static final double MARGIN = 6;
    /** Fonts up to this size are used as they are. Larger ones are limited by the room. */
    private static final double UNLIMITED_FONT_MAX = 16;

    private static final double LINES_MIN = 23;
    /** Fonts above this size are meant for an audience. They enlarge the nodes too, at the cost of the links. */
    static final double AUDIENCE_FONT_FROM = 18;

    private static final double AUDIENCE_NODE_SHARE = 0.265;

    /** How far a failed node steps outwards, and its size, in node radii. */
    private static final double OUTSIDE_STEP = 1.15;

    private static final double OUTSIDE_SIZE = 0.88;

    private final Set<Integer> outside;
    private final int count;
    private final double width;
    private final double height;
    private final double em;
    private final double radius;
    private final double nodeRadius;
    private final double centreY;

    /**
     * Fits a ring into a pane.
     *
     * @param top the height at the top of the pane that must stay free
     * @param fontPx the user's font size
     * @param logs whether labels include log cells
     */
    RingLayout(int count, double width, double height, double top, double fontPx, boolean logs) {
        this(count, width, height, top, fontPx, logs, Set.of());
    }

    /** Fits a ring into a pane, with these seats outside the circle. */
    RingLayout(int count, double width, double height, double top, double fontPx, boolean logs, Set<Integer> outside) {
        this.outside = outside;
        this.count = Math.max(1, count);
        this.width = width;
        this.height = height;
        double room = Math.min(width, height - top);
        double wanted = Math.min(fontPx, Math.max(UNLIMITED_FONT_MAX, room / LINES_MIN));
        boolean low = height < LOW_BELOW_EM * wanted;
        double wantedShare = fontPx > AUDIENCE_FONT_FROM ? AUDIENCE_NODE_SHARE : low ? LOW_NODE_SHARE : NODE_SHARE;
        double share = Math.min(wantedShare, Math.PI / this.count * 0.6);
        double outer = 1 + share * HALO;
        double above;
        double below;
        double beside;
        if (levelLabels()) {
            double growth = Math.max(1, Math.min(GROWTH_MAX, room / (GROWTH_FROM_EM * wanted)));
            em = Math.rint(wanted * (low ? LOW_FONT_SHARE : growth));
            above = (LABEL_HEIGHT_EM + (logs && !low ? LOG_HEIGHT_EM : 0)) * em + MARGIN;
            // With an odd number of seats, none is at the bottom, and the lowest labels fit beside their nodes.
            below = this.count % 2 != 0 ? MARGIN : low ? LINE_HEIGHT_EM * em + MARGIN : above;
            beside = SIDE_LABEL_EM * em + MARGIN;
        } else {
            em = Math.floor(Math.max(RAY_FONT_MIN, Math.min(wanted, room / Math.max(RAY_LINES, this.count / 2.1))));
            above = RAY_LABEL_EM * em + MARGIN;
            below = above;
            beside = above;
        }
        double free = height - top - above - below;
        radius = Math.max(RADIUS_MIN, Math.min(free / 2, width / 2 - beside) / outer);
        nodeRadius = radius * share;
        centreY = top + above + free / 2;
    }

    int count() {
        return count;
    }

    double width() {
        return width;
    }

    double height() {
        return height;
    }

    /** Returns the font size of the ring's text. */
    double em() {
        return em;
    }

    /** Returns the font size of messages, which shrink with a small ring so that they fit between its nodes. */
    double messageEm() {
        return Math.max(MESSAGE_FONT_MIN, Math.min(em, Math.rint(radius / 12)));
    }

    double radius() {
        return radius;
    }

    double nodeRadius() {
        return nodeRadius;
    }

    /** Returns the radius of the band behind a node. */
    double haloRadius() {
        return nodeRadius * HALO;
    }

    /** Returns how far inside the ring a link runs when it passes other nodes. */
    double laneDepth() {
        return Math.min(radius * 0.42, nodeRadius + Math.max(nodeRadius * 0.9, 2 * em));
    }

    /** Returns the radius of the middle, which no link crosses. */
    double freeRadius() {
        return Math.min(radius * 0.52, radius - laneDepth() - em / 2);
    }

    double centreX() {
        return width / 2;
    }

    double centreY() {
        return centreY;
    }

    boolean levelLabels() {
        return count <= LEVEL_LABELS_MAX;
    }

    /** Returns the angle of a seat in radians, clockwise from the right. */
    double angle(double seat) {
        return -Math.PI / 2 + 2 * Math.PI * seat / count;
    }

    double x(double angle, double atRadius) {
        return centreX() + atRadius * Math.cos(angle);
    }

    double y(double angle, double atRadius) {
        return centreY + atRadius * Math.sin(angle);
    }

    boolean isOutside(int seat) {
        return outside.contains(seat);
    }

    /** Returns the radius of the node in this seat. */
    double nodeRadius(int seat) {
        return isOutside(seat) ? nodeRadius * OUTSIDE_SIZE : nodeRadius;
    }

    /** Returns the distance of a seat from the centre. */
    double distance(int seat) {
        return isOutside(seat) ? radius + nodeRadius * OUTSIDE_STEP : radius;
    }

    double seatX(int seat) {
        return x(angle(seat), distance(seat));
    }

    double seatY(int seat) {
        double y = y(angle(seat), distance(seat));
        return isOutside(seat) ? Math.min(height - nodeRadius(seat) - 1, y) : y;
    }

    /** Returns whether no node is on the circle between two seats, clockwise. */
    boolean areNeighbours(int from, int to) {
        return from != to && IntStream.range(1, clockwise(from, to)).allMatch(step -> isOutside((from + step) % count));
    }

    /** Returns the number of clockwise steps from one seat to another. */
    int clockwise(int from, int to) {
        return Math.floorMod(to - from, count);
    }
}
