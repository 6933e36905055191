package org.gavel.desktop.ui;

import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.Spinner;
import javafx.scene.control.TextFormatter;
import javafx.scene.layout.HBox;
import org.gavel.protocol.text.Digits;

/** A line of a form, such as "for 8 seconds", with a whole number from 1 up to a limit. */
public final class NumberField extends HBox {
    private static final int SECONDS_MAX = 900;

    private final Spinner<Integer> spinner;
    private final int usual;
    private final int max;
    private boolean selectsAtLayout;

    /** Creates the line, with words before and after the number. */
    public NumberField(String id, String before, int usual, int max, String after) {
        super(8);
        getStyleClass().add("number-field");
        this.usual = usual;
        this.max = max;
        spinner = new Spinner<>(1, max, usual);
        spinner.setId(id);
        spinner.setAccessibleText(after);
        spinner.setEditable(true);
        spinner.setPrefWidth(100);
        spinner.getEditor().setTextFormatter(new TextFormatter<>(change -> {
            change.setText(Digits.toAscii(change.getText()));
            return change.getControlNewText().matches("[0-9]{0,5}") ? change : null;
        }));
        // Typing replaces the number, whether the keyboard or the mouse has brought the focus here.
        spinner.focusedProperty().addListener(changed -> {
            selectsAtLayout = spinner.isFocused();
            requestLayout();
        });
        setAlignment(Pos.CENTER_LEFT);
        Label first = Labels.of(before);
        // The numbers of a form line up.
        first.setStyle("-fx-min-width: 2.8em;");
        getChildren().addAll(first, spinner, new Label(after));
    }

    /** Returns the line that asks how long something lasts. */
    public static NumberField seconds(int usual) {
        return new NumberField(Ids.Cluster.SECONDS, "for", usual, SECONDS_MAX, "seconds");
    }

    /** Returns what is typed, whether or not the spinner has committed it. */
    public int value() {
        String digits = spinner.getEditor().getText();
        return digits.isEmpty() ? usual : Math.max(1, Math.min(max, Integer.parseInt(digits)));
    }

    /** Calls the listener whenever the number is edited. */
    public void onChange(Runnable listener) {
        spinner.getEditor().textProperty().addListener((property, before, now) -> listener.run());
    }

    /** The editor moves its caret when it gets the focus, so the selection comes afterwards. */
    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        if (selectsAtLayout) {
            selectsAtLayout = false;
            spinner.getEditor().selectAll();
        }
    }
}
