package org.gavel.desktop.screens.ring;

import java.util.List;
import javafx.geometry.VPos;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.shape.Circle;
import javafx.scene.shape.SVGPath;
import javafx.scene.text.Text;
import javafx.scene.text.TextAlignment;
import javafx.scene.transform.Scale;
import org.gavel.desktop.ui.Glyphs;
import org.gavel.desktop.ui.RoleMark.Kind;

/** The shape of a node, with its sign and its ID. It is drawn around the origin at a fixed size, and then scaled. */
final class NodeShape extends Group {
    private static final double RADIUS = 44;
    /** From this radius in pixels, a shape holds both its sign and its ID. */
    private static final double BOTH_FROM = 25;
    /** Below this radius in pixels, the ID takes more of the shape. */
    private static final double SNUG_BELOW = 36;
    /** From this radius in pixels, a shape holds its ID. Smaller shapes hold only their sign. */
    static final double ID_FROM = 15;

    /** Below this radius in pixels, a node that is not idle is enlarged, so that it can be found among many. */
    private static final double ENLARGED_BELOW = 10;

    private static final double ENLARGEMENT = 1.4;
    private static final double FOCUS_SCALE = 1.16;
    private static final double HEART_OFFSET = 31;
    private static final double BEAT_SCALE = 1.5;
    private static final String CIRCLE = "M -44 0 A 44 44 0 1 0 44 0 A 44 44 0 1 0 -44 0 Z";
    private static final String SMALL_CIRCLE = "M -34 0 A 34 34 0 1 0 34 0 A 34 34 0 1 0 -34 0 Z";
    private static final String SNUG_CIRCLE = "M -41 0 A 41 41 0 1 0 41 0 A 41 41 0 1 0 -41 0 Z";
    private static final String HEXAGON = "M -7 -46 Q 0 -50 7 -46 L 36.3 -29 Q 43.3 -25 43.3 -17 V 17 Q 43.3 25 36.3 29"
            + " L 7 46 Q 0 50 -7 46 L -36.3 29 Q -43.3 25 -43.3 17 V -17 Q -43.3 -25 -36.3 -29 Z";
    private static final String SQUARE =
            "M -28 -41 H 28 Q 41 -41 41 -28 V 28 Q 41 41 28 41 H -28 Q -41 41 -41 28 V -28 Q -41 -41 -28 -41 Z";
    private static final String DIAMOND =
            "M -6 -49 Q 0 -55 6 -49 L 49 -6 Q 55 0 49 6 L 6 49 Q 0 55 -6 49 L -49 6 Q -55 0 -49 -6 Z";

    private final SVGPath focus = Glyphs.shape("", "focus-ring");
    private final SVGPath core = Glyphs.shape("", "core");
    private final SVGPath sign = Glyphs.shape("", "sign");
    private final Circle doubt = new Circle(15);
    private final Text id;
    private final Scale scale = new Scale();
    private final Group heart = new Group(PulseLayer.heart(24, "own-heart"));
    private Group badge;
    private Group otherRole;
    private Kind otherKind;
    private Kind kind = Kind.IDLE;
    private double radius = RADIUS;

    NodeShape(String shortId) {
        id = new Text(shortId);
        id.getStyleClass().add("uid");
        id.setTextOrigin(VPos.CENTER);
        id.setTextAlignment(TextAlignment.CENTER);
        id.setWrappingWidth(2 * RADIUS);
        id.setX(-RADIUS);
        doubt.getStyleClass().add("doubt");
        focus.setScaleX(FOCUS_SCALE);
        focus.setScaleY(FOCUS_SCALE);
        heart.setTranslateX(HEART_OFFSET);
        heart.setTranslateY(-HEART_OFFSET);
        getChildren().addAll(focus, core, doubt, sign, id, heart);
        getTransforms().add(scale);
    }

    void setKind(Kind newKind) {
        kind = newKind;
        sign.setContent(signOf(kind));
        arrange();
    }

