package org.gavel.desktop.shell;

import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.event.EventTarget;
import javafx.event.EventType;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Slider;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.gavel.desktop.testing.SeenFocus;
import org.gavel.desktop.ui.Overlay;

/** Works a window's controls and keys at random. It runs on the JavaFX thread. */
final class RandomUser {
    /** The keys for full screen are missing, because a window without a display cannot change to it. */
    private static final List<KeyCode> KEYS = List.of(
            KeyCode.TAB,
            KeyCode.TAB,
            KeyCode.TAB,
            KeyCode.ENTER,
            KeyCode.ENTER,
            KeyCode.SPACE,
            KeyCode.ESCAPE,
            KeyCode.UP,
            KeyCode.DOWN,
            KeyCode.LEFT,
            KeyCode.RIGHT,
            KeyCode.HOME,
            KeyCode.END,
            KeyCode.PAGE_DOWN,
            KeyCode.DELETE,
            KeyCode.F1,
            KeyCode.F2,
            KeyCode.F6,
            KeyCode.B,
            KeyCode.E,
            KeyCode.G,
            KeyCode.K,
            KeyCode.N,
            KeyCode.R,
            KeyCode.S);

    private static final List<String> TEXTS =
            List.of("", "1", "17", "250", "-3", "99999999999", "90s", "lamp", "Ada", " ");

    /** These controls would open a browser, fill the screen or end the app. */
    private static final Pattern AVOIDED = Pattern.compile("(?i)print|browser|projector|present|full screen|quit");

    private static final int KEY_PERCENT = 35;
    private static final int PERCENT = 100;

    private final Scene scene;
    private final Random random;

    RandomUser(Scene scene, long seed) {
        this.scene = scene;
        random = new Random(seed);
    }

    /** Does one thing, and tells the listener what it is beforehand. */
    void act(Consumer<String> log) {
        List<Node> controls = controls();
        if (controls.isEmpty() || random.nextInt(PERCENT) < KEY_PERCENT) {
            KeyCode key = anyOf(KEYS);
            log.accept("key " + key);
            press(key);
        } else {
            Node control = anyOf(controls);
            log.accept("use " + control);
            control.requestFocus();
            use(control, log);
        }
    }

    /** Presses a key on whatever has the focus. */
    void press(KeyCode key) {
        if (scene.getFocusOwner() != null && isAvoided(scene.getFocusOwner()) && key != KeyCode.TAB) {
            return;
        }
        for (EventType<KeyEvent> type : List.of(KeyEvent.KEY_PRESSED, KeyEvent.KEY_RELEASED)) {
            EventTarget target = scene.getFocusOwner() == null ? scene : scene.getFocusOwner();
            Event.fireEvent(target, new KeyEvent(type, "", "", key, false, false, false, false));
        }
    }

    private void use(Node control, Consumer<String> log) {
        if (control instanceof MenuButton menu) {
            menu.show();
            List<MenuItem> items = commands(menu.getItems()).toList();
            menu.hide();
            if (!items.isEmpty()) {
                MenuItem item = anyOf(items);
                log.accept("choose " + item.getText());
                item.fire();
            }
        } else if (control instanceof ButtonBase) {
            press(KeyCode.SPACE);
        } else if (control instanceof TextInputControl field && field.isEditable()) {
            field.setText(anyOf(TEXTS));
            log.accept("type '" + field.getText() + "' and Enter");
            press(KeyCode.ENTER);
        } else if (control instanceof Slider slider) {
            slider.setValue(slider.getMin() + random.nextDouble() * (slider.getMax() - slider.getMin()));
        } else {
            press(KeyCode.DOWN);
            press(KeyCode.ENTER);
        }
    }

    private static Stream<MenuItem> commands(List<MenuItem> items) {
        return items.stream()
                .filter(item -> item.isVisible()
                        && !item.isDisable()
                        && item.getText() != null
                        && !AVOIDED.matcher(item.getText()).find())
                .flatMap(item -> item instanceof Menu menu ? commands(menu.getItems()) : Stream.of(item));
    }

    /** The rail is left out, so that each screen gets its turn. */
    private List<Node> controls() {
        Node front = within(scene.getRoot())
                .filter(Overlay.class::isInstance)
                .reduce((lower, upper) -> upper)
                .orElse(scene.getRoot());
        return within(front)
                .filter(node -> node.isFocusTraversable() && !node.isDisabled() && SeenFocus.isOnShow(node))
                .filter(node -> !node.getStyleClass().contains("rail-button") && !isAvoided(node))
                .toList();
    }

    private static boolean isAvoided(Node node) {
        return node instanceof Labeled label
                && label.getText() != null
                && AVOIDED.matcher(label.getText()).find();
    }

    private static Stream<Node> within(Node node) {
        Stream<Node> below = node instanceof Parent parent && node.isVisible()
                ? parent.getChildrenUnmodifiable().stream().flatMap(RandomUser::within)
                : Stream.empty();
        return Stream.concat(Stream.of(node), below);
    }

    private <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
