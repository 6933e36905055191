package org.gavel.desktop.screens.ring;

/**
 * Where things are on the circle, in pixels: the first place is at the top, the others follow clockwise. Pure arithmetic.
 */
public final class RingLayout {
    /** Up to so many nodes have level labels beside them; more have labels that stand like rays, so that no name is hidden. */
    public static final int LEVEL_LABELS_MAX = 12;
    private static final double NODE_RADIUS_EM = 2;
    private static final double NODE_RADIUS_MIN = 5;
    private static final double LEVEL_LABEL_WIDTH_EM = 8.2;
    private static final double LEVEL_LABEL_HEIGHT_EM = 4;
    private static final double RAY_LABEL_EM = 6.6;
    /** Up to so many nodes the topmost and the lowest one have their words beside them, where these take no height from the circle. */
    private static final int BESIDE_MAX = 8;
    private static final double BESIDE_LABEL_HEIGHT_EM = 2.9;
    /** The next node stands so much lower, or it would write into them. */
    private static final double BESIDE_STEP_EM = 2.2;
    /** With less height than this for each node at one side of the circle, duties and logs would write over the next name: names stand alone. */
    private static final double BRIEF_BELOW_EM = 2.5;
    private static final double BRIEF_LABEL_WIDTH_EM = 5;
    private static final double BRIEF_LABEL_HEIGHT_EM = 1.6;
    /** Of the circle that names alone would leave. A smaller one is no price for more words. */
    private static final double BRIEF_BELOW_SHARE = 0.8;
    /** In letters for an audience, which looks at the circle. */
    private static final double BRIEF_BELOW_SHARE_LARGE = 0.9;
    /** So many lines of the largest letters have room above each other; with more nodes more. */
    private static final double LINES_LEVEL = 22;
    private static final double LINES_RAYS = 36;
    /** Up to here letters are as large as they are wanted, in whatever room. */
    private static final double ALWAYS_EM = 18;
    private static final double NAME_WIDTH_EM = 10;
    private static final double TOKEN_WIDTH_EM = 3.2;
    private static final double RADIUS_MIN = 60;
    /** A figure with the heartbeat ring round it, in radii of its core. */
    private static final double FIGURE = 1.25;
    private static final double GAP = 8;
    /** From a figure to its words, in large letters. */
    private static final double GAP_EM = 0.4;
    private static final double EDGE = 2;
    /** Cosines within which a node counts as at the top or the bottom. */
    private static final double UPRIGHT_MIN = 0.05;
    private static final double UPRIGHT_MAX = 0.3;
    /** Of the way from one node to the next, so much is theirs; the rest is the arrow's. */
    private static final double SHARE = 0.5;

    private final int count;
    private final double em;
    private final double centreX;
    private final double centreY;
    private final double radius;
    private final double nodeRadius;
    private final boolean level;
    private final boolean beside;
    private final boolean brief;

    /** @param em the font's size */
    RingLayout(int count, double width, double height, double em) {
        this.count = Math.max(1, count);
        this.em = em;
        level = count <= LEVEL_LABELS_MAX;
        double largest = NODE_RADIUS_EM * em;
        beside = count <= BESIDE_MAX;
        Fit fit = fit(width, height, largest);
        radius = fit.radius();
        brief = fit.brief();
        nodeRadius = fitting(largest, radius, this.count);
        centreX = width / 2;
        centreY = height / 2;
    }

    private record Fit(double radius, boolean brief) { }

    private Fit fit(double width, double height, double largest) {
        if (!level) {
            return new Fit(fittingRadius(width / 2 - RAY_LABEL_EM * em, height / 2, RAY_LABEL_EM, largest), false);
        }
        double whole = fittingRadius(width / 2 - LEVEL_LABEL_WIDTH_EM * em, height / 2, beside ? BESIDE_LABEL_HEIGHT_EM : LEVEL_LABEL_HEIGHT_EM, largest);
        double named = fittingRadius(width / 2 - BRIEF_LABEL_WIDTH_EM * em, height / 2, BRIEF_LABEL_HEIGHT_EM, largest);
        boolean steep = beside && count > 2 && whole * (1 - Math.cos(2 * Math.PI / count)) < BESIDE_STEP_EM * em;
        boolean namesAlone = steep || 4 * whole / count < BRIEF_BELOW_EM * em || whole < (em > ALWAYS_EM ? BRIEF_BELOW_SHARE_LARGE : BRIEF_BELOW_SHARE) * named;
        return new Fit(namesAlone ? named : whole, namesAlone);
    }

