package org.gavel.desktop.ui;

import javafx.beans.binding.Bindings;
import javafx.scene.control.TextField;
import javafx.scene.text.Text;

/** Sets the prompt of a search field, which shrinks to one word where the field is narrow. */
public final class SearchPrompt {
    /** The field's padding and its icon take this much, in font sizes. */
    private static final double MARGINS_EM = 3.5;

    private SearchPrompt() {}

    public static void set(TextField field, String prompt) {
        field.promptTextProperty()
                .bind(Bindings.createStringBinding(
                        () -> fits(field, prompt) ? prompt : "Find", field.widthProperty(), field.fontProperty()));
    }

    private static boolean fits(TextField field, String prompt) {
        Text text = new Text(prompt);
        text.setFont(field.getFont());
        return field.getWidth() == 0
                || text.getLayoutBounds().getWidth()
                                + MARGINS_EM * field.getFont().getSize()
                        <= field.getWidth();
    }
}
