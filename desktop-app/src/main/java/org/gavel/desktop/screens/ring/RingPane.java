package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.animation.AnimationTimer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.css.PseudoClass;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Group;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.MachineView;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Partition;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.ElectionScene;
import org.gavel.desktop.model.election.Exchange;
import org.gavel.desktop.model.faults.DeposedLeader;
import org.gavel.desktop.model.faults.Split;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Motion;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.text.Durations;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.GroupMember;

/**
 * Draws a {@link ClusterView} as a ring. A tick changes only what differs from the last one. A frame only moves the
 * messages in flight, and the frame timer runs only while there are any. Heartbeats never end, so they do not start it,
 * and move with the ticks instead.
 */
public final class RingPane extends Pane {
    static final String STYLE_SHEET = RingPane.class.getResource("ring.css").toExternalForm();

    /** A longer title of an auction is shortened beside a node. */
    private static final int TITLE_MAX = 18;

    private static final PseudoClass CROWDED = PseudoClass.getPseudoClass("crowded");
    /** A ring needs this width in font sizes, and more for each node and for each further side of a partition. */
    private static final double READABLE_EM = 31;

    private static final double READABLE_PER_NODE_EM = 0.5;
    private static final double READABLE_PER_SIDE_EM = 9;
    private static final double REPLAY_MARGIN = 10;

    /** The kinds of node and the other marks that are in the picture. */
    record OnShow(Set<Kind> kinds, Set<Mark> marks) {}

    /** Everything that the geometry depends on. */
    private record Room(List<List<Uid>> sides, double width, double height, double fontPx, boolean hasBidders) {}

    private final Consumer<Uid> select;
    private final AppClock clock;

    private final ArrowLayer links = new ArrowLayer();
    private final PartitionLayer cuts = new PartitionLayer();
    private final Group figureLayer = new Group();
    private final PulseLayer pulses = new PulseLayer();
    private final BidderLayer bidders = new BidderLayer();
    private final TransferLayer transfers = new TransferLayer(bidders);
    private final Group backdrop = new Group(cuts, pulses.lines(), links, transfers.lines(), figureLayer);
    private final ProbeLayer probes = new ProbeLayer();
    private final RingCentre centre = new RingCentre();
    /** The style sheet hides this where a bid panel shows the auction. */
    private final Group middle = new Group(centre);

    private final BidLayer bids = new BidLayer(bidders);
    private final TokenLayer tokens = new TokenLayer();
    private final Pill replay = new Pill();
    private String replayAge = "";
    private final Map<Uid, NodeFigure> figures = new HashMap<>();

    private final ObjectProperty<OnShow> onShow = new SimpleObjectProperty<>(new OnShow(Set.of(), Set.of()));
    /** The arrows appear while the nodes glide to the places that they join. */
    private final Motion fade;

    private final AnimationTimer timer = new AnimationTimer() {
        @Override
        public void handle(long nowNs) {
            move();
        }
    };
    private ClusterView view = ClusterView.EMPTY;
    private List<BoardLine> board = List.of();
    private Partition partition = Partition.NONE;
    private String chosen = "";

    private Uid selected = Uid.NOBODY;
    private Predicate<Uid> restartable = uid -> false;
    private Consumer<Uid> restart = uid -> {};
    private double fontPx = Preferences.FONT_PX;
    private boolean still;
    private boolean machines;
    private boolean showsBidders = true;
    private Room room;
    private Seating seating;
    private boolean labelsStale;
    private boolean centreStale;
    private boolean animating;

