package org.gavel.desktop.screens.steps;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.steps.DatagramAction;
import org.gavel.desktop.feed.steps.DatagramView;
import org.gavel.desktop.ui.Fxml;

/** Lists the datagrams in flight. The selected one shows its fields, and the buttons act on it. */
final class FlightCard {
    static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
    /** A broadcast in a large cluster puts hundreds in flight, so only those around the selection get a row. */
    private static final int ROWS_MAX = 50;

    private final VBox root;
    private final LongConsumer select;

    @FXML
    private Label title;

    @FXML
    private Button routine;

    @FXML
    private ScrollPane list;

    @FXML
    private VBox rows;

    @FXML
    private CheckBox technical;

    @FXML
    private HBox actions;

    @FXML
    private Button deliver;

    @FXML
    private Button drop;

    @FXML
    private Button hold;

    @FXML
    private Button duplicate;

    @FXML
    private Button await;

    FlightCard(
            LongConsumer select,
            Consumer<DatagramAction> act,
            Runnable toggleRoutine,
            Runnable awaitTimer,
            Runnable redraw) {
        this.select = select;
        root = Fxml.load(this, "flight-card.fxml");
        wire(routine, toggleRoutine);
        wire(deliver, () -> act.accept(DatagramAction.DELIVER));
        wire(drop, () -> act.accept(DatagramAction.DROP));
        wire(hold, () -> act.accept(DatagramAction.HOLD));
        wire(duplicate, () -> act.accept(DatagramAction.DUPLICATE));
        wire(await, awaitTimer);
        technical.setOnAction(event -> redraw.run());
    }

    static void wire(Button button, Runnable action) {
        button.setTooltip(new Tooltip(button.getAccessibleHelp()));
        button.setOnAction(event -> action.run());
    }

    Node root() {
        return root;
    }

    Node list() {
        return list;
    }

    /** The selection is null only if there are no datagrams. */
    void show(List<DatagramView> datagrams, DatagramView selected, DatagramWords words, boolean withRoutine) {
        title.setText("In flight" + (datagrams.isEmpty() ? "" : " (" + datagrams.size() + ")"));
        routine.setText(
                withRoutine
                        ? "Hide routine"
                        : "Show routine (" + (words.instant().datagrams().size() - datagrams.size()) + ")");
        if (selected == null && actions.isFocusWithin()) {
            list.requestFocus();
        }
        actions.setDisable(selected == null);
        hold.setText(selected != null && selected.held() ? "Release" : "Hold");
        if (selected == null) {
            list.setAccessibleText("No datagram is on its way.");
            rows.getChildren().setAll(label(list.getAccessibleText(), "caption"));
            return;
        }
        int place = datagrams.indexOf(selected);
        int first = Math.max(0, place - ROWS_MAX / 2);
        List<VBox> shown =
                datagrams.stream().skip(first).limit(ROWS_MAX).map(this::row).toList();
        VBox open = shown.get(place - first);
        List<DatagramWords.Field> fields = words.fields(selected).stream()
                .filter(field -> technical.isSelected() || !field.isTechnical())
                .toList();
        open.pseudoClassStateChanged(SELECTED, true);
        open.getChildren().add(label(DatagramWords.purpose(selected), "caption"));
        fields.forEach(
                field -> open.getChildren().add(line(label(field.label(), "caption"), label(field.value(), "small"))));
        rows.getChildren().setAll(shown);
        list.setAccessibleText(open.getAccessibleText() + ". " + DatagramWords.purpose(selected)
                + fields.stream()
                        .map(field -> " " + field.label() + ": " + field.value() + ".")
                        .collect(Collectors.joining()));
        reveal(open);
    }

    private void reveal(VBox row) {
        root.applyCss();
        root.layout();
        double viewport = list.getViewportBounds().getHeight();
        double overflow = rows.getHeight() - viewport;
        double top = row.getLayoutY() - Math.max(0, viewport - row.getHeight());
        list.setVvalue(overflow <= 0 ? 0 : Math.max(0, top) / overflow);
    }

    private VBox row(DatagramView datagram) {
        String route = DatagramWords.route(datagram) + (datagram.held() ? ", on hold" : "");
        VBox row = new VBox(line(label(DatagramWords.name(datagram), "strong"), label(route, "subtle")));
        row.getStyleClass().add("flight-row");
        row.setAccessibleText(DatagramWords.name(datagram) + ", " + route);
        row.setOnMouseClicked(event -> select.accept(datagram.id()));
        return row;
    }

    private static HBox line(Label left, Label right) {
        left.setMinWidth(Region.USE_PREF_SIZE);
        left.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(left, Priority.ALWAYS);
        HBox line = new HBox(left, right);
        line.getStyleClass().add("flight-line");
        return line;
    }

    private static Label label(String text, String style) {
        Label label = new Label(text);
        label.getStyleClass().add(style);
        label.setWrapText(true);
        label.setMinHeight(Region.USE_PREF_SIZE);
        return label;
    }
}
