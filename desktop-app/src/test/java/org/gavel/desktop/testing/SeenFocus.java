package org.gavel.desktop.testing;

import java.util.Objects;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ScrollPane;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Visibility;

/** Tells whether somebody at the keyboard can see where the focus is. It runs on the JavaFX thread. */
public final class SeenFocus {
    private SeenFocus() {}

    /** Returns why the focus cannot be seen, or an empty string if it can. */
    public static String whyNot(Scene scene) {
        return whyNot(scene, null);
    }

    /** @param before what had the focus a moment ago, which the user may have scrolled out of sight since */
    public static String whyNot(Scene scene, Node before) {
        Node owner = scene.getFocusOwner();
        if (owner == null) {
            return "nothing has the focus";
        }
        Node seen = owner == before && Visibility.isVisible(owner)
                ? around(owner).filter(ScrollPane.class::isInstance).findFirst().orElse(owner)
                : owner;
        if (!isOnShow(seen)) {
            return "the focus is on " + owner + ", which is out of sight";
        }
        boolean marked = owner.isFocusTraversable()
                || scene.lookup("#" + Ids.FOCUS_MARKER).isVisible();
        return marked ? "" : "the focus is on " + owner + ", which does not show it";
    }

    /** Returns whether some of the node is within its window and within every clip around it. */
    public static boolean isOnShow(Node node) {
        Scene scene = node.getScene();
        Bounds bounds = node.localToScene(node.getLayoutBounds());
        return scene != null
                && Visibility.isVisible(node)
                && bounds.getWidth() > 0
                && bounds.getHeight() > 0
                && bounds.intersects(0, 0, scene.getWidth(), scene.getHeight())
                && around(node).filter(outer -> outer.getClip() != null).allMatch(outer -> outer.localToScene(
                                outer.getClip().getBoundsInParent())
                        .intersects(bounds));
    }

    private static Stream<Node> around(Node node) {
        return Stream.iterate(node, Objects::nonNull, Node::getParent);
    }
}