    /** @param select receives the node that the user selects */
    public RingPane(Consumer<Uid> select, AppClock clock) {
        this.clock = clock;
        this.select = select;
        fade = new Motion(clock, Glide.DURATION_MS, links::setOpacity);
        setId(Ids.Cluster.RING);
        getStyleClass().add("ring");
        getStylesheets().add(STYLE_SHEET);
        middle.getStyleClass().add("ring-middle");
        setMinSize(0, 0);
        setPrefSize(0, 0);
        getChildren().addAll(backdrop, pulses, probes, middle, bidders, bids, tokens, transfers, replay);
        replay.setVisible(false);
        replay.setId(Ids.Cluster.REPLAY_MARK);
        getChildren().forEach(layer -> layer.setManaged(false));
        List.of(pulses.lines(), links, cuts, pulses, probes, bids, tokens, transfers, transfers.lines(), replay)
                .forEach(layer -> layer.setMouseTransparent(true));
    }

    /** Returns the ID of the Restart button beside a node. */
    public static String restartId(Uid node) {
        return "ring-restart-" + node;
    }

    /**
     * Applies the user's preferences.
     *
     * @param reducedMotion whether messages jump from place to place, and hearts and probes appear without moving
     */
    public void dress(double newFontPx, boolean reducedMotion) {
        fontPx = newFontPx;
        if (reducedMotion && !still) {
            rest();
        }
        still = reducedMotion;
        draw();
    }

    /** Offers a Restart button beside each crashed node for which a restart is possible. */
    public void onRestart(Predicate<Uid> possible, Consumer<Uid> action) {
        restartable = possible;
        restart = action;
    }

    /** Names each node's machine beside it, if there are several machines. */
    public void showMachines() {
        machines = true;
    }

    /** Sets whether bidders stand beside the ring. A paused simulation draws the senders of its datagrams itself. */
    public void showBidders(boolean shown) {
        showsBidders = shown;
    }

    /** Draws this partition with the next view. */
    public void showPartition(Partition newPartition) {
        partition = newPartition;
    }

    /** Takes the events of a tick, from which bids travel. After a jump in time, nothing is in flight. */
    public void absorb(Tick tick) {
        if (tick.reset()) {
            rest();
        } else {
            bids.absorb(tick.events(), clock.elapsedMs());
        }
    }

    /**
     * Shows a view.
     *
     * @param auctionId the auction in focus; empty for the manager's group
     * @param lines the titles, prices and clocks of the auctions
     */
    public void show(ClusterView newView, String auctionId, List<BoardLine> lines) {
        // The prices are frozen with the rest of the picture while a past election is played.
        if (!view.elections().scene().past() || !newView.elections().scene().past()) {
            board = lines;
        }
        view = newView;
        chosen = auctionId;
        draw();
    }

    /** Ends everything that moves. The next view starts the animation again. */
    public void rest() {
        figures.values().forEach(NodeFigure::rest);
        fade.finish();

        pulses.clear();
        bids.clear();
        setAnimating(false);
    }

    public void select(Uid uid) {
        selected = uid;
        figures.forEach((each, figure) -> figure.setSelected(each.equals(uid)));
    }

    /** Moves the focus by this many seats, or to the first seat if no node is selected. */
    public void walk(int by) {
        if (!figures.isEmpty()) {
            int seat =
                    seating.has(selected) ? Math.floorMod(seating.order().indexOf(selected) + by, figures.size()) : 0;
            figures.get(seating.order().get(seat)).requestFocus();
        }
    }

    /** Returns the figure of a node, or null if the node is not in the picture. */
    public NodeFigure figure(Uid uid) {
        return figures.get(uid);
    }

    /** Returns the width, in font sizes, below which the nodes' names no longer fit. */
    public double readableWidthEm() {
        int sides = room == null ? 1 : room.sides().size();
        return READABLE_EM + READABLE_PER_NODE_EM * figures.size() + READABLE_PER_SIDE_EM * (sides - 1);
    }

    ReadOnlyObjectProperty<OnShow> onShow() {
        return onShow;
    }

    boolean isAnimating() {
        return animating;
    }

