package org.gavel.desktop.screens.cluster;

import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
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
import org.gavel.desktop.screens.power.PowerPanel;
import org.gavel.desktop.screens.ring.RingLegend;
import org.gavel.desktop.screens.ring.RingPane;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.NotesMenu;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.identity.Uid;
import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

/** The card around the ring, with its buttons, its context menu and the legend. */
final class RingCard {
    /** The buttons lose their words step by step, so that they neither overlap nor push the ring down. */
    private static final PseudoClass FULL = PseudoClass.getPseudoClass("full");

    private static final PseudoClass TIGHT = PseudoClass.getPseudoClass("tight");
    private static final PseudoClass TINY = PseudoClass.getPseudoClass("tiny");
    private static final PseudoClass AUCTION_ONLY = PseudoClass.getPseudoClass("auction-only");
    /** These are widths of the card, in font sizes of its buttons. */
    private static final double RESTART_FITS_FROM_EM = 82;

    private static final double TIGHT_BELOW_EM = 54;
    private static final double TINY_BELOW_EM = 44;
    /** A lower card gives all its room to the ring. */
    private static final double LEGEND_FROM_PX = 345;

    private final Desk desk;
    private final PowerPanel power;
    private final NodeActions actions;
    private final RingPane ring;
    private final RingLegend legend;
    private final VBox root;
    private final Tooltip addTip = new Tooltip();
    private final FaultMenu faultMenu;
    /** The side panel lists the faults. This list is for an audience, which does not see that panel. */
    private final FaultList faults = new FaultList();

    private final FontIcon scopeIcon = new FontIcon(Feather.ZOOM_IN);
    private final Tooltip scopeTip = new Tooltip();
    private ContextMenu menu;
    /** Whether the user has asked for the ring of the chosen auction. */
    private boolean zoomed;

    @FXML
    private VBox corner;

    @FXML
    private Label title;

    @FXML
    private Button scope;

    @FXML
    private Label addWhyNot;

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

    RingCard(Desk desk, NodeActions actions, PowerPanel power, Consumer<Uid> select, Runnable checkAuction) {
        this.desk = desk;
        this.power = power;
        this.actions = actions;
        root = Fxml.load(this, "ring-card.fxml");
        ring = new RingPane(select);
        ring.addEventHandler(ContextMenuEvent.CONTEXT_MENU_REQUESTED, this::onMenu);
        ring.onRestart(this::canRestart, uid -> actions.perform(NodeAction.RESTART, uid));
        faultMenu = new FaultMenu(desk, actions, checkAuction);
        right.getChildren().add(0, faultMenu);
        ring.keepClear(left, right);
        ring.showMachines();
        stage.getChildren().add(0, ring);
        legend = new RingLegend(ring);
        root.getChildren().add(legend);
        corner.getChildren().add(faults);
        scope.setGraphic(scopeIcon);
        scope.setTooltip(scopeTip);
        scope.setOnAction(event -> zoom(!zoomed));
        root.heightProperty().addListener(change -> fitLegend());
        root.widthProperty().addListener(change -> fitTools());
        desk.preferences().addListener(change -> fitLegend());
        NotesMenu.addTo(export, desk);
        logs.selectedProperty().addListener((property, before, wanted) -> ring.showLogs(wanted));
        add.setOnAction(event -> actions.addNode());
        // A disabled button shows no tooltip, so the tooltip belongs to the box around it.
        Tooltip.install(addArea, addTip);
        addWhyNot.setOnMouseClicked(event -> desk.notify(Notice.of("No node can be added here", addTip.getText())));
        right.getChildren().add(power.buttons());
    }

    private void fitLegend() {
        int fontPx = desk.preferences().get().fontPx();
        Visibility.show(RingLegend.fits(root.getHeight(), fontPx) && root.getHeight() >= LEGEND_FROM_PX, legend);
    }

    Node node() {
        return root;
    }

    RingPane ring() {
        return ring;
    }

    /** From the next tick on, shows the ring of the chosen auction alone, or all nodes again. */
    void zoom(boolean wanted) {
        zoomed = wanted;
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
        // The first sentence is the reason, and the remedy follows on a click.
        addWhyNot.setText(whyNot.split("\\. ", 2)[0]);
        Visibility.show(!whyNot.isEmpty(), addWhyNot);
        // Faults are shown as they are now, even while an election is played in slow motion.
        InjectedFaults injected = InjectedFaults.of(desk.view().get());
        faults.show(injected.lines());
        ring.showPartition(injected.partition());
        boolean hasAuction = presented.group(auctionId).isPresent();
        zoomed &= hasAuction;
        ring.showAuctionOnly(zoomed);
        ring.show(presented, auctionId, desk.board().get());
        showScope(hasAuction, presented.nodes().size());
        fitTools();
    }

    private void showScope(boolean hasAuction, int nodes) {
        boolean narrowed = ring.showsAuctionOnly();
        root.pseudoClassStateChanged(AUCTION_ONLY, narrowed);
        Visibility.show(hasAuction, scope);
        // Another group's election needs the whole ring until it is over.
        scope.setDisable(zoomed && !narrowed);
        scope.setText(narrowed ? "All " + nodes + " nodes" : "This auction");
        scopeIcon.setIconCode(narrowed ? Feather.ARROW_LEFT : Feather.ZOOM_IN);
        scopeTip.setText(narrowed ? "Show the whole ring again (Esc)" : "Show only the ring of this auction");
    }

    private void fitTools() {
        double widthEm = root.getWidth() / logs.getFont().getSize();
        boolean known = widthEm > 0;
        root.pseudoClassStateChanged(FULL, power.offersRestart() && widthEm < RESTART_FITS_FROM_EM);
        root.pseudoClassStateChanged(TIGHT, known && widthEm < TIGHT_BELOW_EM);
        root.pseudoClassStateChanged(TINY, known && widthEm < TINY_BELOW_EM);
        Visibility.show(!ring.showsAuctionOnly() && !(known && widthEm < TINY_BELOW_EM), title);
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
