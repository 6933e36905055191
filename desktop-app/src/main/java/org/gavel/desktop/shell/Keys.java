package org.gavel.desktop.shell;

import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.Spinner;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.ui.Overlays;
import org.gavel.desktop.ui.Replays;
import org.gavel.desktop.ui.Screen;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.glossary.GlossaryTerm;

/** Keys that mean the same everywhere; all others go to the screen in front. Single letters are off while somebody types. */
final class Keys {
    /** What keys, and a clicker, may ask of the window. */
    interface Window {
        Screen front();

        ClusterFeed feed();

        void open(ScreenId screen);

        void help();

        /** Returns true while the start screen hides the others. */
        default boolean isAtStart() {
            return false;
        }

        Replays past();

        Overlays overlays();

        /** Makes the letters of the preferences larger or smaller. */
        void letters(IntUnaryOperator change);

        /** Closes the window, after asking if anything would be lost. */
        void quit();
    }

    private final Window window;
    private final Presentation presentation;
    private final Supplier<Node> focusOwner;
    /** The key pressed last was a command. */
    private boolean meant;

    private Keys(Window window, Presentation presentation, Supplier<Node> focusOwner) {
        this.window = window;
        this.presentation = presentation;
        this.focusOwner = focusOwner;
    }

    static void install(Scene scene, Window window, Presentation presentation) {
        Keys keys = new Keys(window, presentation, scene::getFocusOwner);
        scene.addEventFilter(KeyEvent.KEY_PRESSED, keys::onPressed);
        scene.addEventFilter(KeyEvent.KEY_TYPED, keys::onTyped);
        scene.addEventFilter(KeyEvent.KEY_RELEASED, event -> keys.meant = false);
    }

    private void onPressed(KeyEvent pressed) {
        if (window.overlays().owns(pressed)) {
            meant = false;
            return;
        }
        KeyEvent event = KeyMapping.of(pressed);
        // With Alt it is AltGr, by which a German keyboard writes @ on the key of Q.
        meant = event.isShortcutDown() && !event.isAltDown() ? onShortcut(event) : event.getCode() == KeyCode.F1 ? onF1(event) : onPlain(event);
        if (meant) {
            pressed.consume();
        }
    }

    private boolean onF1(KeyEvent event) {
        return event.isShiftDown() && GlossaryTerm.next((Scene) event.getSource()) || helped();
    }

    /** The letter of a key that meant something is not typed: B has moved the focus into the amount by now. */
    private void onTyped(KeyEvent event) {
        if (meant) {
            event.consume();
        }
    }

    private boolean onShortcut(KeyEvent event) {
        KeyCode first = event.getCode().isKeypadKey() ? KeyCode.NUMPAD1 : KeyCode.DIGIT1;
        int number = event.getCode().ordinal() - first.ordinal();
        if (number >= 0 && number < ScreenId.values().length) {
            window.open(ScreenId.values()[number]);
            return true;
        }
        if (resize(event.getCode())) {
            return true;
        }
        if (event.getCode() == KeyCode.Q) {
            window.quit();
            return true;
        }
        if (event.getCode() == KeyCode.F) {
            window.front().focusFilter();
            return true;
        }
        return false;
    }

    /** As browsers have it. Where plus needs Shift, the key alone will do. */
    private boolean resize(KeyCode code) {
        switch (code) {
            case PLUS, ADD, EQUALS -> window.letters(px -> FontSize.next(px, true));
            case MINUS, SUBTRACT -> window.letters(px -> FontSize.next(px, false));
            case DIGIT0, NUMPAD0 -> window.letters(px -> Preferences.FONT_PX);
            default -> {
                return false;
            }
        }
        return true;
    }

    private boolean onPlain(KeyEvent event) {
        if (event.isAltDown() || event.isMetaDown() || event.isControlDown() || window.isAtStart()) {
            return false;
        }
        boolean typing = isTyping();
        boolean presented = presentation.onKey(event, typing);
        if (presented || typing) {
            return presented;
        }
        if (event.getText().equals("?")) {
            return helped();
        }
        if (event.getCode() == KeyCode.E) {
            window.past().election(!event.isShiftDown());
            return true;
        }
        if (window.front().onKey(event)) {
            return true;
        }
        boolean auctions = event.getCode() == KeyCode.B || event.getCode() == KeyCode.N;
        if (auctions && window.front().id() != ScreenId.AUCTIONS) {
            window.open(ScreenId.AUCTIONS);
            window.front().onKey(event);
        }
        return auctions;
    }

    private boolean helped() {
        window.help();
        return true;
    }

    private boolean isTyping() {
        for (Node node = focusOwner.get(); node != null; node = node.getParent()) {
            if (node instanceof TextInputControl || node instanceof Spinner<?> || node instanceof ComboBoxBase<?> box && box.isEditable()) {
                return true;
            }
        }
        return false;
    }
}