    /** Labels are measured and placed in the layout pass, when their styles are known. */
    @Override
    protected void layoutChildren() {
        if (room == null || room.width() != getWidth() || room.height() != getHeight()) {
            draw();
            // The CSS pass of this frame is over, and the new lines would be drawn without their styles.
            applyCss();
        }
        placeCentre();
        if (labelsStale) {
            labelsStale = false;
            figureLayer.applyCss();
            List<Bounds> taken = new ArrayList<>(cuts.taken());
            taken.add(centreBounds());
            taken.addAll(bidders.places());
            if (replay.isVisible()) {
                taken.add(placeReplay());
            }
            for (Seating.Circle circle : seating.circles()) {
                List<NodeLabel> labels = circle.nodes().stream()
                        .map(uid -> figures.get(uid).label())
                        .toList();
                taken = new LabelPlacer(circle.layout(), labels, taken, links::crosses).place();
            }
            List<Bounds> names = new ArrayList<>(taken);
            names.remove(centreBounds());
            bidders.avoid(names.stream()
                    .filter(box -> !bidders.places().contains(box))
                    .toList());
            bids.avoid(taken, names);
            probes.avoid(taken);
            tokens.avoid(names);
            transfers.avoid(names);
            // A message that a label now covers must be hidden in this frame, not with the next tick.
            move();
        }
    }

    /** Says on the mark of a replay how long ago the step on show was. */
    public void dateReplay(long agoMs) {
        String age = ", "
                + (agoMs < 1_000
                        ? "just now"
                        : agoMs < 60_000 ? agoMs / 1_000 + " s ago" : Durations.clock(agoMs) + " min ago");
        if (!age.equals(replayAge)) {
            replayAge = age;
            placeReplay();
        }
    }

    /** The label takes the top left corner, unless the heading of a partition's side is there. */
    private Bounds placeReplay() {
        replay.dress("Slow-motion replay" + replayAge, "replay-label");
        replay.autosize();
        double y = REPLAY_MARGIN + replay.getHeight() / 2;
        replay.centreAt(REPLAY_MARGIN + replay.getWidth() / 2, seating.circles().size() > 1 ? getHeight() - y : y);
        return replay.getBoundsInParent();
    }

    private Bounds centreBounds() {
        return Visibility.isVisible(centre) ? centre.getBoundsInParent() : new BoundingBox(0, 0, 0, 0);
    }

    private void placeCentre() {
        if (centreStale && getScene() != null && getWidth() > 0) {
            centreStale = false;
            centre.place(seating.layout());
        }
    }

    private void draw() {
        Optional<Split> split = Split.of(view, partition);
        Focus focus = Focus.of(split.isPresent() ? asHeard(view) : view, chosen);
        Exchange exchange = view.elections().scene().exchange();
        List<BidderLayer.Figure> clients = BidderFigures.of(view, focus.auctionId());
        // A story needs its clients. Otherwise they give way where the nodes' names would no longer fit.
        boolean hasBidders = !exchange.clients().isEmpty()
                || showsBidders
                        && !clients.isEmpty()
                        && split.isEmpty()
                        && getWidth() >= (readableWidthEm() + BidderLayer.WIDTH_EM) * fontPx;
        Room now = new Room(sides(split), getWidth(), getHeight(), fontPx, hasBidders);
        if (!now.equals(room)) {
            boolean gliding = room != null
                    && room.width() == now.width()
                    && room.height() == now.height()
                    && !still
                    && getScene() != null
                    && Visibility.isVisible(this);
            if (gliding && !figures.isEmpty() && !room.sides().equals(now.sides())) {
                fade.play();
            }
            room = now;
            seat(gliding);
        }
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        Set<Mark> marks = EnumSet.noneOf(Mark.class);
        Map<Uid, Detection> detected = Detection.in(view);
        // The areas already explain why the sides of a partition miss each other.
        detected.values().removeIf(detection -> split.isPresent() && !detection.silent());
        pulses.show(focus, partition, seating, still, clock.elapsedMs(), marks);
        ElectionScene scene = view.elections().scene();
        GroupAccount account = view.accounts().inFocus(scene.isShown() ? scene.auctionId() : chosen);
        drawNodes(focus, account, detected, marks);
        figures.values().forEach(figure -> kinds.add(figure.kind()));
        if (seating.has(view.elections().scene().suspect())) {
            kinds.add(Kind.SUSPECTED);
        }
        boolean newText = centre.show(CentreText.of(view, chosen, board));
        centreStale |= newText;
        placeCentre();
        centre.setVisible(split.isEmpty());
        labelsStale |= replay.isVisible() != scene.past();
        replay.setVisible(scene.past());
        links.show(focus.view(), seating, marks);
        labelsStale |= bidders.show(
                hasBidders ? clients : List.of(), column(), seating.layout().em());
        transfers.show(exchange, seating);
        cuts.show(split, account, seating);
        probes.show(detected, focus, seating, marks);
        tokens.show(view, seating, centreBounds(), still, marks);
        bids.show(view, board, seating, still, marks);
        move();
        onShow.set(new OnShow(kinds, marks));
        // The centre is unmanaged, so its own request would stop at an ancestor whose layout is still pending.
        if (labelsStale || newText) {
            requestLayout();
        }
    }

