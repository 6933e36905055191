package org.gavel.desktop.screens.cluster;

import atlantafx.base.controls.Spacer;
import java.util.List;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Circle;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.GroupView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.screens.ring.NodeFigure;
import org.gavel.desktop.screens.ring.RingPane;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.NotesMenu;
import org.gavel.desktop.ui.Screen;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.desktop.ui.glossary.GlossaryTerm;
import org.gavel.protocol.identity.Uid;

/** The Cluster screen: the ring on the left, the inspector on the right, the last events below. */
public final class ClusterScreen implements Screen {
    /** Below this height, in font sizes, the ring needs the room of what stands below it. */
    private static final double EVENTS_FROM_EM = 50;
    /** Below this width of the card the legend stands alone. */
    private static final double KEYS_FROM_WIDTH = 640;
    private static final double NARROW_BELOW_EM = 82;
    private static final double GAP = 16;
    private static final String LOOK = "Arrow keys: select · Enter: inspect";

    private Desk desk;
    private NodeActions actions;
    private RingPane ring;
    private Inspector inspector;
    private PowerMenu power;
    private EmptyState empty;
    private EventsCard events;
    private AuctionsCard auctions;
    private BelowRing below;
    private ElectionLine election;
    private final Label keys = Labels.untruncated(LOOK, "subtle");
    private StackPane root;
    private BorderPane content;
    private ContextMenu menu;
    private boolean visible;
    private boolean chosen;

    @Override
    public ScreenId id() {
        return ScreenId.CLUSTER;
    }

    @Override
    public Parent build(Desk itsDesk) {
        desk = itsDesk;
        actions = new NodeActions(desk);
        ring = new RingPane(this::choose);
        ring.addEventHandler(ContextMenuEvent.CONTEXT_MENU_REQUESTED, this::onMenu);
        inspector = new Inspector(actions, desk.past());
        empty = new EmptyState(desk);
        events = new EventsCard(desk.past());
        auctions = new AuctionsCard(desk);
        below = new BelowRing(desk, auctions, events);
        content = new BorderPane(ringCard(), null, inspector, below, null);
        BorderPane.setMargin(inspector, new Insets(0, 0, 0, GAP));
        BorderPane.setMargin(below, new Insets(GAP, 0, 0, 0));
        content.getStyleClass().add("cluster-content");
        root = new StackPane(content, empty);
        root.getStyleClass().add("cluster-screen");
        root.heightProperty().addListener((property, before, now) -> fit());
        root.widthProperty().addListener((property, before, now) -> fit());
        desk.preferences().addListener((property, before, now) -> dress(now));
        desk.letters().addListener((property, before, now) -> fit());
        desk.selectedNode().addListener((property, before, now) -> onSelected(now));
        desk.selectedAuction().addListener((property, before, now) -> onAuction(now));
        dress(desk.preferences().get());
        showState(ClusterView.EMPTY);
        return root;
    }

    private void narrow(boolean isNarrow) {
        if (isNarrow != root.getStyleClass().contains("narrow")) {
            root.getStyleClass().setAll(isNarrow ? List.of("cluster-screen", "narrow") : List.of("cluster-screen"));
        }
    }

    private void dress(Preferences preferences) {
        ring.dress(preferences.fontPx(), preferences.reducedMotion());
        fit();
    }

    private void fit() {
        narrow(root.getWidth() < NARROW_BELOW_EM * desk.letters().get());
        // Small letters make no small figures, and whoever wants large ones wants a large ring.
        double em = Math.max(Preferences.FONT_PX, desk.preferences().get().fontPx());
        below.fit(root.getHeight() < EVENTS_FROM_EM * em * em / Preferences.FONT_PX);
    }

    private Node ringCard() {
        Label title = Labels.untruncated("Ring", "title");
        Label note = Labels.of("Arrows point to each node's successor", "subtle", "subtitle");
        GlossaryTerm.attach(note, "successor");
        power = new PowerMenu(desk, actions);
        MenuButton export = new MenuButton("Export");
        export.setId(Ids.Cluster.EXPORT);
        export.setMinWidth(Region.USE_PREF_SIZE);
        NotesMenu.addTo(export, desk);
        HBox head = new HBox(title, note, new Spacer(), export, power);
        head.setAlignment(Pos.BASELINE_LEFT);
        head.getStyleClass().add("card-head");
        FlowPane legend = new FlowPane();
        legend.getStyleClass().add("legend");
        legend.setAlignment(Pos.CENTER_LEFT);
        for (String[] entry : new String[][] {{"lead", "leader", ""}, {"follow", "idle / follower", "follower"}, {"elect", "electing", "election"}, {"suspect", "suspected", "suspected"},
            {"dead", "dead", ""}}) {
            Circle circle = new Circle(5);
            circle.getStyleClass().addAll("legend-dot", entry[0]);
            Label word = new Label(entry[1], circle);
            word.setMinWidth(Region.USE_PREF_SIZE);
            word.getStyleClass().add("subtle");
            GlossaryTerm.attach(word, entry[2]);
            legend.getChildren().add(word);
        }
        HBox.setHgrow(legend, Priority.ALWAYS);
        HBox foot = new HBox(legend, keys);
        foot.getStyleClass().add("ring-foot");
        VBox.setVgrow(ring, Priority.ALWAYS);
        ring.widthProperty().addListener((property, before, now) -> {
            Visibility.show(now.doubleValue() >= KEYS_FROM_WIDTH, keys);
            double gaps = head.getInsets().getLeft() + head.getInsets().getRight() + head.getSpacing() * head.getChildren().size();
            Visibility.show(now.doubleValue() >= title.prefWidth(-1) + note.prefWidth(-1) + power.prefWidth(-1) + export.prefWidth(-1) + gaps, note);
        });
        election = new ElectionLine(desk.past());
        VBox card = new VBox(head, election, ring, foot);
        card.getStyleClass().addAll("card", "ring-card");
        card.setMinSize(0, 0);
        return card;
    }

