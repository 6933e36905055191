package org.gavel.desktop.screens.cluster;

import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.gavel.desktop.feed.SimulationControls;
import org.gavel.desktop.feed.steps.PausedInstant;
import org.gavel.desktop.feed.steps.StepReport;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.screens.election.StoryPanel;
import org.gavel.desktop.screens.election.UserActivity;
import org.gavel.desktop.screens.power.PowerPanel;
import org.gavel.desktop.screens.ring.RingPane;
import org.gavel.desktop.screens.steps.StepPanel;
import org.gavel.desktop.ui.BidPanel;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Fxml;
import org.gavel.desktop.ui.Screen;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.identity.Uid;

/**
 * The Cluster screen. A slot of fixed height is above the ring, and the side panel is beside it. The slot shows a step,
 * a power cut, a story, the news or the guide.
 */
public final class ClusterScreen implements Screen {
    private static final PseudoClass NARROW = PseudoClass.getPseudoClass("narrow");
    private static final PseudoClass LOW = PseudoClass.getPseudoClass("low");
    /** Below this width, in font sizes, the side panel and the gaps shrink to leave room for the ring. */
    private static final double NARROW_BELOW_EM = 88;
    /** Below this height, in font sizes, the bid panel shrinks to leave room for the card below it. */
    private static final double LOW_BELOW_EM = 54;
    /** Below this width, in font sizes, the slot also spans the side panel, because its cards would not fit. */
    private static final double SLOT_SPANS_BELOW_EM = 62;
    /** These two are the room that the cards have in the smallest window at the default font size. */
    private static final double WIDTH_MIN_EM = 65;

    private static final double WINDOW_HEIGHT_MIN_EM = 48;
    /** The app learns of a fault within this time. */
    private static final long FAULT_NOTICED_MS = 3_000;
    /** An election's result covers a warning for this long at most. */
    private static final long WARNING_WAITS_MS = 60_000;

    private final BidPanel bids;
    private Desk desk;
    private NodeActions actions;
    private StoryPanel election;
    private PowerPanel power;
    private Guide guide;
    private CheckDialog check;
    private NewsCard news;
    private News.Urgency urgency = News.Urgency.CALM;
    private RingCard ringCard;
    private RingPane ring;
    private SidePanel side;
    private EmptyState empty;
    /** This is built when a simulation is first paused. */
    private StepPanel steps;
    /** This is null unless the screen shows the steps of a paused simulation. */
    private PausedInstant instant;

    private StackPane root;
    private ClusterView presented = ClusterView.EMPTY;
    private int alive;
    private boolean visible;
    /** The user has asked for the guide, so it covers a result card until something new happens. */
    private boolean guideInFront;

    @FXML
    private VBox content;

    @FXML
    private HBox columns;

    @FXML
    private VBox main;

    @FXML
    private Deck slot;

    /** Creates the screen with the card that it shows beside the ring. */
    public ClusterScreen(BidPanel bids) {
        this.bids = bids;
    }

    @Override
    public ScreenId id() {
        return ScreenId.CLUSTER;
    }

    @Override
    public Parent build(Desk itsDesk) {
        desk = itsDesk;
        root = Fxml.load(this, "cluster.fxml");
        actions = new NodeActions(desk, uid -> guide.onKilled(uid));
        election = StoryPanel.forCluster(desk);
        desk.past().playIn(election);
        power = new PowerPanel(desk);
        guide = new Guide(desk, bids, actions);
        news = new NewsCard(desk, actions, this::openGuide);
        check = new CheckDialog(desk);
        ringCard = new RingCard(
                desk,
                actions,
                power,
                desk.selectedNode()::set,
                () -> check.open(bids.auctionId()),
                election::dismissResult);
        ring = ringCard.ring();
        side = new SidePanel(desk, bids, election, actions, root);
        empty = new EmptyState(desk, actions);
        main.getChildren().add(ringCard.node());
        columns.getChildren().add(side);
        root.getChildren().add(empty.node());
        root.layoutBoundsProperty().addListener((property, before, now) -> fit());
        desk.letters().addListener((property, before, now) -> fit());
        desk.preferences().addListener((property, before, now) -> dress(now));
        desk.ringFontPx()
                .addListener((property, before, now) -> dress(desk.preferences().get()));
        desk.selectedNode().addListener((property, before, now) -> onSelected(now));
        dress(desk.preferences().get());
        draw();
        return root;
    }

