package org.gavel.desktop.screens.cluster;

import javafx.scene.Node;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.screens.election.StoryPanel;
import org.gavel.desktop.ui.BidPanel;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.identity.Uid;

/**
 * The column beside the ring. The bid panel is at the top. Below it is the inspector or an election's tokens, whichever
 * was asked for last, or else the machines and the Activity list.
 */
final class SidePanel extends VBox {

    /** Below this height, in font sizes, the machines would leave no room for the Activity list. */
    private static final double MACHINES_FROM_EM = 12;

    private final Desk desk;
    private final BidPanel bids;
    private final StoryPanel election;
    private final NodeActions actions;
    private final Node home;

    private final ActivityModel activityModel = new ActivityModel();
    private final ActivityCard activity;
    private final MachinesCard machines = new MachinesCard();
    private final VBox overview = new VBox(machines);

    private final Deck lower = new Deck();
    private Inspector inspector;
    private Node inFlight;
    private boolean hadTokens;
    private boolean tokensInFront;

    /**
     * Creates the panel.
     *
     * @param home receives the keyboard focus when the user closes the inspector
     */
    SidePanel(Desk desk, BidPanel bids, StoryPanel election, NodeActions actions, Node home) {
        this.desk = desk;
        this.bids = bids;
        this.election = election;
        this.actions = actions;
        this.home = home;
        setId(ClusterIds.SIDE);
        getStyleClass().add("cluster-side");
        setMinHeight(0);

        activity = new ActivityCard(desk);
        overview.getStyleClass().add("side-overview");
        overview.getChildren().add(activity.node());
        VBox.setVgrow(activity.node(), Priority.ALWAYS);
        Node card = bids.build(desk);
        if (card instanceof Region region) {
            region.setMinHeight(USE_PREF_SIZE);
        }

        VBox.setVgrow(lower, Priority.ALWAYS);
        getChildren().addAll(card, lower);
    }

    void absorb(Tick tick) {
        activityModel.absorb(tick);
        actions.killedLeaders().onTick(tick.view());
    }

    /** Apart from the tokens of an election, the panel shows the present. */
    void show(String auctionInFocus) {
        ClusterView present = desk.view().get();

        actions.killedLeaders().onShown(present, election.isPresenting());
        if (election.wantsSide() != hadTokens) {
            hadTokens = election.wantsSide();
            tokensInFront = hadTokens;
        }
        NodeView selected = present.node(desk.selectedNode().get()).orElse(null);
        if (hadTokens && (tokensInFront || selected == null)) {
            lower.show(election.side());
        } else if (selected != null) {
            inspector().show(selected, present, auctionInFocus);
            lower.show(inspector.node());
        } else if (inFlight != null) {
            lower.show(inFlight);
        } else {
            activity.show(activityModel.entries(
                    present,
                    desk.board().get(),
                    bids.bids(bids.auctionId()),
                    desk.userFaults().notToldBy(present.episodes()),
                    new StoryLines(desk.past().stories().all(), bids.auctionId())));
            if (lower.getHeight() < MACHINES_FROM_EM * desk.letters().get()) {
                Visibility.show(false, machines);
            } else {
                machines.show(present, auctionInFocus);
            }
            lower.show(overview);
        }
    }

    /** Puts this card in the place of the machines and the Activity list. Null brings them back. */
    void showInFlight(Node card) {
        inFlight = card;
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
