package org.gavel.desktop.screens.ledger;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;
import org.controlsfx.control.SearchableComboBox;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.ReadingOrder;

/** A dialog of labelled fields, which Enter accepts once their content is valid. */
public final class FormDialog {
    private static final double WIDTH_EM = 33;
    private static final double GAP_PX = 12;

    private final String id;
    private final VBox content = new VBox(GAP_PX);
    private final Label message = Labels.wrapping("", "field-message");
    private final Overlay overlay;
    private Runnable validate = () -> {};

    public FormDialog(String id, String heading, String explanation) {
        this(id, heading, explanation, WIDTH_EM);
    }

    public FormDialog(String id, String heading, String explanation, double widthEm) {
        this.id = id;
        content.getChildren().add(Labels.wrapping(ReadingOrder.leftToRight(explanation)));
        overlay = new Overlay(id, heading, content, widthEm);
    }

    /** Adds a field below the others. Its ID is the dialog's, a hyphen and {@code name}. */
    public TextField field(String name, String label, String text) {
        TextField field = new TextField(text);
        return add(name, label, field, field.textProperty());
    }

    /** Adds a field of several lines, which Tab leaves. */
    public TextArea area(String name, String label, String text, int rows) {
        TextArea area = new TextArea(text);
        area.setPrefRowCount(rows);
        area.setWrapText(true);
        return add(name, label, area, area.textProperty());
    }

    /** Adds a list to choose from. */
    public <T> ChoiceBox<T> choice(String name, String label, List<T> options, T chosen, Function<T, String> words) {
        ChoiceBox<T> box = new ChoiceBox<>(FXCollections.observableArrayList(options));
        box.setConverter(converter(words));
        box.setValue(chosen);
        box.setMaxWidth(Double.MAX_VALUE);
        return add(name, label, box, box.valueProperty());
    }

    /** Adds a list that is so long that the user may type to search it. */
    public <T> ComboBox<T> longChoice(String name, String label, List<T> options, T chosen, Function<T, String> words) {
        ComboBox<T> box = new SearchableComboBox<>(FXCollections.observableArrayList(options));
        box.setConverter(converter(words));
        box.setValue(chosen);
        box.setMaxWidth(Double.MAX_VALUE);
        // A search clears the value, which must come back if the user leaves without choosing.
        box.setOnShowing(showing -> {
            T before = box.getValue();
            box.setOnHidden(hidden -> box.setValue(Objects.requireNonNullElse(box.getValue(), before)));
        });
        return add(name, label, box, box.valueProperty());
    }

    private static <T> StringConverter<T> converter(Function<T, String> words) {
        return new StringConverter<>() {
            @Override
            public String toString(T option) {
                return option == null ? "" : words.apply(option);
            }

            @Override
            public T fromString(String text) {
                throw new UnsupportedOperationException("a choice cannot be typed");
            }
        };
    }

    /** Adds a line of text that the caller updates, such as a preview of what accepting does. */
    public Label note(String name) {
        Label note = Labels.wrapping("", "small");
        note.setId(id + "-" + name);
        content.getChildren().add(note);
        return note;
    }

    /** Adds a button that leaves the dialog open. */
    public void button(String name, String text, Runnable action) {
        Button button = new Button(text);
        button.setId(id + "-" + name);
        button.setOnAction(event -> action.run());
        content.getChildren().add(button);
    }

    /** Puts the last two fields side by side. */
    public void pairLastTwo() {
        List<Node> last = content.getChildren()
                .subList(content.getChildren().size() - 2, content.getChildren().size());
        List<Node> pair = List.copyOf(last);
        last.clear();
        for (Node field : pair) {
            ((VBox) field).setMinWidth(0);
            ((VBox) field).setPrefWidth(0);
            HBox.setHgrow(field, Priority.ALWAYS);
        }
        content.getChildren().add(new HBox(GAP_PX, pair.toArray(Node[]::new)));
    }

    public void focus(Node control) {
        overlay.setInitialFocus(control);
    }

    private <C extends Control> C add(String name, String label, C control, ObservableValue<?> value) {
        control.setId(id + "-" + name);
        value.addListener((property, before, now) -> validate.run());
        Label caption = Labels.of(label, "caption");
        caption.setLabelFor(control);
        content.getChildren().add(new VBox(GAP_PX / 3, caption, control));
        return control;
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
        Button accept = overlay.addSubmitButton(verb, () -> accept(desk, read));
        accept.setId(Ids.yes(id));
        accept.setDisable(mistake(read).isPresent());
        validate = () -> {
            Optional<String> mistake = mistake(read);
            message.setText(LedgerModel.sentence(mistake.orElse("")));
            accept.setDisable(mistake.isPresent());
        };
        desk.overlays().show(overlay);
    }

    /** Another desk may have made the fields invalid since the last key. The form then stays open and says why. */
    private void accept(Desk desk, Supplier<Runnable> read) {
        validate.run();
        if (mistake(read).isEmpty()) {
            overlay.close();
            desk.overlays().submit(overlay, read.get());
        }
    }

    /** Keeps the dialog from being accepted while one of these fields is empty, without showing a message. */
    public static void require(TextInputControl... fields) {
        for (TextInputControl field : fields) {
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
