package org.gavel.desktop.ui;

import atlantafx.base.controls.ModalPane;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.event.Event;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.StackPane;

/**
 * Shows {@link Overlay}s above the content of the main window, the newest on top, and confines the keyboard to the top
 * one. Dialogs are not windows of their own, because JavaFX 21 on GTK uses freed memory when a window closes during one
 * of its own key events (JDK-8301219), which can crash the JVM.
 */
public final class Overlays {
    private static final Insets MARGIN = new Insets(8);

    private final StackPane root;
    private final Supplier<Node> fallbackFocus;
    private final List<Overlay> stack = new ArrayList<>();
    private final ReadOnlyBooleanWrapper open = new ReadOnlyBooleanWrapper();
    /** The control behind the overlays that gets the focus when the last one closes. */
    private Node returnFocus;
    /** The key that closed an overlay and is still down, or null. Its repeats must not reach what lay behind. */
    private KeyCode heldKey;
    /** The form whose action is running, or null. */
    private Overlay submitted;

    /**
     * @param root the root of a scene
     * @param fallbackFocus supplies the node that gets the focus if the control that had it before an overlay is gone
     */
    public Overlays(StackPane root, Supplier<Node> fallbackFocus) {
        this.root = root;
        this.fallbackFocus = fallbackFocus;
        root.addEventFilter(KeyEvent.ANY, this::onKey);
        root.getScene().focusOwnerProperty().addListener((property, before, now) -> onFocusMoved(now));
    }

    /** Shows the overlay and returns at once. */
    public void show(Overlay overlay) {
        if (stack.isEmpty()) {
            returnFocus = root.getScene().getFocusOwner();
        }
        ModalPane layer = layerFor(overlay);
        overlay.open(() -> remove(overlay, layer));
        stack.add(overlay);
        open.set(true);
        root.getChildren().add(layer);
        // A modal pane shows content only once it has its skin.
        layer.applyCss();
        layer.show(overlay);
        layer.applyCss();
        overlay.takeFocus();
    }

    /**
     * Runs the action of a form that has closed. If the action asks a question and the user cancels that, the form
     * returns with what was typed. The action must therefore ask before it changes anything.
     */
    public void submit(Overlay form, Runnable action) {
        Overlay outer = submitted;
        submitted = form;
        try {
            action.run();
        } finally {
            submitted = outer;
        }
    }

    /** Returns the form whose action is running, or null. */
    Overlay submitted() {
        return submitted;
    }

    /** Is true while at least one overlay is shown. */
    public ReadOnlyBooleanProperty openProperty() {
        return open.getReadOnlyProperty();
    }

    /** Returns whether this key press belongs to an overlay, so that the window's shortcuts must ignore it. */
    public boolean owns(KeyEvent pressed) {
        return open.get() || pressed.getCode() == heldKey;
    }

    private static ModalPane layerFor(Overlay overlay) {
        ModalPane layer = new ModalPane();
        layer.setInTransitionFactory(null);
        layer.setOutTransitionFactory(null);
        layer.setPersistent(true);
        StackPane.setMargin(overlay, MARGIN);
        // An unconsumed key would reach the scene, which would press a default or cancel button behind the overlay.
        layer.addEventHandler(KeyEvent.ANY, Event::consume);
        layer.addEventFilter(MouseEvent.MOUSE_PRESSED, event -> {
            if (!(event.getTarget() instanceof Node target && Visibility.isWithin(target, overlay))) {
                event.consume();
            }
        });
        return layer;
    }

    private void remove(Overlay overlay, ModalPane layer) {
        stack.remove(overlay);
        open.set(!stack.isEmpty());
        if (open.get()) {
            top().takeFocus();
        } else {
            (canTakeFocus(returnFocus) ? returnFocus : fallbackFocus.get()).requestFocus();
            returnFocus = null;
        }
        root.getChildren().remove(layer);
    }

    private static boolean canTakeFocus(Node node) {
        return node != null && node.getScene() != null && !node.isDisabled() && Visibility.isVisible(node);
    }

    private Overlay top() {
        return stack.get(stack.size() - 1);
    }

    private void onKey(KeyEvent event) {
        if (event.getEventType() == KeyEvent.KEY_PRESSED && event.getCode() != heldKey) {
            heldKey = null;
            Overlay overlay = open.get() ? top() : null;
            if (overlay != null && overlay.onKey(event)) {
                heldKey = stack.contains(overlay) ? null : event.getCode();
                event.consume();
            }
        } else if (heldKey != null) {
            if (event.getEventType() == KeyEvent.KEY_RELEASED) {
                heldKey = null;
            }
            event.consume();
        }
    }

    /** The screens keep running behind an overlay. When one of them asks for the focus, it gets it afterwards. */
    private void onFocusMoved(Node owner) {
        if (!open.get()) {
            return;
        }
        if (Visibility.isWithin(owner, top())) {
            top().rememberFocus(owner);
            return;
        }
        if (owner != null && stack.stream().noneMatch(overlay -> Visibility.isWithin(owner, overlay))) {
            returnFocus = owner;
        }
        top().takeFocus();
    }
}
