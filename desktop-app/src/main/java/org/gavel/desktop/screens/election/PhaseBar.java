package org.gavel.desktop.screens.election;

import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.gavel.desktop.ui.Labels;

/** The phases of a failover side by side. Each has the same room for its words, and a share of the rest by its time. */
final class PhaseBar extends HBox {
    private List<ResultModel.Phase> phases = List.of();

    PhaseBar() {
        setId("election-phases");
        getStyleClass().add("result-phases");
    }

    void show(List<ResultModel.Phase> newPhases) {
        phases = newPhases;
        getChildren().setAll(phases.stream().map(PhaseBar::box).toList());
    }

    private static HBox box(ResultModel.Phase phase) {
        Label name = Labels.of(phase.name(), "small");
        name.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(name, Priority.ALWAYS);
        HBox box = new HBox(name, Labels.untruncated(phase.time(), "small", "strong"));
        box.getStyleClass().addAll("result-phase", phase.tone());
        Tooltip.install(box, new Tooltip(phase.tooltip()));
        name.setAccessibleHelp(phase.tooltip());
        return box;
    }

    private double widest() {
        return getChildren().stream()
                .mapToDouble(box -> Math.ceil(box.prefWidth(-1)))
                .max()
                .orElse(0);
    }

    @Override
    protected double computePrefWidth(double height) {
        return phases.isEmpty() ? 0 : phases.size() * (widest() + getSpacing()) - getSpacing();
    }

    @Override
    protected void layoutChildren() {
        double rest = getWidth() - computePrefWidth(-1);
        if (rest < 0) {
            super.layoutChildren();
            return;
        }
        double totalMs =
                phases.stream().mapToLong(phase -> Math.max(1, phase.ms())).sum();
        double x = 0;
        for (int i = 0; i < phases.size(); i++) {
            double width =
                    Math.floor(widest() + rest * Math.max(1, phases.get(i).ms()) / totalMs);
            getChildren().get(i).resizeRelocate(x, 0, width, getHeight());
            x += width + getSpacing();
        }
    }
}
