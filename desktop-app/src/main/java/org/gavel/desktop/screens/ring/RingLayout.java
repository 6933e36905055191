package org.gavel.desktop.screens.ring;

import java.util.stream.IntStream;
import javafx.geometry.Bounds;

/**
 * The geometry of one ring, in pixels. The seats follow each other clockwise from the top. A large ring is an oval that
 * fills its area: two half circles, joined by straight rows at the top and the bottom.
 */
final class RingLayout {
    /** Up to this many nodes sit on a circle. More sit on an oval. */
    static final int CIRCLE_MAX = 14;
    /** Fonts above this size are meant for an audience. */
    static final double AUDIENCE_FONT_FROM = 18;

    /** The radius of the room that a node needs, in node radii. */
    private static final double HALO = 1.2;
    /** The largest node radius, as a share of the area's height. */
    private static final double NODE_SHARE = 0.064;

    private static final double AUDIENCE_NODE_SHARE = 0.075;
    /** A node's radius is at most this share of the distance between two seats. */
    private static final double SEAT_SHARE = 0.3;
    /** The room, in font sizes, from which the text grows with the ring. */
    private static final double GROWTH_FROM_EM = 46;

    private static final double GROWTH_MAX = 1.3;
    private static final double SIDE_LABEL_EM = 6.5;
    private static final double LINE_EM = 1.3;
    private static final double MESSAGE_FONT_MIN = 11;
    private static final double RADIUS_MIN = 20;
    private static final double MARGIN = 6;

    private final int count;
    private final Bounds area;
    private final double em;
    private final double radius;
    private final double nodeRadius;
    /** Half the length of an oval's straight rows; 0 for a circle. */
    private final double stretch;

    /**
     * Fits a ring and its labels into an area.
     *
     * @param em the font size of the labels
     */
    RingLayout(int seats, Bounds area, double em) {
        count = Math.max(1, seats);
        this.area = area;
        this.em = em;

        double above = 2 * LINE_EM * em + MARGIN;
        // The labels of up to four nodes fit above and below them.
        double beside = count <= 4 ? em : Math.min(SIDE_LABEL_EM * em, area.getWidth() / 6);
        double halfWidth = area.getWidth() / 2 - beside;
        double half = Math.max(RADIUS_MIN, Math.min(area.getHeight() / 2 - above, halfWidth));
        stretch = isCircle() ? 0 : Math.max(0, halfWidth - half);
        // The nodes take their room from the ring, whose length in turn decides their size.
        double fitting = SEAT_SHARE
                * (4 * stretch + 2 * Math.PI * half)
                / (Math.max(count, 6) + 2 * Math.PI * HALO * SEAT_SHARE);
        nodeRadius = Math.max(
                1, Math.min(fitting, (em > AUDIENCE_FONT_FROM ? AUDIENCE_NODE_SHARE : NODE_SHARE) * area.getHeight()));
        radius = half - HALO * nodeRadius;
    }

    /** Returns the font size for a picture of this many nodes, whose shorter edge has this length. */
    static double fontFor(int nodes, double room, double userFontPx) {
        double wanted = userFontPx * Math.max(1, Math.min(GROWTH_MAX, room / (GROWTH_FROM_EM * userFontPx)));
        double lines = Math.min(50, 22 + Math.max(0, nodes - 4) * (nodes <= CIRCLE_MAX ? 1.4 : 0.9));
        return Math.rint(Math.max(MESSAGE_FONT_MIN, Math.min(wanted, room / lines)));
    }

    Bounds area() {
        return area;
    }

    int count() {
        return count;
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

    /** Returns the radius of the room that a node needs. */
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
        return area.getCenterX();
    }

    double centreY() {
        return area.getCenterY();
    }

    boolean isCircle() {
        return count <= CIRCLE_MAX;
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
        double way = ((count % 2 == 0 ? seat - 0.5 : seat) * spacing() + stretch) % (2 * halfLength());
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
        return centreY() + atRadius * Math.sin(angle(seat));
    }

    /** Returns whether the ring surrounds a point. */
    boolean surrounds(double x, double y) {
        return Math.hypot(Math.max(0, Math.abs(x - centreX()) - stretch), y - centreY()) <= radius;
    }

    double seatX(int seat) {
        return x(seat, radius);
    }

    double seatY(int seat) {
        return y(seat, radius);
    }

    /** Returns whether a box touches any node. */
    boolean touches(Bounds box) {
        return IntStream.range(0, count)
                .anyMatch(seat -> Math.hypot(
                                Math.max(0, Math.abs(box.getCenterX() - seatX(seat)) - box.getWidth() / 2),
                                Math.max(0, Math.abs(box.getCenterY() - seatY(seat)) - box.getHeight() / 2))
                        < haloRadius() - 1);
    }

    /** Returns the number of clockwise steps from one seat to another. */
    int clockwise(int from, int to) {
        return Math.floorMod(to - from, count);
    }
}
