package org.gavel.desktop.screens.cluster;

import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.InjectedFaults;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.screens.election.ElectionPanel;
import org.gavel.desktop.ui.BidPanel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.identity.Uid;

/**
 * The column beside the ring. The bid panel is at the top. Any faults follow, where they take no room from the ring and
 * no banner covers them. Below them is the inspector or an election's tokens, whichever was asked for last, or else the
 * machines and the Activity list.
 */
final class SidePanel extends VBox {
    private static final PseudoClass FAULTY = PseudoClass.getPseudoClass("faulty");

    private final Desk desk;
    private final BidPanel bids;
    private final ElectionPanel election;
    private final NodeActions actions;
    private final Node home;
    private final AuctionChooser chooser;
    private final ActivityModel activityModel = new ActivityModel();
    private final ActivityCard activity;
    private final MachinesCard machines = new MachinesCard();
    private final VBox overview = new VBox(machines);
    private final FaultList faults = new FaultList();
    private final Button heal = new Button("Heal all");
    private final HBox faultRow = new HBox(faults, heal);
    private final Deck lower = new Deck();
    private Inspector inspector;
    private boolean hadTokens;
    private boolean tokensInFront;

    /**
     * Creates the panel.
     *
     * @param home receives the keyboard focus when the card that has it closes
     * @param onChosen runs when the user has chosen an auction
     */
    SidePanel(Desk desk, BidPanel bids, ElectionPanel election, NodeActions actions, Node home, Runnable onChosen) {
        this.desk = desk;
        this.bids = bids;
        this.election = election;
        this.actions = actions;
        this.home = home;
        setId(ClusterIds.SIDE);
        getStyleClass().add("cluster-side");
        setMinHeight(0);
        chooser = new AuctionChooser(desk, onChosen);
        activity = new ActivityCard(desk);
        overview.getStyleClass().add("side-overview");
        overview.getChildren().add(activity.node());
        VBox.setVgrow(activity.node(), Priority.ALWAYS);
        Node card = bids.build(desk);
        if (card instanceof Region region) {
            region.setMinHeight(USE_PREF_SIZE);
        }
        faults.setId(ClusterIds.FAULT_LINES);
        HBox.setHgrow(faults, Priority.ALWAYS);
        heal.setId(ClusterIds.HEAL_ALL);
        heal.setMinWidth(USE_PREF_SIZE);
        heal.setOnAction(event -> actions.healAll());
        faultRow.getStyleClass().add("fault-row");
        Visibility.show(false, faultRow);
        VBox upper = new VBox(chooser, card, faultRow);
        upper.getStyleClass().add("side-upper");
        VBox.setVgrow(lower, Priority.ALWAYS);
        getChildren().addAll(upper, lower);
    }

    void absorb(Tick tick) {
        activityModel.absorb(tick);
    }

    void show(ClusterView presented) {
        chooser.show(desk.board().get(), bids.auctionId());
        showFaults();
        if (election.wantsSide() != hadTokens) {
            hadTokens = election.wantsSide();
            tokensInFront = hadTokens;
        }
        NodeView selected = presented.node(desk.selectedNode().get()).orElse(null);
        if (hadTokens && (tokensInFront || selected == null)) {
            lower.show(election.side(), home);
        } else if (selected != null) {
            inspector().show(selected, presented);
            lower.show(inspector.node(), home);
        } else {
            activity.show(activityModel.entries(presented, desk.board().get(), bids.bids(bids.auctionId())));
            machines.show(presented);
            lower.show(overview, home);
        }
    }

    /** Faults are shown as they are now, even while an election is played in slow motion. */
    private void showFaults() {
        List<InjectedFaults.Line> lines = InjectedFaults.of(desk.view().get()).lines();
        boolean canHeal = actions.anything() && lines.stream().anyMatch(InjectedFaults.Line::canHeal);
        if (heal.isFocused() && !canHeal) {
            home.requestFocus(); // The focus would otherwise pass to a node, and select it.
        }
        faults.show(lines);
        Visibility.show(!lines.isEmpty(), faultRow);
        Visibility.show(canHeal, heal);
        pseudoClassStateChanged(FAULTY, !lines.isEmpty());
    }

    /** Lets the inspector cover the tokens of the election that is on show. */
    void preferInspector() {
        tokensInFront = false;
    }

    void focusInspector() {
        if (inspector != null && lower.shows(inspector.node())) {
            inspector.focus();
        }
    }

    /** The focus leaves the ring, because a focused node is a selected node. */
    void closeInspector() {
        home.requestFocus();
        desk.selectedNode().set(Uid.NOBODY);
    }

    /** The inspector starts closed, so it is built on first use, which keeps it out of the app's start-up time. */
    private Inspector inspector() {
        if (inspector == null) {
            inspector = new Inspector(desk, actions, this::closeInspector);
        }
        return inspector;
    }
}
