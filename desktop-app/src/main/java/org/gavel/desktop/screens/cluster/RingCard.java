package org.gavel.desktop.screens.cluster;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuButton;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.InjectedFaults;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.election.ElectionScene;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.power.PowerPanel;
import org.gavel.desktop.screens.ring.RingLegend;
import org.gavel.desktop.screens.ring.RingPane;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.NotesMenu;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.identity.Uid;

/** The card around the ring, with its buttons, its context menu, the votes and the legend. */
final class RingCard {
    private static final PseudoClass PAST = PseudoClass.getPseudoClass("past");
    /** The buttons lose their words step by step, to leave room for the tabs. */
    private static final PseudoClass FULL = PseudoClass.getPseudoClass("full");

    private static final PseudoClass TIGHT = PseudoClass.getPseudoClass("tight");
    private static final PseudoClass TINY = PseudoClass.getPseudoClass("tiny");

    /** These are widths of the card, in font sizes of its buttons. */
    private static final double RESTART_FITS_FROM_EM = 82;

    private static final double TIGHT_BELOW_EM = 68;
    private static final double TINY_BELOW_EM = 44;
    /** In a narrower card, the tabs would lose their names. They get a row of their own, and the legend makes room. */
    private static final double TABS_APART_BELOW_EM = 38;
    /** Once there is an auction, its logs are worth a ring that has only this share of its comfortable width. */
    private static final double RING_SHARE_WITH_AUCTION = 0.8;
    /** A lower card gives all its room to the ring. */
    private static final double LEGEND_FROM_PX = 345;

    private final Desk desk;
    private final PowerPanel power;
    private final NodeActions actions;
    private final Runnable dismissResult;
    private final RingPane ring;
    private final RingLegend legend;
    private final VBox root;
    private final FaultMenu faultMenu;
    private final AddNodeMenu add;
    private final FocusTabs tabs = new FocusTabs(this::choose);
    private final HBox tabsRow = new HBox();
    private final DeliveriesPanel deliveries;
    private final VotesPanel votes;
    private final YieldingRows yielding = new YieldingRows();
    private String inFocus = "";
    private ContextMenu menu;
    private boolean managerChosen;
    private String besideRing = "";
    /** The group whose result card is above the ring. It keeps the focus until another group takes it. */
    private Optional<String> ofResult = Optional.empty();

    @FXML
    private HBox tools;

    @FXML
    private HBox right;

    @FXML
    private MenuButton export;

    RingCard(
            Desk desk,
            NodeActions actions,
            PowerPanel power,
            Consumer<Uid> select,
            Runnable checkAuction,
            Runnable dismissResult) {
        this.dismissResult = dismissResult;
        this.desk = desk;
        this.power = power;
        this.actions = actions;
        root = Fxml.load(this, "ring-card.fxml");
        ring = new RingPane(select, desk.clock());
        ring.addEventHandler(ContextMenuEvent.CONTEXT_MENU_REQUESTED, this::onMenu);
        ring.onRestart(this::canRestart, uid -> actions.perform(NodeAction.RESTART, uid));
        faultMenu = new FaultMenu(desk, actions, checkAuction);
        add = new AddNodeMenu(desk, actions);
        right.getChildren().addAll(0, List.of(faultMenu, add));
        tools.getChildren().add(0, tabs);
        ring.showMachines();
        deliveries = new DeliveriesPanel(desk, actions);
        votes = new VotesPanel(this::openLog, deliveries);
        HBox body = new HBox(ring, votes);
        body.setMinSize(0, 0);
        body.setPrefSize(0, 0);
        HBox.setHgrow(ring, Priority.ALWAYS);
        VBox.setVgrow(body, Priority.ALWAYS);
        legend = new RingLegend(ring);
        tabsRow.getStyleClass().add("ring-tools");
        Visibility.show(false, tabsRow);
        root.getChildren().addAll(tabsRow, body, legend);

        root.heightProperty().addListener(change -> fitLegend());
        root.widthProperty().addListener(change -> fitTools());
        desk.preferences().addListener(change -> fitLegend());
        NotesMenu.addTo(export, desk);
        right.getChildren().add(2, power.buttons());
    }

