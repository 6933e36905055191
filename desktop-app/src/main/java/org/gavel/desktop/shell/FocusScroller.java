package org.gavel.desktop.shell;

import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ScrollPane;
import org.gavel.desktop.ui.Visibility;

/** Scrolls a control into view when it gets the focus out of sight. JavaFX does that only for the Tab key. */
final class FocusScroller {
    private Node pending;

    private FocusScroller() {}

    static void install(Scene scene) {
        FocusScroller scroller = new FocusScroller();
        scene.focusOwnerProperty().addListener((property, before, now) -> scroller.pending = now);
        // A control that has just appeared has no place until it is laid out.
        scene.addPostLayoutPulseListener(scroller::revealPending);
    }

    private void revealPending() {
        for (Node outer = pending; outer != null; outer = outer.getParent()) {
            if (outer instanceof ScrollPane pane && Visibility.isWithin(pending, pane.getContent())) {
                reveal(pending, pane);
            }
        }
        pending = null;
    }

    private static void reveal(Node part, ScrollPane pane) {
        Bounds place = pane.getContent().sceneToLocal(part.localToScene(part.getLayoutBounds()));
        double viewHeight = pane.getViewportBounds().getHeight();
        double range = pane.getContent().getLayoutBounds().getHeight() - viewHeight;
        double top = pane.getVvalue() * range;
        if (range > 0 && (place.getMaxY() <= top || place.getMinY() >= top + viewHeight)) {
            double wanted =
                    place.getMaxY() <= top ? place.getMinY() : Math.min(place.getMinY(), place.getMaxY() - viewHeight);
            pane.setVvalue(Math.max(0, Math.min(1, wanted / range)));
        }
    }
}
