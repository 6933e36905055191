package org.gavel.desktop.screens.cluster;

import java.util.function.Consumer;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.InjectedFaults;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.screens.ring.RingLegend;
import org.gavel.desktop.screens.ring.RingPane;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.NotesMenu;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.identity.Uid;

/** The card around the ring, with its buttons, its context menu and the legend. */
final class RingCard {
    private final Desk desk;
    private final NodeActions actions;
    private final RingPane ring;
    private final RingLegend legend;
    private final VBox root;
    private final Tooltip addTip = new Tooltip();
    private final FaultMenu faultMenu;
    private final FaultList faults;
    private ContextMenu menu;

    @FXML
    private VBox corner;

    @FXML
    private StackPane stage;

    @FXML
    private HBox left;

    @FXML
    private HBox right;

    @FXML
    private MenuButton export;

    @FXML
    private ToggleButton logs;

    @FXML
    private HBox addArea;

    @FXML
    private Button add;

    RingCard(Desk desk, NodeActions actions, Node powerButtons, Consumer<Uid> select) {
        this.desk = desk;
        this.actions = actions;
        root = Fxml.load(this, "ring-card.fxml");
        ring = new RingPane(select);
        ring.addEventHandler(ContextMenuEvent.CONTEXT_MENU_REQUESTED, this::onMenu);
        ring.onRestart(this::canRestart, uid -> actions.perform(NodeAction.RESTART, uid));
        faults = new FaultList(actions::healAll);
        faultMenu = new FaultMenu(desk, actions);
        corner.getChildren().add(faults);
        right.getChildren().add(0, faultMenu);
        ring.keepClear(left, right, faults);
        ring.showMachines();
        stage.getChildren().add(0, ring);
        legend = new RingLegend(ring);
        root.getChildren().add(legend);
        root.heightProperty().addListener(change -> fitLegend());
        desk.preferences().addListener(change -> fitLegend());
        NotesMenu.addTo(export, desk);
        logs.selectedProperty().addListener((property, before, wanted) -> ring.showLogs(wanted));
        add.setOnAction(event -> actions.addNode());
        // A disabled button shows no tooltip, so the tooltip belongs to the box around it.
        Tooltip.install(addArea, addTip);
        right.getChildren().add(powerButtons);
    }

    private void fitLegend() {
        int fontPx = desk.preferences().get().fontPx();
        Visibility.show(RingLegend.fits(root.getHeight(), fontPx), legend);
    }

    Node node() {
        return root;
    }

    RingPane ring() {
        return ring;
    }

    /**
     * Draws the cluster.
     *
     * @param auctionId the auction whose nodes are highlighted, or an empty string
     */
    void show(ClusterView presented, String auctionId) {
        String whyNot = desk.feed().nodes().whyNoStart().orElse("");
        Visibility.show(actions.anything(), addArea, faultMenu);
        add.setDisable(!whyNot.isEmpty());
        add.setAccessibleHelp(whyNot);
        addTip.setText(whyNot.isEmpty() ? "Start one more node" : whyNot);
        // Faults are shown as they are now, even while an election is played in slow motion.
        InjectedFaults injected = InjectedFaults.of(desk.view().get());
        faults.show(injected.lines(), actions.anything());
        ring.showPartition(injected.partition());
        ring.show(presented, auctionId, desk.board().get());
    }

    private boolean canRestart(Uid uid) {
        return desk.view()
                .get()
                .node(uid)
                .filter(node -> actions.whyNot(NodeAction.RESTART, node).isEmpty())
                .isPresent();
    }

    private void onMenu(ContextMenuEvent event) {
        if (menu != null) {
            menu.hide();
        }
        NodeView node = desk.view().get().node(desk.selectedNode().get()).orElse(null);
        Node figure = node == null ? null : ring.figure(node.uid());
        if (figure != null
                && (event.isKeyboardTrigger()
                        || event.getTarget() instanceof Node target && Visibility.isWithin(target, figure))) {
            menu = actions.menu(node);
            menu.show(figure, event.getScreenX(), event.getScreenY());
            event.consume();
        }
    }
}
