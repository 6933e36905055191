package org.gavel.desktop.shell;

import java.util.EnumSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import org.gavel.desktop.ui.Ids;

/**
 * Outlines the part of a screen that holds the focus when the control that had it is gone. Controls mark the focus
 * themselves. As with them, the outline appears only for somebody who works them with the keyboard.
 */
final class FocusMarker extends Region {
    private static final Set<KeyCode> CONTROL_KEYS = EnumSet.of(KeyCode.TAB, KeyCode.ENTER, KeyCode.SPACE);

    private final BooleanSupplier presenting;
    private boolean byKeyboard;

    private FocusMarker(BooleanSupplier presenting) {
        this.presenting = presenting;
        setId(Ids.FOCUS_MARKER);
        getStyleClass().add("focus-marker");
        setManaged(false);
        setMouseTransparent(true);
        setVisible(false);
        setViewOrder(-1);
    }

    /** @param presenting true while an audience sees the window, which the outline would only distract */
    static void install(Pane root, BooleanSupplier presenting) {
        FocusMarker marker = new FocusMarker(presenting);
        root.getChildren().add(marker);
        Scene scene = root.getScene();
        scene.addEventFilter(
                KeyEvent.KEY_PRESSED,
                key -> marker.useKeyboard(marker.byKeyboard || CONTROL_KEYS.contains(key.getCode())));
        scene.addEventFilter(MouseEvent.MOUSE_PRESSED, press -> marker.useKeyboard(false));
        scene.focusOwnerProperty().addListener((property, before, now) -> marker.follow());
        scene.addPostLayoutPulseListener(marker::follow);
    }

    private void useKeyboard(boolean used) {
        byKeyboard = used;
        follow();
    }

    private void follow() {
        Node owner = getScene().getFocusOwner();
        setVisible(byKeyboard && owner != null && !owner.isFocusTraversable() && !presenting.getAsBoolean());
        if (isVisible()) {
            Bounds bounds = owner.localToScene(owner.getLayoutBounds());
            resizeRelocate(bounds.getMinX(), bounds.getMinY(), bounds.getWidth(), bounds.getHeight());
        }
    }
}
