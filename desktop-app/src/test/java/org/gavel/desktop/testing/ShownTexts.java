package org.gavel.desktop.testing;

import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.text.Text;
import javafx.stage.Window;

/** Reads the windows for the message of a failure. */
final class ShownTexts {
    private ShownTexts() {}

    /** Must be called on the JavaFX thread. */
    static List<String> ofAllWindows() {
        return Window.getWindows().stream()
                .flatMap(window -> of(window.getScene().getRoot()))
                .toList();
    }

    private static Stream<String> of(Node node) {
        if (!node.isVisible()) {
            return Stream.empty();
        }
        if (node instanceof Parent parent) {
            return parent.getChildrenUnmodifiable().stream().flatMap(ShownTexts::of);
        }
        // An icon is a text of one character.
        return node instanceof Text text && text.getText().length() > 1 ? Stream.of(text.getText()) : Stream.empty();
    }
}
