package org.gavel.desktop.screens.ledger;

import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.ReadingOrder;

/** A dialog of labelled text fields, which Enter accepts once their content is valid. */
public final class FormDialog {
    private static final double WIDTH_EM = 33;
    private static final double GAP_PX = 12;

    private final String id;
    private final VBox content = new VBox(GAP_PX);
    private final Label message = Labels.wrapping("", "field-message");
    private final Overlay overlay;
    private Runnable validate = () -> {};

    public FormDialog(String id, String heading, String explanation) {
        this.id = id;
        content.getChildren().add(Labels.wrapping(ReadingOrder.leftToRight(explanation)));
        overlay = new Overlay(id, heading, content, WIDTH_EM);
    }

    /** Adds a field below the others. Its ID is the dialog's, a hyphen and {@code name}. */
    public TextField field(String name, String label, String text) {
        TextField field = new TextField(text);
        field.setId(id + "-" + name);
        field.textProperty().addListener((property, before, typed) -> validate.run());
        Label caption = Labels.of(label, "caption");
        caption.setLabelFor(field);
        content.getChildren().add(new VBox(GAP_PX / 3, caption, field));
        return field;
    }

    /**
     * Shows the dialog.
     *
     * @param verb the text of the button that accepts it
     * @param read reads the fields and returns what accepting does; it throws an {@link IllegalArgumentException} whose
     *     message is shown while they are not valid
     */
    public void show(Desk desk, String verb, Supplier<Runnable> read) {
        content.getChildren().add(message);
        overlay.addButton("Cancel", () -> {}).setId(Ids.no(id));
        Button accept = overlay.addButton(verb, () -> read.get().run());
        accept.setId(Ids.yes(id));
        overlay.setDefault(accept);
        accept.setDisable(mistake(read).isPresent());
        validate = () -> {
            Optional<String> mistake = mistake(read);
            message.setText(LedgerModel.sentence(mistake.orElse("")));
            accept.setDisable(mistake.isPresent());
        };
        desk.overlays().show(overlay);
    }

    /** Keeps the dialog from being accepted while one of these fields is empty, without showing a message. */
    public static void require(TextField... fields) {
        for (TextField field : fields) {
            if (field.getText().isBlank()) {
                throw new IllegalArgumentException("");
            }
        }
    }

    private static Optional<String> mistake(Supplier<Runnable> read) {
        try {
            read.get();
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage());
        }
    }
}
