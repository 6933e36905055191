package org.gavel.desktop.screens.checkout;

import java.util.Locale;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import org.gavel.desktop.ui.KeyNames;

/** The checkout's commands. None has a plain letter for its key, so that typing a name can never pay a bill. */
public enum CheckoutKey {
    CASH("Paid cash", KeyCode.F6),
    CARD("Paid by card", KeyCode.F7),
    OTHER("Other", KeyCode.F8),
    COLLECTED("Collected", KeyCode.F9),
    NAME("Name…", KeyCode.F2),
    EXTRA("Extra line…", KeyCode.F3),
    PHONE("Phone…", KeyCode.F4),
    PART("Part payment…", KeyCode.F12),
    MERGE("Merge…", KeyCode.M, KeyCombination.SHORTCUT_DOWN),
    PRINT("Print", KeyCode.P, KeyCombination.SHORTCUT_DOWN),
    UNDO("Undo", KeyCode.Z, KeyCombination.SHORTCUT_DOWN);

    private final String title;
    private final KeyCodeCombination keys;

    CheckoutKey(String title, KeyCode code, KeyCombination.Modifier... modifiers) {
        this.title = title;
        this.keys = new KeyCodeCombination(code, modifiers);
    }

    public String title() {
        return title;
    }

    /** Returns the title for a bill whose money goes to the guest. */
    String refundTitle() {
        return switch (this) {
            case CASH -> "Refund cash";
            case CARD -> "Refund by card";
            case PART -> "Part refund…";
            default -> title;
        };
    }

    String id() {
        return "checkout-" + name().toLowerCase(Locale.ROOT) + "-key";
    }

    /** Returns the key's name as this operating system writes it. */
    public String keyName() {
        return KeyNames.in(
                (keys.getCode().isFunctionKey() ? "" : "Ctrl+") + keys.getCode().getName());
    }

    boolean matches(KeyEvent event) {
        return keys.match(event);
    }

    /** Returns whether this is one of the steps of serving a guest, which have the large buttons. */
    boolean isMain() {
        return compareTo(COLLECTED) <= 0;
    }
}
