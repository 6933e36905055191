package org.gavel.desktop.screens.cluster;

import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.InjectedFaults;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.text.Durations;

/** Lists the injected faults while they last, each with its remaining time. */
final class FaultList extends VBox {
    FaultList() {
        getStyleClass().add("fault-list");
        Visibility.show(false, this);
    }

    void show(List<InjectedFaults.Line> faults) {
        Visibility.show(!faults.isEmpty(), this);
        while (getChildren().size() < faults.size()) {
            getChildren().add(Labels.wrapping("", "fault-line"));
        }
        getChildren().remove(faults.size(), getChildren().size());
        for (int i = 0; i < faults.size(); i++) {
            InjectedFaults.Line fault = faults.get(i);
            // A line does not break between the time and its word.
            ((Label) getChildren().get(i))
                    .setText(fault.text() + " (" + Durations.clock(fault.leftMs() + 500) + "\u00A0left)");
        }
    }
}