    /** Letters as large as they are wanted, as far as the names of so many nodes have room: larger ones would be cut off, and make the circle small. */
    static double letters(double wanted, int count, double width, double height) {
        double most = Math.min(width, height) / (count <= LEVEL_LABELS_MAX ? LINES_LEVEL : LINES_RAYS);
        return Math.min(wanted, Math.max(ALWAYS_EM, most));
    }

    /**
     * The figures' size depends on the circle's, and that on theirs: once round is near enough.
     *
     * @param wordsEm height of the words at the topmost node; beside it only what is higher than its figure counts
     */
    private double fittingRadius(double freeX, double freeY, double wordsEm, double largest) {
        double free = Math.min(freeX, freeY - (beside ? 0 : wordsEm * em));
        double figure = FIGURE * fitting(largest, free - GAP, count);
        return Math.max(RADIUS_MIN, Math.min(free - GAP - figure, beside ? freeY - GAP - wordsEm * em : Double.MAX_VALUE));
    }

    private static double fitting(double largest, double onRadius, int nodes) {
        return Math.max(NODE_RADIUS_MIN, Math.min(largest, Math.PI * onRadius / nodes * SHARE));
    }

    /** From a node's centre to its label. */
    double labelGap() {
        return nodeRadius * FIGURE + Math.max(GAP, GAP_EM * em);
    }

    /** Radians, clockwise from the right, as on a screen whose y grows downwards. */
    double angle(double place) {
        return -Math.PI / 2 + 2 * Math.PI * place / count;
    }

    /** At the top or the bottom of many nodes: its label stands in the middle above or below it; two side by side would write over each other. */
    boolean isAlone(double angle) {
        return !beside && Math.abs(Math.cos(angle)) < Math.max(UPRIGHT_MIN, Math.min(UPRIGHT_MAX, Math.sin(Math.PI / count) * 0.9));
    }

    double x(double angle, double atRadius) {
        return centreX + atRadius * Math.cos(angle);
    }

    double y(double angle, double atRadius) {
        return centreY + atRadius * Math.sin(angle);
    }

    double centreX() {
        return centreX;
    }

    double centreY() {
        return centreY;
    }

    double radius() {
        return radius;
    }

    /** Where the middle of such a box must be, on its way round, to touch no node's figure from within. */
    double insideRadius(double angle, double width, double height) {
        double reach = (Math.abs(Math.cos(angle)) * width + Math.abs(Math.sin(angle)) * height) / 2;
        double places = (angle + Math.PI / 2) * count / (2 * Math.PI);
        double offNearest = (places - Math.rint(places)) * 2 * Math.PI / count;
        return Math.max(0, radius * Math.cos(offNearest) - nodeRadius * FIGURE - reach);
    }

    double nodeRadius() {
        return nodeRadius;
    }

    boolean levelLabels() {
        return level;
    }

    /** There is room for names alone; everything else is in the inspector and in the tip. */
    boolean isBrief() {
        return brief;
    }

    /** A token is wider than the way from one figure to the next. */
    boolean isTight() {
        return 2 * radius * Math.sin(Math.PI / count) - 2 * FIGURE * nodeRadius < TOKEN_WIDTH_EM * em;
    }

    /** Beyond which a name ends in dots: it stays within the picture, also beside the outermost node. */
    double nameWidth(double angle) {
        double most = (brief ? BRIEF_LABEL_WIDTH_EM : NAME_WIDTH_EM) * em;
        if (!level) {
            double toEdge = Math.min(centreX / Math.abs(Math.cos(angle)), centreY / Math.abs(Math.sin(angle)));
            return Math.max(BRIEF_LABEL_WIDTH_EM * em, Math.min(most, toEdge - radius - labelGap() - em / 2));
        }
        if (isAlone(angle)) {
            return most;
        }
        return Math.min(NAME_WIDTH_EM * em, centreX - Math.abs(Math.cos(angle)) * radius - labelGap() - EDGE);
    }

    /** Just at the top or the bottom. */
    boolean isUpright(double angle) {
        return Math.abs(Math.cos(angle)) < UPRIGHT_MIN;
    }

    /** The topmost and the lowest node have their words beside them, too: all words stand at the height of their figures. */
    boolean isBeside() {
        return beside;
    }

    /** Where the upper edge of such a label, wanted there, stays within the picture. */
    double withinHeight(double top, double height) {
        return Math.max(0, Math.min(2 * centreY - height, top));
    }

    int count() {
        return count;
    }

    /** Half of the angle that a node's figure and its heartbeat ring take, seen from the centre; arrows begin and end there. */
    double halfAngle() {
        return 2 * Math.asin(Math.min(1, (nodeRadius * 1.5 + 3) / (2 * radius)));
    }

    /** How far it is clockwise from one place to another: 0 to count, exclusive. */
    double clockwise(int from, int to) {
        return Math.floorMod(to - from, count);
    }
}