    private void dress(Preferences preferences) {
        ring.dress(desk.ringFontPx().get(), preferences.reducedMotion());
    }

    private void fit() {
        int em = fontPx();
        content.setStyle(em < desk.letters().get() ? "-fx-font-size: " + em + "px;" : "");
        boolean low = root.getHeight() < LOW_BELOW_EM * em;
        root.pseudoClassStateChanged(NARROW, root.getWidth() < NARROW_BELOW_EM * em);
        root.pseudoClassStateChanged(LOW, low);
        VBox slotHome = root.getWidth() < SLOT_SPANS_BELOW_EM * em ? content : main;
        if (slot.getParent() != slotHome) {
            slotHome.getChildren().add(0, slot);
        }
        bids.compact(low || instant != null);
        election.setFontSize(em);
        power.setFontSize(em);
    }

    /**
     * Returns the font size of the cards. A large font grows only as far as the window has room, because the cards
     * would otherwise crowd out the ring. The window's height counts, so that a banner does not change the size.
     */
    private int fontPx() {
        double height =
                root.getScene() == null ? root.getHeight() : root.getScene().getHeight();
        int fitting = (int) Math.min(root.getWidth() / WIDTH_MIN_EM, height / WINDOW_HEIGHT_MIN_EM);
        return Math.min(desk.letters().get(), Math.max(Preferences.FONT_PX, fitting));
    }

    // ---------------------------------------------------------------- following the cluster

    @Override
    public void onTick(Tick tick) {
        if (tick.reset()) {
            election.reset();
            guide.reset();
            if (instant == null) {
                ringCard.reset();
            }
        }
        power.onTick(tick);
        check.onTick(tick);
        side.absorb(tick);
        election.follow(new UserActivity(
                bids.sent(),
                desk.userFaults().requests(),
                desk.board().get().stream().anyMatch(BoardLine::bidding)));
        if (visible) {
            if (instant == null) {
                ring.absorb(tick);
            }
            present(tick.view());
        } else {
            election.observe(tick.view());
            guide.update(tick.view());
        }
    }

    private void present(ClusterView live) {
        election.update(desk.past().stories());
        presented = election.present(live);
        // The manager of a starting cluster hands over to each higher ID that joins, which must not hide the guide.
        boolean startingUp = guide.isAtStart() && election.isWithoutFailure();
        boolean wasStepping = instant != null;
        followSimulation();
        if ((power.isWanted() || startingUp || instant != null) && election.wantsSlot() && !election.isRequested()) {
            // Another card covers the captions, so the ring must not play the election.
            election.skip();
            election.dismissResult();
            presented = election.present(live);
        }
        guide.update(presented);
        draw();
        if (instant != null && !wasStepping) {
            slot.applyCss();
            steps.focus();
        }
    }

    /** A pause leaves an election's replay on show until it ends, or until the user makes a step. */
    private void followSimulation() {
        boolean wasStepping = instant != null;
        instant = desk.feed()
                .simulation()
                .flatMap(SimulationControls::instant)
                .filter(now -> !presented.nodes().isEmpty() && !election.isRequested())
                .filter(now -> wasStepping || !election.isPresenting() || !(now.report() instanceof StepReport.Paused))
                .orElse(null);
        if (wasStepping != (instant != null)) {
            if (steps == null) {
                steps = new StepPanel(desk, ring);
            }
            steps.hide();
            ring.showBidders(wasStepping);
            side.showInFlight(wasStepping ? null : steps.side());
            ring.rest();
            fit();
        }
    }

    @Override
    public boolean controlsSimulation() {
        return instant != null;
    }

    private void draw() {
        boolean nobody = presented.nodes().isEmpty();
        Visibility.show(nobody, empty.node());
        content.setVisible(!nobody);
        if (nobody) {
            empty.refresh();
            return;
        }
        slot.show(instant == null ? slotCard() : steps.slot());
        ringCard.show(presented, bids.auctionId(), election.groupOfResult().filter(any -> slot.shows(election.slot())));
        ringCard.markPast(election.shownMs(), election.side());
        side.show(ringCard.chosen());
        if (instant != null) {
            steps.show(instant, presented, ringCard.chosen());
        }
    }

