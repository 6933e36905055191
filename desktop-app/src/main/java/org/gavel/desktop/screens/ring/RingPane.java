package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.animation.AnimationTimer;
import javafx.animation.KeyFrame;
import javafx.animation.KeyValue;
import javafx.animation.Timeline;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.css.PseudoClass;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Insets;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.layout.Pane;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.LogCell;
import org.gavel.desktop.model.MachineView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Partition;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.identity.Uid;

/**
 * Draws a {@link ClusterView} as a ring. A tick changes only what differs from the last one. A frame only moves the
 * messages in flight, and the frame timer runs only while there are any.
 */
public final class RingPane extends Pane {
    static final String STYLE_SHEET = RingPane.class.getResource("ring.css").toExternalForm();

    /** The half width, in font sizes, that the label of the top node needs between the controls. */
    private static final double TOP_LABEL_EM = 2.3;

    private static final PseudoClass CROWDED = PseudoClass.getPseudoClass("crowded");
    private static final long NS_PER_MS = 1_000_000;

    /** The kinds of node and the other marks that are in the picture. */
    record OnShow(Set<Kind> kinds, Set<Mark> marks) {}

    /** Everything that the geometry depends on. */
    private record Room(
            List<Uid> order,
            Set<Integer> outside,
            double width,
            double height,
            double fontPx,
            boolean logs,
            List<Bounds> obstacles) {}

    private final Consumer<Uid> select;
    private final BandLayer bands = new BandLayer();
    private final ArrowLayer links = new ArrowLayer();
    private final PartitionLayer cuts = new PartitionLayer();
    private final Group figureLayer = new Group();
    private final PulseLayer pulses = new PulseLayer();
    private final Group backdrop = new Group(bands, pulses.lines(), links, cuts, figureLayer);
    private final Detections detections = new Detections();
    private final ProbeLayer probes = new ProbeLayer();
    private final RingCentre centre = new RingCentre();
    private final BidLayer bids = new BidLayer();
    private final TokenLayer tokens = new TokenLayer();
    private final Map<Uid, NodeFigure> figures = new HashMap<>();
    private final List<Node> controls = new ArrayList<>();
    private final ObjectProperty<OnShow> onShow = new SimpleObjectProperty<>(new OnShow(Set.of(), Set.of()));
    /** The arrows and bands appear while the nodes glide to the places that they join. */
    private final Timeline fade = new Timeline(new KeyFrame(
            Glide.DURATION, new KeyValue(links.opacityProperty(), 1), new KeyValue(bands.opacityProperty(), 1)));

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
    private boolean auctionOnly;
    private boolean narrowed;
    private Uid selected = Uid.NOBODY;
    private Predicate<Uid> restartable = uid -> false;
    private Consumer<Uid> restart = uid -> {};
    private double fontPx = Preferences.FONT_PX;
    private boolean still;
    private boolean logs;
    private boolean machines;
    private Room room;
    private Seating seating;
    private boolean labelsStale;
    private boolean centreStale;
    private boolean animating;

    /** @param select receives the node that the user selects */
    public RingPane(Consumer<Uid> select) {
        this.select = select;
        setId(Ids.Cluster.RING);
        getStyleClass().add("ring");
        getStylesheets().add(STYLE_SHEET);
        setMinSize(0, 0);
        setPrefSize(0, 0);
        getChildren().addAll(backdrop, pulses, probes, centre, bids, tokens);
        getChildren().forEach(layer -> layer.setManaged(false));
        List.of(bands, pulses.lines(), links, cuts, pulses, probes, bids, tokens)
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
        still = reducedMotion;
        draw();
    }

    /** Offers a Restart button beside each crashed node for which a restart is possible. */
    public void onRestart(Predicate<Uid> possible, Consumer<Uid> action) {
        restartable = possible;
        restart = action;
    }

    /** Shows the last log entries beside each node of an auction. */
    public void showLogs(boolean wanted) {
        logs = wanted;
        draw();
    }

    /** Names each node's machine beside it, if there are several machines. */
    public void showMachines() {
        machines = true;
    }

    /** Draws this partition with the next view. */
    public void showPartition(Partition newPartition) {
        partition = newPartition;
    }

    /** From the next view on, shows only the nodes of the chosen auction where that is possible, or all nodes again. */
    public void showAuctionOnly(boolean wanted) {
        auctionOnly = wanted;
    }

    /** Returns whether the picture holds only the nodes of the chosen auction. */
    public boolean showsAuctionOnly() {
        return narrowed;
    }

