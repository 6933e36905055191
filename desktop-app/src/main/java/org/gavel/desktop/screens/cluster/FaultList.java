package org.gavel.desktop.screens.cluster;

import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.InjectedFaults;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.text.Durations;

/** Lists the injected faults beside the ring while they last, each with its remaining time. */
final class FaultList extends VBox {
    private final VBox lines = new VBox();
    private final Button heal = new Button("Heal all");

    FaultList(Runnable healAll) {
        getStyleClass().add("fault-list");
        lines.setId(ClusterIds.FAULT_LINES);
        lines.getStyleClass().add("fault-lines");
        heal.setId(ClusterIds.HEAL_ALL);
        heal.setOnAction(event -> healAll.run());
        getChildren().addAll(lines, heal);
        Visibility.show(false, this);
    }

    void show(List<InjectedFaults.Line> faults, boolean canHeal) {
        Visibility.show(!faults.isEmpty(), this);
        Visibility.show(canHeal && faults.stream().anyMatch(InjectedFaults.Line::canHeal), heal);
        while (lines.getChildren().size() < faults.size()) {
            lines.getChildren().add(Labels.wrapping("", "fault-line"));
        }
        lines.getChildren().remove(faults.size(), lines.getChildren().size());
        for (int i = 0; i < faults.size(); i++) {
            InjectedFaults.Line fault = faults.get(i);
            ((Label) lines.getChildren().get(i))
                    .setText(fault.text() + "\nends in " + Durations.clock(fault.leftMs() + 500));
        }
    }
}