    // ---------------------------------------------------------------- what the window brings

    @Override
    public void onTick(Tick tick) {
        if (tick.reset()) {
            chosen = false;
        }
        events.show(tick, visible);
        if (!visible) {
            return;
        }
        showState(tick.view());
    }

    private void showState(ClusterView view) {
        boolean nobody = view.nodes().isEmpty();
        empty.setVisible(nobody);
        content.setVisible(!nobody);
        if (nobody) {
            empty.refresh();
            return;
        }
        if (!chosen && (desk.selectedNode().get().isNobody() || view.node(desk.selectedNode().get()).isEmpty())) {
            view.nodes().stream().filter(node -> node.role() == Role.INM).findFirst().or(() -> view.nodes().stream().findFirst())
                .ifPresent(node -> desk.selectedNode().set(node.uid()));
        }
        keys.setText(actions.anything() ? LOOK + " · K: kill" : LOOK);
        power.show(view);
        auctions.mode(desk.feed().mode());
        ring.show(view, desk.selectedAuction().get(), desk.board().get());
        election.show(view.elections());
        inspector.show(desk.selectedNode().get(), view);
    }

    @Override
    public void shown() {
        visible = true;
        showState(desk.view().get());
        events.draw(desk.view().get());
        // Not the first button of the top bar: arrows and letters go on where the person was.
        NodeFigure figure = chosen ? ring.figure(desk.selectedNode().get()) : null;
        (figure == null ? root : figure).requestFocus();
    }

    @Override
    public void hidden() {
        visible = false;
        ring.rest();
    }

    @Override
    public void close() {
        ring.rest();
    }

    // ---------------------------------------------------------------- what the person does

    private void choose(Uid uid) {
        chosen = true;
        desk.selectedNode().set(uid);
    }

    private void onSelected(Uid uid) {
        ring.select(uid);
        inspector.show(uid, desk.view().get());
    }

    /** Its group lights up, and the inspector looks at its active. */
    private void onAuction(String auctionId) {
        ClusterView view = desk.view().get();
        view.group(auctionId).map(GroupView::active).filter(active -> view.node(active).isPresent()).ifPresent(this::choose);
        if (visible) {
            showState(view);
        }
    }

    private void onMenu(ContextMenuEvent event) {
        NodeView node = desk.view().get().node(desk.selectedNode().get()).orElse(null);
        if (menu != null) {
            menu.hide();
        }
        boolean onFigure = node != null && (event.isKeyboardTrigger() || event.getTarget() instanceof Node at && Visibility.isWithin(at, ring.figure(node.uid())));
        if (onFigure) {
            menu = actions.menu(node);
            menu.show(ring.figure(node.uid()), event.getScreenX(), event.getScreenY());
            event.consume();
        }
    }

    @Override
    public boolean onKey(KeyEvent event) {
        if (desk.view().get().nodes().isEmpty() || event.isShiftDown()) {
            return false;
        }
        Uid selected = desk.selectedNode().get();
        Node focusOwner = root.getScene().getFocusOwner();
        boolean onRing = focusOwner instanceof NodeFigure;
        // In the table arrows and Enter are its own.
        if (event.getCode().isNavigationKey() && (Visibility.isWithin(focusOwner, auctions) || !Visibility.isWithin(focusOwner, root))) {
            return false;
        }
        switch (event.getCode()) {
            case RIGHT, DOWN -> ring.walk(1);
            case LEFT, UP -> ring.walk(-1);
            case K -> actions.perform(NodeAction.KILL, selected);
            case R -> actions.perform(NodeAction.RESTART, selected);
            case ENTER -> {
                if (!onRing) {
                    return false;
                }
                inspector.enter();
            }
            case SPACE -> {
                if (!onRing) {
                    return false;
                }
                actions.perform(NodeAction.PAUSE, selected);
            }
            default -> {
                return false;
            }
        }
        return true;
    }
}