    /** Keeps the ring clear of controls that lie over its upper corners. */
    public void keepClear(Node... overlaid) {
        controls.addAll(List.of(overlaid));
    }

    /** Takes the events of a tick, from which bids travel. After a jump in time, nothing is in flight. */
    public void absorb(Tick tick) {
        observe(tick);
        if (tick.reset()) {
            rest();
        } else {
            bids.absorb(tick.events(), clockMs());
        }
    }

    /** Takes the events of a tick while the ring is out of sight, so that it knows of the probes when it returns. */
    public void observe(Tick tick) {
        detections.absorb(tick);
    }

    /**
     * Shows a view.
     *
     * @param auctionId the auction that stands out; empty for none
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
        fade.stop();
        links.setOpacity(1);
        bands.setOpacity(1);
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
            int seat = seating.has(selected) ? Math.floorMod(seating.seat(selected) + by, figures.size()) : 0;
            figures.get(seating.order().get(seat)).requestFocus();
        }
    }

    /** Returns the figure of a node, or null if the node is not in the picture. */
    public NodeFigure figure(Uid uid) {
        return figures.get(uid);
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
        if (labelsStale) {
            labelsStale = false;
            figureLayer.applyCss();
            List<NodeLabel> labels = seating.order().stream()
                    .map(uid -> figures.get(uid).label())
                    .toList();
            List<Bounds> taken = new ArrayList<>(room.obstacles());
            taken.addAll(new LabelPlacer(seating.layout(), room.obstacles()).place(labels));
            bids.avoid(taken);
        }
        placeCentre();
    }

    private void placeCentre() {
        if (centreStale && getScene() != null && getWidth() > 0) {
            centreStale = false;
            centre.place(seating.layout());
        }
    }

    private void draw() {
        ClusterView seated = auctionOnly ? AuctionRing.of(view, chosen).orElse(view) : view;
        narrowed = seated != view;
        List<Uid> order = seated.nodes().stream().map(NodeView::uid).toList();
        Room now = new Room(order, Arrows.outside(seated), getWidth(), getHeight(), fontPx, logs, obstacles());
        if (!now.equals(room)) {
            boolean gliding = room != null
                    && room.width() == now.width()
                    && room.height() == now.height()
                    && !still
                    && getScene() != null
                    && Visibility.isVisible(this);
            if (gliding && !room.order().isEmpty() && !room.order().equals(order)) {
                links.setOpacity(0);
                bands.setOpacity(0);
                fade.playFromStart();
            }
            room = now;
            seat(gliding);
        }
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        Set<Mark> marks = EnumSet.noneOf(Mark.class);
        Map<Uid, MachineTag.Content> tags = tags(marks);
        Map<Uid, Detection> detected = detections.at(view);
        detected.keySet().removeIf(uid -> !seating.has(uid));
        if (detected.values().stream().anyMatch(detection -> detection.missed() > 0)) {
            marks.add(Mark.MISSED);
        }
        for (NodeView node : seated.nodes()) {
            NodeFigure figure = figures.get(node.uid());
            boolean offered = Kind.of(node, view) == Kind.CRASHED && restartable.test(node.uid());
            labelsStale |= figure.show(
                    node,
                    view,
                    title(node),
                    cells(node, marks),
                    offered,
                    tags.getOrDefault(node.uid(), MachineTag.Content.NONE),
                    detected.getOrDefault(node.uid(), Detection.NONE));
            kinds.add(figure.kind());
        }
        if (seating.has(view.elections().scene().suspect())) {
            kinds.add(Kind.SUSPECTED);
        }
        boolean newText = centre.show(DetectionWords.centre(detected, view, CentreText.of(view, chosen, board)));
        centreStale |= newText;
        placeCentre();
        bands.show(seated, chosen, seating, marks);
        links.show(narrowed ? Arrows.ofAuction(seated) : Arrows.of(view), view, seating, marks);
        cuts.show(partition, seating);
        pulses.show(view, partition, seating, still, clockMs(), marks);
        probes.show(detected, view, seating, still, marks);
        tokens.show(seated, seating, centre.getBoundsInParent(), still, marks);
        bids.show(view, board, seating, still, marks);
        move();
        onShow.set(new OnShow(kinds, marks));
        // The centre is unmanaged, so its own request would stop at an ancestor whose layout is still pending.
        if (labelsStale || newText) {
            requestLayout();
        }
    }

