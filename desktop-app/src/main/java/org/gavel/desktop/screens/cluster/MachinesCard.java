package org.gavel.desktop.screens.cluster;

import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.MachineView;
import org.gavel.desktop.screens.ring.MachineTag;
import org.gavel.desktop.screens.ring.NodeWords;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.RoleMark;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.desktop.ui.Visibility;

/** Lists the machines with their nodes. It is hidden while there is only one machine. */
final class MachinesCard extends VBox {
    private static final PseudoClass SILENT = PseudoClass.getPseudoClass("silent");

    private record Guest(String name, Kind kind) {}

    private record Row(MachineTag.Content tag, String address, String state, List<Guest> nodes) {}

    private final Label count = Labels.of("", "small", "subtle");
    private final VBox rows = new VBox();
    private List<Row> shown = List.of();

    MachinesCard() {
        setId(ClusterIds.MACHINES);
        getStyleClass().addAll("card", "flush");
        HBox head = new HBox(Labels.of("Machines", "title"), gap(), count);
        head.getStyleClass().add("side-head");
        ScrollPane scroll = new ScrollPane(rows);
        scroll.getStyleClass().add("side-scroll");
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.setMinHeight(0);
        getChildren().addAll(head, scroll);
    }

    void show(ClusterView view) {
        List<MachineView> machines = MachineView.several(view);
        Visibility.show(!machines.isEmpty(), this);
        List<Row> now = machines.stream().map(machine -> row(machine, view)).toList();
        count.setText(
                machines.stream().filter(MachineView::isResponding).count() + " of " + machines.size() + " responding");
        rows.getChildren().remove(Math.min(now.size(), shown.size()), shown.size());
        for (int i = 0; i < now.size(); i++) {
            if (i >= shown.size()) {
                rows.getChildren().add(draw(now.get(i)));
            } else if (!now.get(i).equals(shown.get(i))) {
                rows.getChildren().set(i, draw(now.get(i)));
            }
        }
        shown = now;
    }

    private static Row row(MachineView machine, ClusterView view) {
        // A machine that was off before the app connected has been silent for an unknown time.
        String silence = machine.silentMs() == 0 ? "" : " for " + NodeWords.roughTime(machine.silentMs());
        return new Row(
                MachineTag.Content.of(machine),
                machine.address(),
                machine.isResponding() ? "Responding" : "Not responding" + silence,
                machine.nodes().stream()
                        .map(node -> new Guest(node.name(), Kind.of(node, view)))
                        .toList());
    }

    private static Node draw(Row row) {
        HBox head = new HBox(
                new MachineTag(row.tag()),
                Labels.of(row.address(), "caption"),
                gap(),
                Labels.untruncated(row.state(), "caption", "machine-state"));
        head.getStyleClass().add("machine-head");
        FlowPane nodes = new FlowPane();
        nodes.getStyleClass().add("machine-nodes");
        for (Guest guest : row.nodes()) {
            Label name = Labels.of(guest.name(), "small");
            name.setGraphic(new RoleMark(guest.kind()));
            name.setAccessibleText(guest.name() + ", " + guest.kind().word());
            nodes.getChildren().add(name);
        }
        VBox box = new VBox(head, nodes);
        box.getStyleClass().add("machine-row");
        box.pseudoClassStateChanged(SILENT, !row.tag().responding());
        return box;
    }

    private static Region gap() {
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        return gap;
    }
}
