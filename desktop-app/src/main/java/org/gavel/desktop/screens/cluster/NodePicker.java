package org.gavel.desktop.screens.cluster;

import java.util.List;
import javafx.collections.FXCollections;
import javafx.collections.ObservableSet;
import javafx.collections.SetChangeListener;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.MachineView;
import org.gavel.desktop.model.NodeView;
import org.gavel.protocol.identity.Uid;

/** Check boxes for nodes. Where machines run several nodes, each machine has one for all of its own. */
final class NodePicker extends VBox {
    private final ObservableSet<Uid> picked = FXCollections.observableSet();

    NodePicker(ClusterView view, List<NodeView> nodes) {
        super(10);
        List<MachineView> machines = MachineView.several(view);
        if (machines.isEmpty() || machines.size() == view.nodes().size()) {
            getChildren().add(boxes(nodes));
            return;
        }
        for (MachineView machine : machines) {
            List<NodeView> own =
                    machine.nodes().stream().filter(nodes::contains).toList();
            if (!own.isEmpty()) {
                CheckBox whole = box("Machine " + machine.tag(), machine.address(), own);
                whole.getStyleClass().add("machine-pick");
                FlowPane boxes = boxes(own);
                boxes.getStyleClass().add("indented");
                getChildren().add(new VBox(6, whole, boxes));
            }
        }
    }

    ObservableSet<Uid> picked() {
        return picked;
    }

    private FlowPane boxes(List<NodeView> nodes) {
        FlowPane boxes = new FlowPane(14, 6);
        for (NodeView node : nodes) {
            String role = node.auctionId().isEmpty() && !node.role().leads() ? "" : " (" + node.roles() + ")";
            boxes.getChildren().add(box(node.name() + role, node.name(), List.of(node)));
        }
        return boxes;
    }

    private CheckBox box(String text, String name, List<NodeView> nodes) {
        List<Uid> uids = nodes.stream().map(NodeView::uid).toList();
        CheckBox box = new CheckBox(text);
        box.setMnemonicParsing(false);
        box.setId(ClusterIds.pick(name.replace('.', '-')));
        box.setOnAction(event -> {
            if (box.isSelected()) {
                picked.addAll(uids);
            } else {
                uids.forEach(picked::remove);
            }
        });
        picked.addListener((SetChangeListener<Uid>) change -> box.setSelected(picked.containsAll(uids)));
        return box;
    }
}