    private Map<Uid, MachineTag.Content> tags(Set<Mark> marks) {
        Map<Uid, MachineTag.Content> tags = new HashMap<>();
        if (machines && seating.layout().levelLabels()) {
            for (MachineView machine : MachineView.several(view)) {
                machine.nodes().forEach(node -> tags.put(node.uid(), MachineTag.Content.of(machine)));
                marks.add(Mark.MACHINE);
            }
        }
        return tags;
    }

    /** Returns the title of a node's auction, if there are several auctions to tell apart. */
    private String title(NodeView node) {
        if (narrowed || view.groups().size() < 2 || node.auctionId().isEmpty()) {
            return "";
        }
        return board.stream()
                .filter(line -> line.auctionId().equals(node.auctionId()))
                .map(BoardLine::title)
                .findFirst()
                .orElse(node.auctionId());
    }

    private List<LogCell.State> cells(NodeView node, Set<Mark> marks) {
        if (!logs || !seating.layout().levelLabels()) {
            return List.of();
        }
        List<LogCell.State> cells = node.cells().stream().map(LogCell::state).toList();
        cells.stream()
                .filter(cell -> cell != LogCell.State.UNTOLD)
                .forEach(cell -> marks.add(Mark.valueOf(cell.name())));
        return cells;
    }

    private List<Bounds> obstacles() {
        return controls.stream()
                .filter(Visibility::isVisible)
                .map(control -> sceneToLocal(control.localToScene(content(control))))
                .toList();
    }

    /** Returns the bounds of a control without its padding. */
    private static Bounds content(Node control) {
        Bounds whole = control.getLayoutBounds();
        Insets padding = control instanceof Pane pane ? pane.getInsets() : Insets.EMPTY;
        return new BoundingBox(
                whole.getMinX() + padding.getLeft(),
                whole.getMinY() + padding.getTop(),
                whole.getWidth() - padding.getLeft() - padding.getRight(),
                whole.getHeight() - padding.getTop() - padding.getBottom());
    }

    private void seat(boolean gliding) {
        RingLayout layout = layoutBelow(0);
        double top = 0;
        for (Bounds obstacle : room.obstacles()) {
            double awayX = Math.max(obstacle.getMinX() - layout.centreX(), layout.centreX() - obstacle.getMaxX());
            double reach = layout.radius() + layout.haloRadius();
            if (!layout.levelLabels()
                    || awayX < TOP_LABEL_EM * layout.em()
                    || Math.hypot(awayX, layout.centreY() - obstacle.getMaxY()) < reach) {
                top = Math.max(top, obstacle.getMaxY());
            }
        }
        seating = new Seating(layoutBelow(top), room.order());
        setStyle("-fx-font-size: " + seating.layout().em() + "px;");
        String messageFont = "-fx-font-size: " + seating.layout().messageEm() + "px;";
        tokens.setStyle(messageFont);
        bids.setStyle(messageFont);
        // Figures that stay are not replaced, so that they keep the focus.
        figures.entrySet()
                .removeIf(each ->
                        !seating.has(each.getKey()) && figureLayer.getChildren().remove(each.getValue()));
        for (Uid uid : room.order()) {
            if (!figures.containsKey(uid)) {
                figures.put(uid, new NodeFigure(uid, select, node -> restart.accept(node)));
                figureLayer.getChildren().add(figures.get(uid));
            }
            // The Tab key follows the order of the children.
            figures.get(uid).toFront();
            figures.get(uid).seat(seating.layout(), seating.seat(uid), gliding);
        }
        select(selected);
        pseudoClassStateChanged(CROWDED, !seating.layout().levelLabels());
        // In a large ring, pulses are everywhere. A bitmap of the rest saves redrawing it in every frame.
        backdrop.setCache(!seating.layout().levelLabels());
        applyCss();
        labelsStale = true;
        centreStale = true;
    }

    private RingLayout layoutBelow(double top) {
        return new RingLayout(room.order().size(), room.width(), room.height(), top, fontPx, logs, room.outside());
    }

    private void move() {
        long clockMs = clockMs();
        boolean pulsing = pulses.move(clockMs);
        boolean electing = tokens.move(clockMs);
        boolean bidding = bids.move(clockMs);
        setAnimating((pulsing || electing || bidding) && !still && getScene() != null && Visibility.isVisible(this));
    }

    private void setAnimating(boolean wanted) {
        if (wanted && !animating) {
            timer.start();
        } else if (!wanted && animating) {
            timer.stop();
        }
        animating = wanted;
    }

    private static long clockMs() {
        return System.nanoTime() / NS_PER_MS;
    }
}