    /** Returns the room of the bidders, at the right edge. */
    private Bounds column() {
        double em = RingLayout.fontFor(view.nodes().size(), room.height(), fontPx);
        double width = room.hasBidders() ? Math.min(BidderLayer.WIDTH_EM * em, room.width() / 4) : 0;
        return new BoundingBox(room.width() - width - (width > 0 ? REPLAY_MARGIN : 0), 0, width, room.height());
    }

    /** Returns the view in which every node that the app hears is alive, whatever the other side thinks of it. */
    public static ClusterView asHeard(ClusterView view) {
        List<NodeView> nodes = view.nodes().stream()
                .map(node -> Detection.isSilent(node) || node.cause() != DownCause.SILENT
                        ? node
                        : node.with(node.role(), node.auctionId(), NodeHealth.ALIVE, node.electing()))
                .toList();
        return view.with(nodes, view.elections());
    }

    /** Returns the nodes of each area. A node that belongs to no side is drawn with the largest. */
    private List<List<Uid>> sides(Optional<Split> split) {
        List<Uid> rest =
                new ArrayList<>(view.nodes().stream().map(NodeView::uid).toList());
        List<List<Uid>> sides = new ArrayList<>(List.of(rest));
        split.stream().flatMap(each -> each.sides().stream().skip(1)).forEach(side -> {
            sides.add(rest.stream().filter(side.nodes()::contains).toList());
            rest.removeAll(side.nodes());
        });
        return sides;
    }

    private void drawNodes(Focus focus, GroupAccount account, Map<Uid, Detection> detected, Set<Mark> marks) {
        Map<Uid, String> tags = new HashMap<>();
        if (machines) {
            MachineView.several(view)
                    .forEach(machine -> machine.nodes().forEach(node -> tags.put(node.uid(), machine.tag())));
        }
        List<DeposedLeader> deposed = DeposedLeader.all(view);
        for (NodeView node : focus.view().nodes()) {
            Kind kind = Kind.of(node, view);
            boolean elsewhere = focus.isElsewhere(node);
            int missed = detected.getOrDefault(node.uid(), Detection.NONE).missed();
            NodeNote note =
                    NodeNote.of(node, kind, view, elsewhere ? title(node) : "", tags.getOrDefault(node.uid(), ""));
            if (seating.circles().size() > 1
                    && !view.elections().scene().isShown()
                    && !NodeNote.lacksQuorum(node, kind)) {
                // The heading of the node's side names the machines and says what they can do.
                note = new NodeNote(note.state(), "");
            }
            note = deposed.stream()
                    .filter(leader -> leader.node().uid().equals(node.uid()) && Kind.of(leader.office()) == kind)
                    .findFirst()
                    .map(NodeNote::of)
                    .orElse(note);
            boolean isDown = (kind == Kind.CRASHED || kind == Kind.OFF)
                    && account.isCounted()
                    && !view.elections().scene().isShown();
            boolean votes =
                    account.member(node.uid()).filter(GroupMember::isVoter).isPresent();
            if (isDown && votes) {
                note = new NodeNote(note.state(), "has a vote");
            }
            boolean offered = kind == Kind.CRASHED
                    && restartable.test(node.uid())
                    && (wouldHelp(node.uid()) || view.accounts().all().noneMatch(GroupAccount::needsRestart));
            NodeFigure figure = figures.get(node.uid());
            labelsStale |= figure.show(node, focus, note, offered, missed);
            figure.setFaded(isDown && !votes && !wouldHelp(node.uid()));
            figure.setHeart(
                    view.node(node.uid()).filter(view::responds).isPresent() && !Detection.isSilent(node),
                    pulses.isBeating(node.uid()));
            if (elsewhere) {
                marks.add(Mark.ELSEWHERE);
            }
            if (missed > 0) {
                marks.add(Mark.MISSED);
            }
        }
    }