    private static String signOf(Kind kind) {
        return switch (kind) {
            case MANAGER -> Glyphs.CROWN_OUTLINE;
            case AUCTIONEER -> Glyphs.GAVEL_OUTLINE;
            case FOLLOWER -> Glyphs.COPIES;
            case CANDIDATE -> Glyphs.FLAG;
            case CRASHED -> Glyphs.CROSS;
            case SUSPECTED, UNKNOWN -> Glyphs.QUESTION;
            case STARTING -> Glyphs.HOURGLASS;
            case OFF -> Glyphs.POWER;
            case IDLE -> "";
        };
    }

    /** Adds the sign of a role in another group to the shape's edge, or removes it if the kind is null. */
    void setOtherRole(Kind other) {
        if (other != otherKind) {
            otherKind = other;
            getChildren().remove(otherRole);
            if (other != null) {
                Circle disc = new Circle(17);
                disc.getStyleClass().add("other-role");
                otherRole = new Group(disc, Glyphs.shape(signOf(other), "other-role-sign"));
                otherRole.setTranslateX(-HEART_OFFSET);
                otherRole.setTranslateY(-HEART_OFFSET);
                getChildren().add(otherRole);
            }
        }
    }

    void setRadius(double pixels) {
        radius = pixels;
        arrange();
    }

    /** Adds the question mark to the edge of a shape that has another sign, such as that of a crash. */
    void setSuspected(boolean suspected) {
        if (suspected && badge == null) {
            Circle disc = new Circle(15);
            disc.getStyleClass().add("doubt");
            badge = new Group(disc, Glyphs.shape(Glyphs.QUESTION, "badge-sign"));
            badge.setTranslateX(32);
            badge.setTranslateY(-32);
            getChildren().add(badge);
        }
        if (badge != null) {
            badge.setVisible(suspected);
        }
    }

    /** Shows the heart of a node that sends heartbeats. It is larger just after one was sent. */
    void setHeart(boolean alive, boolean beating) {
        heart.setVisible(alive && radius >= ENLARGED_BELOW);
        heart.setScaleX(beating ? BEAT_SCALE : 1);
        heart.setScaleY(beating ? BEAT_SCALE : 1);
    }

    boolean showsId() {
        return id.isVisible();
    }

    private void arrange() {
        double factor = radius / RADIUS * (radius < ENLARGED_BELOW && kind != Kind.IDLE ? ENLARGEMENT : 1);
        scale.setX(factor);
        scale.setY(factor);
        boolean both = radius >= BOTH_FROM;
        String outline =
                switch (kind) {
                    case MANAGER -> HEXAGON;
                    case AUCTIONEER -> SQUARE;
                    case CANDIDATE -> DIAMOND;
                    case IDLE -> both || radius < ID_FROM ? SMALL_CIRCLE : SNUG_CIRCLE;
                    default -> CIRCLE;
                };
        core.setContent(outline);
        focus.setContent(outline);
        // A sign that says that the node is out of service matters more than the ID.
        boolean troubled =
                switch (kind) {
                    case CRASHED, SUSPECTED, UNKNOWN, STARTING, OFF -> true;
                    default -> false;
                };
        id.setVisible(both || radius >= ID_FROM && !troubled);
        sign.setVisible(kind != Kind.IDLE && (both || !id.isVisible()));
        doubt.setVisible(kind == Kind.SUSPECTED);
        id.setY(sign.isVisible() ? 15 : 0);
        double size = both ? 1 : 2.1;
        for (Node part : List.of(sign, doubt)) {
            part.setTranslateY(both ? -13 : 0);
            part.setScaleX(size);
            part.setScaleY(size);
        }
        getStyleClass().setAll(both ? "roomy" : radius >= ID_FROM ? "medium" : "tiny");
        if (both && radius < SNUG_BELOW) {
            getStyleClass().add("snug");
        }
    }
}
