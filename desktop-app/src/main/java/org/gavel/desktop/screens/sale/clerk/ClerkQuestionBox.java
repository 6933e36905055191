package org.gavel.desktop.screens.sale.clerk;

import java.util.function.Consumer;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.node.client.prompts.Assessment;

/** Shows a question below the clerk's input line. It never takes the focus, so that the clerk answers in that line. */
final class ClerkQuestionBox extends VBox {
    @FXML
    private Label text;

    @FXML
    private Button yes;

    @FXML
    private Button no;

    /** @param onReply receives true if the user clicks yes, and false if the user clicks no */
    ClerkQuestionBox(Consumer<Boolean> onReply) {
        Fxml.loadInto(this, "clerk-question.fxml");
        yes.setOnMouseClicked(event -> {
            // The box appears where the Sold button was, so the second half of a double click must not answer it.
            if (event.getClickCount() == 1) {
                onReply.accept(true);
            }
        });
        no.setOnAction(event -> onReply.accept(false));
    }

    void show(Assessment question) {
        text.setText(ReadingOrder.leftToRight(question.text()));
        yes.setText(question.action() + "  Y Enter");
    }
}
