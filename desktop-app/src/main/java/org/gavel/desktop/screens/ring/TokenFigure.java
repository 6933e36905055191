package org.gavel.desktop.screens.ring;

import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import org.gavel.desktop.model.election.Flight;
import org.gavel.desktop.model.TokenView;

/** A token: the uid that it carries, and a cross where it was swallowed. */
final class TokenFigure extends Label {
    private static final PseudoClass SMALL = PseudoClass.getPseudoClass("small");

    private final String uid;
    private RingLayout layout;
    private double fromAngle;
    private double wayAngle;
    private boolean inside;
    private double progress;
    private double perNs;
    private long tickNs;
    private Flight.Fate fate;

    TokenFigure(String uid) {
        super(uid);
        this.uid = uid;
        getStyleClass().addAll("token", "passed");
    }

    /** From the edge of one node's figure to the edge of the other's. */
    void route(RingLayout newLayout, int from, int to) {
        layout = newLayout;
        double steps = Math.max(1, layout.clockwise(from, to));
        double margin = layout.halfAngle() * 1.15;
        fromAngle = layout.angle(from) + margin;
        wayAngle = Math.max(0, 2 * Math.PI * steps / layout.count() - 2 * margin);
        // Past other nodes it goes on the inside, where it hides neither them nor a name; in a small ring always: there it is as wide as an arrow.
        inside = steps > 1 || layout.isBrief() || layout.isTight();
        pseudoClassStateChanged(SMALL, layout.isBrief());
    }

    void tick(Flight.Fate newFate, double newProgress, boolean still, long nowNs) {
        if (tickNs != 0 && nowNs > tickNs && newProgress > progress) {
            perNs = (newProgress - progress) / (nowNs - tickNs);
        }
        progress = newProgress;
        tickNs = nowNs;
        boolean arrived = still || progress >= 1;
        if (newFate != fate && (arrived || newFate == Flight.Fate.PASSED)) {
            fate = newFate;
            setText(fate == Flight.Fate.DISCARDED ? uid + " ×" : uid);
            getStyleClass().setAll("label", "token", fate.name().toLowerCase(java.util.Locale.ROOT));
        }
        if (getSkin() == null) {
            // Before its first pulse it has no size, and would stand half its width too far right.
            applyCss();
        }
        autosize();
        move(nowNs);
    }

    void move(long nowNs) {
        double at = Math.min(1, progress + perNs * Math.max(0, nowNs - tickNs));
        double angle = fromAngle + wayAngle * (progress >= 1 ? 1 : at);
        double radius = inside ? layout.insideRadius(angle, getWidth(), getHeight()) : layout.radius();
        // Between two pixels its edges would be half painted, and stay behind.
        relocate(Math.rint(layout.x(angle, radius) - getWidth() / 2), Math.rint(layout.y(angle, radius) - getHeight() / 2));
    }
}