    private Node slotCard() {
        News.Urgency before = urgency;
        urgency = news.show(election.summary(ringCard.chosen()), guide.isPossible());
        boolean fault = urgency == News.Urgency.FAULT;
        int aliveBefore = alive;
        alive = desk.view().get().alive();
        if (fault && before != urgency || alive < aliveBefore) {
            // An earlier result would read as the consequence of this fault.
            election.dismissResultAfter(FAULT_NOTICED_MS);
        } else if (urgency == News.Urgency.WARNING) {
            election.dismissResultAfter(WARNING_WAITS_MS);
        }
        guideInFront &= guide.isWanted()
                && urgency.compareTo(before) <= 0
                && !election.isPresenting()
                && !presented.power().isCut();
        if (guideInFront) {
            return guide.node();
        }
        if (election.isRequested()) {
            return election.slot();
        }
        if (power.isWanted()
                && (!fault || presented.power().isCut() || presented.power().isStarting())) {
            return power.card();
        }
        if (election.wantsSlot() && (election.isPresenting() || !fault)) {
            return election.slot();
        }
        return guide.isWanted() && urgency == News.Urgency.CALM ? guide.node() : news;
    }

    @Override
    public void shown() {
        visible = true;
        present(desk.view().get());
        // Without this the header's first button would have the focus, and the arrow keys would not reach the ring.
        Node figure = ring.figure(desk.selectedNode().get());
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

    // ---------------------------------------------------------------- following the user

    private void onSelected(Uid uid) {
        ring.select(uid);
        side.preferInspector();
        side.show(ringCard.chosen());
    }

    private void openGuide() {
        desk.preferences().set(desk.preferences().get().withGuideHidden(false));
        guideInFront = true;
        desk.past().expectNothing();
        if (election.isRequested()) {
            election.skip();
            present(desk.view().get());
        }
        draw();
        if (slot.shows(guide.node())) {
            // The guide's buttons can take the focus only once they have their skins.
            slot.applyCss();
            guide.focus();
        }
    }

    @Override
    public boolean onKey(KeyEvent event) {
        if (presented.nodes().isEmpty()) {
            return false;
        }
        if (instant == null ? election.onKey(event) : steps.onKey(event)) {
            return true;
        }
        if (event.isShiftDown()) {
            return false;
        }
        Node focus = root.getScene().getFocusOwner();
        Uid selected = desk.selectedNode().get();
        boolean onFigure = focus != null && focus == ring.figure(selected);
        boolean walks = focus == root
                || instant != null
                        && (Visibility.isWithin(focus, steps.slot()) || Visibility.isWithin(focus, steps.side()))
                || Visibility.isWithin(focus, ringCard.node());
        return switch (event.getCode()) {
            case RIGHT, DOWN -> when(walks, () -> ring.walk(1));
            case LEFT, UP -> when(walks, () -> ring.walk(-1));
            case K -> when(true, () -> actions.performOnSelected(NodeAction.KILL));
            case R -> when(true, () -> actions.performOnSelected(NodeAction.RESTART));
            case SPACE -> when(onFigure, () -> actions.performOnSelected(NodeAction.PAUSE));
            case ENTER -> when(onFigure, this::enterInspector);
            case ESCAPE -> when(!selected.isNobody(), side::closeInspector);
            case B -> when(takesBids(), bids::focusAmount);
            case P ->
                when(
                        desk.feed().simulation().isPresent(),
                        () -> desk.feed().simulation().ifPresent(controls -> controls.paused(true)));
            case G -> when(guide.isPossible(), this::openGuide);
            default -> false;
        };
    }

    private static boolean when(boolean applies, Runnable action) {
        if (applies) {
            action.run();
        }
        return applies;
    }

    private boolean takesBids() {
        return actions.anything()
                && desk.board().get().stream()
                        .anyMatch(line -> line.auctionId().equals(bids.auctionId())
                                && !line.next().isEmpty());
    }

    private void enterInspector() {
        side.preferInspector();
        side.show(ringCard.chosen());
        side.focusInspector();
    }
}