    private void fitLegend() {
        int fontPx = desk.preferences().get().fontPx();
        Visibility.show(
                RingLegend.fits(root.getHeight(), fontPx) && root.getHeight() >= LEGEND_FROM_PX && !tabsRow.isVisible(),
                legend);
    }

    Node node() {
        return root;
    }

    RingPane ring() {
        return ring;
    }

    /** Returns the auction that the user has put in focus, or an empty string for the manager's group. */
    String chosen() {
        return managerChosen ? "" : besideRing;
    }

    void reset() {
        managerChosen = false;
        yielding.clear();
    }

    private void moveFocusTo(String auctionId) {
        if (ofResult.filter(group -> !group.equals(auctionId)).isPresent()) {
            dismissResult.run();
        }
    }

    private void choose(String auctionId) {
        moveFocusTo(auctionId);
        managerChosen = auctionId.isEmpty();
        if (!managerChosen) {
            desk.selectedAuction().set(auctionId);
        }
    }

    /**
     * Draws the cluster.
     *
     * @param auctionId the auction beside the ring, or an empty string
     * @param result the group whose result card is on show
     */
    void show(ClusterView presented, String auctionId, Optional<String> result) {
        if (!managerChosen && !auctionId.isEmpty() && !auctionId.equals(besideRing)) {
            moveFocusTo(auctionId);
        }
        ofResult = result;
        Visibility.show(actions.anything(), faultMenu);
        Visibility.show(actions.anything() && desk.feed().nodes().whyNoStart().isEmpty(), add);
        besideRing = auctionId;
        ring.showPartition(InjectedFaults.of(presented).partition());
        ring.show(presented, result.orElse(chosen()), desk.board().get());
        ElectionScene scene = presented.elections().scene();
        inFocus = scene.isShown() ? scene.auctionId() : result.orElse(chosen());
        tabs.show(desk.board().get(), auctionId, inFocus, presented.accounts());
        votes.show(yielding.addTo(VotesModel.of(presented, inFocus, money(presented, inFocus)), presented, inFocus));
        votes.offerDeliveries(!inFocus.isEmpty());
        if (deliveries.isVisible()) {
            deliveries.show(presented, inFocus, money(presented, inFocus));
        }
        fitTools();
    }

    /** Marks this card, and another one, as a replay of this time. Without a time, they show the present. */
    void markPast(OptionalLong shownMs, Node other) {
        shownMs.ifPresent(thenMs -> ring.dateReplay(desk.view().get().nowMs() - thenMs));
        root.pseudoClassStateChanged(PAST, shownMs.isPresent());
        other.pseudoClassStateChanged(PAST, shownMs.isPresent());
    }

    private void openLog(long index) {
        ClusterView view = desk.view().get();
        WholeLog log = new WholeLog(view.accounts().inFocus(inFocus), view, money(view, inFocus));
        new WholeLogDialog(desk, log).open(index);
    }

    private MoneyFormat money(ClusterView view, String auctionId) {
        return desk.board().get().stream()
                .filter(line -> line.auctionId().equals(auctionId))
                .map(BoardLine::money)
                .findFirst()
                .orElseGet(() -> MoneyFormat.of(view, auctionId));
    }

    private void fitTools() {
        double widthEm = root.getWidth() / add.getFont().getSize();
        boolean known = widthEm > 0;
        root.pseudoClassStateChanged(FULL, power.offersRestart() && widthEm < RESTART_FITS_FROM_EM);
        root.pseudoClassStateChanged(TIGHT, known && widthEm < TIGHT_BELOW_EM);
        root.pseudoClassStateChanged(TINY, known && widthEm < TINY_BELOW_EM);
        Pane tabsHome = known && widthEm < TABS_APART_BELOW_EM ? tabsRow : tools;
        if (tabs.getParent() != tabsHome) {
            tabsHome.getChildren().add(0, tabs);
            Visibility.show(tabsHome == tabsRow, tabsRow);
            fitLegend();
        }
        double share = besideRing.isEmpty() ? 1 : RING_SHARE_WITH_AUCTION;
        votes.fit(!known || widthEm - VotesPanel.WIDTH_EM >= share * ring.readableWidthEm());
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
