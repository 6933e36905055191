package org.gavel.desktop.testing;

import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.util.Duration;

/**
 * Keeps tooltips out of a robot's way. A tooltip is a window of its own, so it takes the click if it opens while the
 * pointer crosses one control on its way to the next.
 */
final class Tooltips {
    private static final Duration LONGER_THAN_A_TEST = Duration.hours(24);

    private Tooltips() {}

    /** Prevents the pointer from opening any tooltip in the scene. */
    static void suppressIn(Scene scene) {
        scene.addEventFilter(MouseEvent.MOUSE_MOVED, event -> {
            for (Node node = event.getPickResult().getIntersectedNode(); node != null; node = node.getParent()) {
                node.getProperties().values().stream()
                        .filter(Tooltip.class::isInstance)
                        .map(Tooltip.class::cast)
                        .forEach(tooltip -> tooltip.setShowDelay(LONGER_THAN_A_TEST));
            }
        });
    }
}
