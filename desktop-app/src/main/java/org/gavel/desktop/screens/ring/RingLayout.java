package org.gavel.desktop.screens.ring;

import java.util.Set;
import java.util.stream.IntStream;

/**
 * The geometry of the ring, in pixels. The first seat is at the top, and the others follow clockwise. The circle
 * depends only on the room and on the number of seats. The seat of a failed node is outside it. A large ring is an oval
 * that fills the pane: two half circles, joined by straight rows at the top and the bottom.
 */
public final class RingLayout {
    /** Up to this many nodes sit on a circle, with full labels. More sit on an oval, with one word each. */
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
    /** A node's radius is at most this share of the distance between two seats. */
    private static final double SEAT_SHARE = 0.34;

    private static final double RAY_SEAT_SHARE = 0.3;
    private static final double NAME_WIDTH_EM = 4.6;
    private static final double NAME_LINES = 30;
    private static final double RAY_LABEL_EM = 3.4;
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

    /** The measures that differ between the forms of the ring. */
    private record Fit(double em, double radius, double nodeRadius, double centreY, double stretch) {}

    private final Set<Integer> outside;
    private final int count;
    private final double width;
    private final double height;
    private final double em;
    private final double radius;
    private final double nodeRadius;
    private final double centreY;
    /** Half the length of an oval's straight rows; 0 for a circle. */
    private final double stretch;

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
        Fit fit = levelLabels() ? circle(top, room, wanted, fontPx, logs) : oval(top, room, wanted);
        em = fit.em();
        radius = fit.radius();
        nodeRadius = fit.nodeRadius();
        centreY = fit.centreY();
        stretch = fit.stretch();
    }

    private Fit circle(double top, double room, double wanted, double fontPx, boolean logs) {
        boolean low = height < LOW_BELOW_EM * wanted;
        double wantedShare = fontPx > AUDIENCE_FONT_FROM ? AUDIENCE_NODE_SHARE : low ? LOW_NODE_SHARE : NODE_SHARE;
        double share = Math.min(wantedShare, 2 * Math.PI / count * SEAT_SHARE);
        double growth = Math.max(1, Math.min(GROWTH_MAX, room / (GROWTH_FROM_EM * wanted)));
        double font = Math.rint(wanted * (low ? LOW_FONT_SHARE : growth));
        double above = (LABEL_HEIGHT_EM + (logs && !low ? LOG_HEIGHT_EM : 0)) * font + MARGIN;
        // With an odd number of seats, none is at the bottom, and the lowest labels fit beside their nodes.
        double below = count % 2 != 0 ? MARGIN : low ? LINE_HEIGHT_EM * font + MARGIN : above;
        double beside = SIDE_LABEL_EM * font + MARGIN;
        double free = height - top - above - below;
        double fitting = Math.max(RADIUS_MIN, Math.min(free / 2, width / 2 - beside) / (1 + share * HALO));
        return new Fit(font, fitting, fitting * share, top + above + free / 2, 0);
    }

    /** Nodes that are large enough to hold their IDs get names. Smaller ones get their IDs as rays. */
    private Fit oval(double top, double room, double wanted) {
        double font = Math.floor(Math.min(wanted, Math.max(MESSAGE_FONT_MIN, room / NAME_LINES)));
        double reach = OUTSIDE_STEP + OUTSIDE_SIZE;
        Fit named =
                oval(top, font, LINE_HEIGHT_EM * font + MARGIN / 2, NAME_WIDTH_EM * font + MARGIN, reach, SEAT_SHARE);
        if (named.nodeRadius() >= NodeShape.ID_FROM) {
            double fitting = Math.floor(named.nodeRadius() / SEAT_SHARE / NAME_WIDTH_EM);
            return new Fit(
                    Math.min(font, fitting), named.radius(), named.nodeRadius(), named.centreY(), named.stretch());
        }
        font = Math.floor(Math.max(RAY_FONT_MIN, Math.min(wanted, room / Math.max(RAY_LINES, count / 2.6))));
        double ray = RAY_LABEL_EM * font + MARGIN;
        Fit rays = oval(top, font, ray, ray, reach, RAY_SEAT_SHARE);
        double small = Math.min(rays.nodeRadius(), NodeShape.ID_FROM - 1);
        return new Fit(font, rays.radius(), small, rays.centreY(), rays.stretch());
    }

    /**
     * Fits an oval between margins for its labels.
     *
     * @param reach how far a node may extend beyond the oval, in node radii
     */
    private Fit oval(double top, double font, double above, double beside, double reach, double seatShare) {
        double half = Math.min((height - top) / 2 - above, width / 2 - beside);
        double straight = Math.max(0, width / 2 - beside - half);
        // The nodes take their reach from the oval, whose length in turn decides their size.
        double node = Math.min(
                seatShare * (4 * straight + 2 * Math.PI * half) / (count + 2 * Math.PI * reach * seatShare),
                NODE_SHARE * half / (1 + NODE_SHARE * reach));
        double fitting = Math.max(RADIUS_MIN, half - reach * node);
        return new Fit(font, fitting, Math.max(1, node), (top + height) / 2, straight);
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

    /** Returns the width of the middle, which in an oval is more than its height. */
    double freeWidth() {
        return 2 * freeRadius() * (1 + stretch / radius);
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

    /** Returns whether the nodes are too small for their IDs, which therefore point outwards like rays. */
    boolean rayLabels() {
        return !levelLabels() && nodeRadius < NodeShape.ID_FROM;
    }

    /** Returns the distance between two seats, along the ring. */
    double spacing() {
        return 2 * halfLength() / count;
    }

    private double halfLength() {
        return 2 * stretch + Math.PI * radius;
    }

    /** Returns the way along the ring to a seat, from the left end of the upper row. */
    private double along(double seat) {
        double way = (seat * spacing() + stretch) % (2 * halfLength());
        return way < 0 ? way + 2 * halfLength() : way;
    }

    /** Returns the direction that points outwards at a seat, in radians clockwise from the right. */
    double angle(double seat) {
        double way = along(seat);
        boolean upper = way < halfLength();
        double curved = Math.max(0, (upper ? way : way - halfLength()) - 2 * stretch);
        return (upper ? -Math.PI / 2 : Math.PI / 2) + curved / radius;
    }

    /** Returns how far to the right of the centre the point is from which a seat's radius is measured. */
    private double shift(double seat) {
        double way = along(seat);
        return way < halfLength()
                ? Math.min(way, 2 * stretch) - stretch
                : stretch - Math.min(way - halfLength(), 2 * stretch);
    }

    /** Returns the x of a point that is level with a seat. The seat may lie between two real ones. */
    double x(double seat, double atRadius) {
        return centreX() + shift(seat) + atRadius * Math.cos(angle(seat));
    }

    /** Returns the same for a point inside the ring, so that every radius meets the others in the centre. */
    double innerX(double seat, double atRadius) {
        return x(seat, atRadius) - shift(seat) * Math.max(0, 1 - atRadius / radius);
    }

    double y(double seat, double atRadius) {
        return centreY + atRadius * Math.sin(angle(seat));
    }

    /** Returns whether the ring surrounds a point. */
    boolean surrounds(double x, double y) {
        return Math.hypot(Math.max(0, Math.abs(x - centreX()) - stretch), y - centreY) <= radius;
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
        return x(seat, distance(seat));
    }

    double seatY(int seat) {
        double y = y(seat, distance(seat));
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
