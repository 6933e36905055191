package org.gavel.desktop.shell.bars;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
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
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.protocol.identity.Uid;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The controls of a simulated cluster. The bar is empty for any other cluster. */
final class SimulationBar extends StackPane {
    private final Desk desk;
    private final FontIcon pauseIcon = new FontIcon(Feather.PAUSE);
    private SimulationControls controls;

    @FXML
    private Button pause;

    @FXML
    private Button step;

    @FXML
    private Button cut;

    @FXML
    private Button heal;

    @FXML
    private Slider speed;

    @FXML
    private Label speedValue;

    @FXML
    private Slider loss;

    @FXML
    private Label lossValue;

    @FXML
    private Slider delay;

    @FXML
    private Label delayValue;

    @FXML
    private Slider crashes;

    @FXML
    private Label crashesValue;

    SimulationBar(Desk desk) {
        this.desk = desk;
    }

    void show(ClusterFeed feed, ClusterView view) {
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
            cut.setDisable(dials.cut() || view.alive() < 2);
            heal.setDisable(!dials.cut());
        }
    }

    /** Creates the controls for a new simulation, so that no slider keeps a value of the previous one. */
    private void build(SimulationControls.Dials dials) {
        getChildren().add(Fxml.load(this, "simulation-bar.fxml"));
        pause.setGraphic(pauseIcon);
        wire(pause, () -> controls.paused(!controls.dials().paused()));
        wire(step, controls::step);
        wire(cut, this::cutAtSelected);
        wire(heal, controls::heal);
        speed.setMin(Math.log10(SimulatedFeed.SPEED_MIN));
        speed.setMax(Math.log10(SimulatedFeed.SPEED_MAX));
        speed.setValue(Math.log10(dials.speed()));
        loss.setValue(dials.lossPercent());
        delay.setValue(dials.delayMs());
        crashes.setValue(dials.crashesPerMinute());
        wire(speed, speedValue, v -> number(Math.pow(10, v)) + "×", v -> controls.speed(Math.pow(10, v)));
        wire(loss, lossValue, v -> Math.round(v) + "%", v -> controls.loss(Math.round(v)));
        wire(delay, delayValue, v -> Math.round(v) + " ms", v -> controls.delay(Math.round(v)));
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

    /** Puts the selected node and its successors on one side, and the majority on the other. */
    private void cutAtSelected() {
        List<Uid> living = desk.view().get().nodes().stream()
                .filter(node -> node.health().isLiving())
                .map(NodeView::uid)
                .toList();
        if (living.size() < 2) {
            return;
        }
        int first = Math.max(0, living.indexOf(desk.selectedNode().get()));
        Set<Uid> side = new LinkedHashSet<>();
        for (int i = 0; i < Math.max(1, (living.size() - 1) / 2); i++) {
            side.add(living.get((first + i) % living.size()));
        }
        controls.cut(side);
    }
}
