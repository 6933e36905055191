package org.gavel.desktop.screens.cluster;

import java.util.List;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.MachineView;
import org.gavel.desktop.model.Partition;
import org.gavel.desktop.model.faults.Split;
import org.gavel.desktop.screens.ring.Focus;
import org.gavel.desktop.screens.ring.RingPane;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.RoleMark;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.identity.Uid;

/** Lists the machines with their nodes. It is hidden while there is only one machine, or each has one node. */
final class MachinesCard extends VBox {
    private static final PseudoClass SILENT = PseudoClass.getPseudoClass("silent");

    private record Guest(String name, Kind kind, boolean elsewhere) {}

    private record Row(String tag, String address, Optional<String> trouble, List<Guest> nodes) {}

    private final VBox rows = new VBox();
    private List<Row> shown = List.of();

    MachinesCard() {
        setId(ClusterIds.MACHINES);
        getStyleClass().addAll("card", "flush");
        HBox head = new HBox(Labels.of("Machines", "title"));
        head.getStyleClass().add("side-head");
        ScrollPane scroll = new ScrollPane(rows);
        scroll.getStyleClass().add("side-scroll");
        rows.getStyleClass().add("machine-rows");
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.setMinHeight(0);
        // A scroll pane does not ask for the height of rows that wrap.
        scroll.prefViewportHeightProperty().bind(rows.heightProperty());
        getChildren().addAll(head, scroll);
    }

    void show(ClusterView presented, String auctionInFocus) {
        Optional<Split> split = Split.of(presented, Partition.NONE);
        ClusterView view = split.isPresent() ? RingPane.asHeard(presented) : presented;
        Focus focus = Focus.of(view, auctionInFocus);
        List<Uid> cutOff = split.stream()
                .flatMap(each -> each.sides().stream())
                .filter(side -> !side.majority())
                .flatMap(side -> side.nodes().stream())
                .toList();
        List<MachineView> machines = MachineView.several(view);
        Visibility.show(machines.stream().anyMatch(machine -> machine.nodes().size() > 1), this);
        List<Row> now = machines.stream()
                .map(machine -> row(
                        machine,
                        focus,
                        trouble(
                                machine,
                                presented,
                                cutOff,
                                split.map(MachinesCard::plight).orElse(""))))
                .toList();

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

    private static Row row(MachineView machine, Focus focus, Optional<String> trouble) {
        return new Row(
                machine.tag(),
                machine.address(),
                trouble,
                machine.nodes().stream()
                        .map(node -> new Guest(
                                node.name(),
                                Kind.of(node.in(focus.auctionId()), focus.view()),
                                focus.isElsewhere(node.in(focus.auctionId()))))
                        .toList());
    }

    /** Says what is wrong with the nodes that have no majority. */
    private static String plight(Split split) {
        if (split.sides().stream().noneMatch(Split.Side::majority)) {
            return "No majority";
        }
        return split.unheard()
                .map(side -> side.majority() ? "Cannot receive" : "Cannot send")
                .orElse("Cut off");
    }

    private static Optional<String> trouble(MachineView machine, ClusterView view, List<Uid> cutOff, String plight) {
        long silent = machine.silentNodes(view);
        if (silent == machine.nodes().size()) {
            return Optional.of("Not responding");
        }
        long apart = machine.nodes().stream()
                .filter(node -> node.health().isLiving() && cutOff.contains(node.uid()))
                .count();
        if (apart > 0) {
            return Optional.of(apart == machine.nodes().size() ? plight : plight + ": " + apart);
        }
        return silent == 0 ? Optional.empty() : Optional.of(silent + " silent");
    }

    private static Node draw(Row row) {
        Label tag = Labels.untruncated(row.tag());
        tag.setTooltip(new Tooltip(row.address()));
        FlowPane nodes = new FlowPane();
        nodes.getStyleClass().add("machine-nodes");
        for (Guest guest : row.nodes()) {
            RoleMark mark = new RoleMark(guest.kind());
            if (guest.elsewhere()) {
                mark.getStyleClass().add("outlined");
            }
            mark.setAccessibleText(guest.name() + ", " + guest.kind().word());
            nodes.getChildren().add(mark);
        }
        HBox.setHgrow(nodes, Priority.ALWAYS);
        HBox box = new HBox(
                tag, nodes, Labels.untruncated(row.trouble().orElse("Responding"), "caption", "machine-state"));
        box.getStyleClass().add("machine-row");
        box.pseudoClassStateChanged(SILENT, row.trouble().isPresent());
        return box;
    }
}
