package org.gavel.desktop.shell.bars;

import java.util.Locale;
import java.util.function.DoubleConsumer;
import java.util.function.DoubleFunction;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.StackPane;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.feed.SimulationControls;
import org.gavel.desktop.ui.Fxml;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The controls of a simulated cluster. The bar is empty for any other cluster. */
final class SimulationBar extends StackPane {
    private final FontIcon pauseIcon = new FontIcon(Feather.PAUSE);
    private SimulationControls controls;

    @FXML
    private Button pause;

    @FXML
    private Button step;

    @FXML
    private Slider speed;

    @FXML
    private Label speedValue;

    @FXML
    private Slider crashes;

    @FXML
    private Label crashesValue;

    void show(ClusterFeed feed) {
        SimulationControls current = feed.simulation().orElse(null);
        if (current != controls) {
            controls = current;
            getChildren().clear();
            if (current != null) {
                build(current.dials());
            }
        }
        if (current != null) {
            SimulationControls.Dials dials = current.dials();
            pause.setText(dials.paused() ? "Play" : "Pause");
            pauseIcon.setIconCode(dials.paused() ? Feather.PLAY : Feather.PAUSE);
        }
    }

    /** Creates the controls for a new simulation, so that no slider keeps a value of the previous one. */
    private void build(SimulationControls.Dials dials) {
        getChildren().add(Fxml.load(this, "simulation-bar.fxml"));
        pause.setGraphic(pauseIcon);
        wire(pause, () -> controls.paused(!controls.dials().paused()));
        wire(step, controls::step);
        speed.setMin(Math.log10(SimulatedFeed.SPEED_MIN));
        speed.setMax(Math.log10(SimulatedFeed.SPEED_MAX));
        speed.setValue(Math.log10(dials.speed()));
        crashes.setValue(dials.crashesPerMinute());
        wire(speed, speedValue, v -> number(Math.pow(10, v)) + "×", v -> controls.speed(Math.pow(10, v)));
        wire(crashes, crashesValue, v -> Math.round(v) + "/min", v -> controls.crashes(Math.round(v)));
    }

    private static void wire(Button button, Runnable action) {
        button.setTooltip(new Tooltip(button.getAccessibleText()));
        button.setOnAction(event -> action.run());
    }

    private static void wire(Slider slider, Label value, DoubleFunction<String> format, DoubleConsumer set) {
        value.setText(format.apply(slider.getValue()));
        slider.valueProperty().addListener((property, before, now) -> {
            value.setText(format.apply(now.doubleValue()));
            set.accept(now.doubleValue());
        });
    }

    private static String number(double factor) {
        return String.format(Locale.ROOT, factor < 0.1 ? "%.2f" : factor < 9.95 ? "%.1f" : "%.0f", factor);
    }
}
