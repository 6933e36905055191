package org.gavel.desktop.screens.learn;

import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;
import org.gavel.desktop.screens.learn.lesson.LessonReader;
import org.gavel.desktop.screens.learn.lesson.RingExperiment;
import org.gavel.desktop.screens.learn.lesson.RingExperiment.Order;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.NumberField;
import org.gavel.desktop.ui.Overlay;
import org.gavel.desktop.ui.SaveDialog;
import org.gavel.desktop.ui.SegmentedRow;
import org.gavel.node.files.AtomicFile;

/** The dialog in which the user lays out a ring. It keeps its entries, so that the user can vary one at a time. */
final class ExperimentForm {
    static final String ID = "experiment";

    private static final double WIDTH_EM = 36;
    private static final int NODES = 5;

    private final Desk desk;
    private final Overlay overlay;
    private final Button run;
    private final Button save;
    private final NumberField count =
            new NumberField("experiment-nodes", "Use", NODES, RingExperiment.NODES_MAX, "nodes");
    private final NumberField seed =
            new NumberField("experiment-seed", "with", 1, LessonReader.SEED_MAX, "as the seed");

    @FXML
    private HBox numbers;

    @FXML
    private SegmentedRow order;

    @FXML
    private ToggleButton typed;

    @FXML
    private TextField ring;

    @FXML
    private TextField starters;

    @FXML
    private CheckBox predicts;

    @FXML
    private Label message;

    ExperimentForm(Desk desk, Consumer<RingExperiment> onRun) {
        this.desk = desk;
        VBox content = Fxml.load(this, "experiment-form.fxml");
        numbers.getChildren().addAll(count, seed);
        overlay = new Overlay(ID, "Lay out a ring", content, WIDTH_EM);
        save = overlay.addButton("Save as a lesson…", this::save);
        save.setId("experiment-save");
        overlay.addButton("Cancel", () -> {}).setId(Ids.no(ID));
        run = overlay.addButton("Run", () -> onRun.accept(experiment()));
        run.setId(Ids.yes(ID));
        overlay.setDefault(run);

        count.disableProperty().bind(typed.selectedProperty());
        count.onChange(this::fillRing);
        seed.onChange(this::fillRing);
        order.getToggleGroup().selectedToggleProperty().addListener((property, before, now) -> fillRing());
        ring.textProperty().addListener((property, before, now) -> {
            if (!now.equals(orderedIds())) {
                typed.setSelected(true);
            }
            validate();
        });
        starters.textProperty().addListener((property, before, now) -> validate());
        fillRing();
    }

    void show() {
        desk.overlays().show(overlay);
    }

    /** Returns the IDs in the selected order, or the typed ones if no order is selected. */
    private String orderedIds() {
        return order.getButtons().stream()
                .filter(button -> button.isSelected() && button != typed)
                .map(button -> Order.valueOf((String) button.getUserData()).ids(count.value(), seed.value()))
                .map(RingExperiment::format)
                .findFirst()
                .orElse(ring.getText());
    }

    private void fillRing() {
        ring.setText(orderedIds());
    }

    private RingExperiment experiment() {
        return new RingExperiment(
                RingExperiment.parseIds(ring.getText()),
                RingExperiment.parseIds(starters.getText()),
                seed.value(),
                predicts.isSelected());
    }

    private void validate() {
        try {
            experiment();
            message.setText("");
        } catch (IllegalArgumentException e) {
            message.setText(e.getMessage());
        }
        run.setDisable(!message.getText().isEmpty());
        save.setDisable(run.isDisable());
    }

    private void save() {
        byte[] text = experiment().lessonFile().getBytes(StandardCharsets.UTF_8);
        SaveDialog.ask(
                desk,
                "Save the experiment as a lesson",
                "ring-lesson.txt",
                "Could not save the lesson",
                () -> file -> {
                    AtomicFile.writePublicDocument(file, out -> out.write(text));
                    return Notice.of("Lesson saved", "Open " + file + " on the Learn screen to play it.");
                },
                new FileChooser.ExtensionFilter("Lesson file", "*.txt"));
    }
}
