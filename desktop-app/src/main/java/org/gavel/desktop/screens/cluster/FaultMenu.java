package org.gavel.desktop.screens.cluster;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.Tooltip;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.MachineView;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The menu of faults, which is the same for real and simulated clusters. */
final class FaultMenu extends MenuButton {
    private final Desk desk;
    private final NodeActions actions;

    FaultMenu(Desk desk, NodeActions actions, Runnable checkAuction) {
        super("Faults", new FontIcon(Feather.ZAP));
        this.desk = desk;
        this.actions = actions;
        setId(ClusterIds.FAULTS);
        setMinWidth(USE_PREF_SIZE);
        setTooltip(new Tooltip("Cause a fault, or check the auction after one"));
        for (NodeAction action : List.of(NodeAction.KILL, NodeAction.SHUT_DOWN, NodeAction.PAUSE, NodeAction.ISOLATE)) {
            add(action.word() + " the selected node…", () -> actions.performOnSelected(action));
        }
        getItems().add(new SeparatorMenuItem());
        add("Unplug a machine…", this::unplug);
        add("Partition the network…", () -> open(FaultForms::partition));
        add("Lose datagrams…", () -> open(FaultForms::lose));
        add("Lose datagrams to bidders…", () -> open(FaultForms::loseToBidders));
        add("Delay datagrams…", () -> open(FaultForms::delay));
        getItems().add(new SeparatorMenuItem());
        add("Heal all", actions::healAll);
        add("Check this auction", checkAuction);
    }

    private void add(String text, Runnable action) {
        MenuItem item = new MenuItem(text);
        item.setOnAction(event -> action.run());
        getItems().add(item);
    }

    private void unplug() {
        if (MachineView.several(desk.view().get()).isEmpty()) {
            desk.notify(Notice.of(
                    "All nodes run on one machine", "Partition the network instead, or start nodes on more machines."));
        } else {
            open(FaultForms::unplug);
        }
    }

    /** Opens a form, or says why the cluster takes no such fault. */
    private void open(Consumer<FaultForms> form) {
        ClusterView view = desk.view().get();
        List<NodeView> responding = view.nodes().stream()
                .filter(node -> node.health().isLiving() && node.health() != NodeHealth.LATE)
                .filter(node -> node.status().faultsAfter(node.seenMsAgo()).stream()
                        .noneMatch(fault -> fault.kind().silences()))
                .toList();
        Optional<String> why = responding.isEmpty()
                ? Optional.of("No node is responding.")
                : responding.stream()
                        .flatMap(node -> actions.whyNot(NodeAction.ISOLATE, node).stream())
                        .findFirst();
        why.ifPresentOrElse(
                reason -> desk.notify(Notice.of("This fault is not possible", reason)),
                () -> form.accept(new FaultForms(desk, responding)));
    }
}
