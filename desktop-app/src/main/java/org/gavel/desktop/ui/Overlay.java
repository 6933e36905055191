package org.gavel.desktop.ui;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javafx.geometry.Orientation;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Spinner;
import javafx.scene.control.TableView;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/**
 * A dialog inside the main window: a heading, content that scrolls when the window is too small for it, and a row of
 * buttons. A button closes the overlay and then runs its callback, unless it submits a form. {@link Overlays} shows it.
 */
public final class Overlay extends VBox {
    private static final double LINE_PX = 40;

    private final ScrollPane body;
    private final FlowPane buttons = new FlowPane();
    private Button defaultButton;
    private Node lastFocus;
    private Runnable dismiss = () -> {};
    private Runnable onClosed = () -> {};
    private Runnable onEscape = () -> {};
    private boolean closed;

    /** @param widthEm the width in multiples of the font size; a narrower window makes the overlay narrower */
    public Overlay(String id, String heading, Node content, double widthEm) {
        setId(id);
        getStyleClass().add("overlay");
        setStyle("-fx-pref-width: " + widthEm + "em;");
        setMinSize(0, 0);
        setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
        setAccessibleRole(AccessibleRole.DIALOG);
        setAccessibleText(heading);
        Label title = new Label(heading);
        title.getStyleClass().add("overlay-heading");
        title.setMinHeight(USE_PREF_SIZE);
        VBox padded = new VBox(content);
        padded.getStyleClass().add("overlay-content");
        body = new Body(padded);
        buttons.getStyleClass().add("overlay-buttons");
        getChildren().addAll(title, body, buttons);
    }

    /** Adds a button to the right of the others. */
    public Button addButton(String text, Runnable action) {
        Button button = new Button(text);
        button.setMnemonicParsing(false);
        button.setOnAction(event -> close(action));
        buttons.getChildren().add(button);
        return button;
    }

    /** Adds the default button of a form that can be refused. The overlay stays open until {@link #close()}. */
    public Button addSubmitButton(String text, Runnable action) {
        Button button = addButton(text, action);
        button.setOnAction(event -> action.run());
        setDefault(button);
        return button;
    }

    /** Closes the overlay without pressing a button. */
    public void close() {
        close(() -> {});
    }

    /**
     * Makes Enter press this button unless another button has the focus. {@link Button#setDefaultButton} is unsuitable:
     * a scene has only one default button, and it may belong to a form behind the overlay.
     */
    public void setDefault(Button button) {
        defaultButton = button;
        button.getStyleClass().add("accent");
    }

    /** Chooses the control that gets the focus when the overlay opens. Without a choice it is the first one. */
    public void setInitialFocus(Node control) {
        lastFocus = control;
    }

    /** Sets a callback that runs however the overlay closes, before the action of the button. */
    public void setOnClosed(Runnable callback) {
        onClosed = callback;
    }

    /** Sets a callback that runs after Esc has closed the overlay. */
    void setOnEscape(Runnable callback) {
        onEscape = callback;
    }

    void open(Runnable removeFromWindow) {
        closed = false;
        dismiss = removeFromWindow;
    }

    void rememberFocus(Node control) {
        lastFocus = control;
    }

    void takeFocus() {
        List<Node> controls = controls();
        (controls.contains(lastFocus) ? lastFocus : controls.get(0)).requestFocus();
    }

    /** Handles the keys that close the overlay, scroll it or move the focus, and returns whether this was one. */
    boolean onKey(KeyEvent event) {
        if (event.isControlDown() || event.isAltDown() || event.isMetaDown()) {
            // Ctrl+Enter sends a bid, so it must not also answer a question that the bid raises.
            return event.getCode() == KeyCode.ENTER || event.getCode() == KeyCode.TAB;
        }
        Node focus = getScene().getFocusOwner();
        switch (event.getCode()) {
            case ESCAPE -> close(onEscape);
            case TAB -> moveFocus(event.isShiftDown() ? -1 : 1);
            case ENTER -> {
                Button pressed = focus instanceof Button focused ? focused : defaultButton;
                if (pressed == null || focus instanceof TextArea) {
                    return false;
                }
                pressed.fire();
            }
            default -> {
                return !(focus instanceof TextInputControl || focus instanceof Spinner<?>)
                        && !(focus instanceof TableView<?>)
                        && navigate(event.getCode());
            }
        }
        return true;
    }

    private boolean navigate(KeyCode key) {
        double page = body.getViewportBounds().getHeight() - LINE_PX;
        switch (key) {
            case LEFT, KP_LEFT -> moveFocus(-1);
            case RIGHT, KP_RIGHT -> moveFocus(1);
            case UP, KP_UP -> scroll(-LINE_PX);
            case DOWN, KP_DOWN -> scroll(LINE_PX);
            case PAGE_UP -> scroll(-page);
            case PAGE_DOWN -> scroll(page);
            default -> {
                return false;
            }
        }
        return true;
    }

    private void scroll(double px) {
        double hiddenPx = body.getContent().getLayoutBounds().getHeight()
                - body.getViewportBounds().getHeight();
        if (hiddenPx > 0) {
            body.setVvalue(Math.max(0, Math.min(1, body.getVvalue() + px / hiddenPx)));
        }
    }

    private void moveFocus(int step) {
        List<Node> controls = controls();
        // The focus may be on a part of a control, such as the search field of a list.
        int current = IntStream.range(0, controls.size())
                .filter(i -> Visibility.isWithin(getScene().getFocusOwner(), controls.get(i)))
                .findFirst()
                .orElse(-1);
        controls.get(current < 0 ? 0 : Math.floorMod(current + step, controls.size()))
                .requestFocus();
    }

    private List<Node> controls() {
        List<Node> controls = new ArrayList<>();
        collectControls(body.getContent(), controls);
        collectControls(buttons, controls);
        return controls;
    }

    private static void collectControls(Node node, List<Node> controls) {
        if (node.isDisabled() || !node.isVisible()) {
            return;
        }
        if (node.isFocusTraversable() && !(node instanceof Label)) {
            controls.add(node);
        } else if (node instanceof Parent parent) {
            parent.getChildrenUnmodifiable().forEach(child -> collectControls(child, controls));
        }
    }

    private void close(Runnable action) {
        if (!closed) {
            closed = true;
            dismiss.run();
            onClosed.run();
            action.run();
        }
    }

    /** A scroll pane that asks for the height of its content after wrapping, which a plain one does not. */
    private static final class Body extends ScrollPane {
        Body(Node content) {
            super(content);
            setFitToWidth(true);
            setMinHeight(0);
        }

        @Override
        public Orientation getContentBias() {
            return Orientation.HORIZONTAL;
        }

        @Override
        protected double computePrefHeight(double width) {
            double inner = width < 0 ? -1 : width - snappedLeftInset() - snappedRightInset();
            return snappedTopInset() + snapSizeY(getContent().prefHeight(inner)) + snappedBottomInset();
        }
    }
}