    /** Returns whether any group that lacks a quorum waits for this node. */
    private boolean wouldHelp(Uid node) {
        return view.accounts()
                .all()
                .flatMap(account -> account.remedy().candidates().stream())
                .anyMatch(member -> member.uid().equals(node));
    }

    /** Returns the title of a node's auction, if there are several auctions to tell apart. */
    private String title(NodeView node) {
        if (view.groups().size() < 2 || node.auctionId().isEmpty()) {
            return "";
        }
        return board.stream()
                .filter(line -> line.auctionId().equals(node.auctionId()))
                .map(BoardLine::title)
                .map(title -> title.length() > TITLE_MAX ? title.substring(0, TITLE_MAX - 1) + "…" : title)
                .findFirst()
                .orElse(node.auctionId());
    }

    private void seat(boolean gliding) {
        seating = new Seating(room.sides(), new BoundingBox(0, 0, column().getMinX(), room.height()), fontPx);
        setStyle("-fx-font-size: " + seating.layout().em() + "px;");
        String messageFont = "-fx-font-size: " + seating.layout().messageEm() + "px;";
        tokens.setStyle(messageFont);
        bids.setStyle(messageFont);
        transfers.setStyle(messageFont);
        // Figures that stay are not replaced, so that they keep the focus.
        figures.entrySet()
                .removeIf(each ->
                        !seating.has(each.getKey()) && figureLayer.getChildren().remove(each.getValue()));
        for (Uid uid : seating.order()) {
            if (!figures.containsKey(uid)) {
                figures.put(uid, new NodeFigure(uid, clock, select, node -> restart.accept(node)));
                figureLayer.getChildren().add(figures.get(uid));
            }
            // The Tab key follows the order of the children.
            figures.get(uid).toFront();
            figures.get(uid).seat(seating.layout(uid), seating.seat(uid), gliding);
        }
        select(selected);
        pseudoClassStateChanged(CROWDED, !seating.layout().isCircle());
        // In a large ring, pulses are everywhere. A bitmap of the rest saves redrawing it in every frame.
        backdrop.setCache(!seating.layout().isCircle());
        applyCss();
        labelsStale = true;
        centreStale = true;
    }

    private void move() {
        long clockMs = clock.elapsedMs();
        pulses.move(clockMs);
        boolean electing = tokens.move(clockMs);
        boolean bidding = bids.move(clockMs);
        setAnimating((electing || bidding) && !still && isOnScreen());
    }

    private boolean isOnScreen() {
        return getScene() != null
                && Visibility.isVisible(this)
                && !(getScene().getWindow() instanceof Stage stage && stage.isIconified());
    }

    private void setAnimating(boolean wanted) {
        if (wanted && !animating) {
            timer.start();
        } else if (!wanted && animating) {
            timer.stop();
        }
        animating = wanted;
    }
}
