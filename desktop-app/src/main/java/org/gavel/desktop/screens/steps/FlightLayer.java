package org.gavel.desktop.screens.steps;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.shape.Polyline;
import org.gavel.desktop.feed.steps.DatagramView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.screens.ring.NodeFigure;
import org.gavel.desktop.screens.ring.RingPane;

/**
 * Draws each datagram in flight as a pill on an arrow. Clients have no seat on the ring, so they stand along its left
 * edge.
 */
final class FlightLayer extends Group {
    private static final PseudoClass HELD = PseudoClass.getPseudoClass("held");
    /** More arrows than this cannot be told apart. The list has the others. */
    private static final int ARROWS_MAX = 16;

    private static final double HEAD_PX = 8;
    private static final double GAP_PX = 5;
    private static final double CLIENT_WIDTH_MAX = 150;
    /** A pill takes the first of these places along its arrow that is free. */
    private static final double[] PLACES = {0.5, 0.65, 0.35, 0.8, 0.2};
    /** If there is none, it moves aside by these multiples of its height. */
    private static final double[] OFFSETS = {0, 0.6, -0.6, 1.2, -1.2, 2, -2, 3, -3, 4, -4};

    private final RingPane ring;
    private final LongConsumer select;
    private final Map<String, Bounds> clients = new HashMap<>();
    private final List<Bounds> taken = new ArrayList<>();
    private List<Object> drawn = List.of();

    FlightLayer(RingPane ring, LongConsumer select) {
        this.ring = ring;
        this.select = select;
        setManaged(false);
        getStylesheets().add(FlightLayer.class.getResource("steps.css").toExternalForm());
        ring.getChildren().add(this);
    }

    void clear() {
        getChildren().clear();
        clients.clear();
        taken.clear();
        drawn = List.of();
    }

    /** Draws the datagrams again if they or the ring's geometry have changed. */
    void show(List<DatagramView> datagrams, long selected, List<NodeView> nodes) {
        List<Bounds> figures = nodes.stream()
                .map(node -> ring.figure(node.uid()))
                .filter(Objects::nonNull)
                .flatMap(figure -> figure.getChildren().stream()
                        .filter(Node::isVisible)
                        .map(part -> figure.localToParent(part.getBoundsInParent())))
                .toList();
        List<Object> wanted = List.of(datagrams, selected, figures);
        if (!wanted.equals(drawn)) {
            clear();
            drawn = wanted;
            taken.addAll(figures);
            for (int i = 0; i < datagrams.size(); i++) {
                DatagramView datagram = datagrams.get(i);
                if (i < ARROWS_MAX || datagram.id() == selected) {
                    draw(datagram, datagram.id() == selected);
                }
            }
        }
    }

    private void draw(DatagramView datagram, boolean selected) {
        Bounds sender = boundsOf(datagram.from());
        Bounds receiver = boundsOf(datagram.to());
        Point2D along = centre(receiver).subtract(centre(sender)).normalize();
        Point2D across = new Point2D(-along.getY(), along.getX());
        Point2D from = edge(sender, along).add(across.multiply(GAP_PX));
        Point2D to = edge(receiver, along.multiply(-1)).add(across.multiply(GAP_PX));
        Point2D middle = centre(addPill(datagram, selected, from, to, across));
        // The arrow bends to pass through a pill that had to move aside.
        Point2D head = to.subtract(middle).normalize().multiply(HEAD_PX);
        Point2D neck = to.subtract(head);
        Point2D barb = new Point2D(-head.getY() / 2, head.getX() / 2);
        Polyline arrow = new Polyline();
        Stream.of(from, middle, to, neck.add(barb), to, neck.subtract(barb))
                .forEach(point -> arrow.getPoints().addAll(point.getX(), point.getY()));
        arrow.getStyleClass().add("flight-arrow");
        arrow.pseudoClassStateChanged(HELD, datagram.held());
        arrow.pseudoClassStateChanged(FlightCard.SELECTED, selected);
        arrow.setMouseTransparent(true);
        getChildren().add(0, arrow);
    }

    private Bounds addPill(DatagramView datagram, boolean selected, Point2D from, Point2D to, Point2D across) {

        Label pill = add(DatagramWords.name(datagram), "flight-pill", Double.MAX_VALUE);
        pill.pseudoClassStateChanged(FlightCard.SELECTED, selected);
        pill.setAccessibleText(
                pill.getText() + ", " + DatagramWords.route(datagram) + (datagram.held() ? ", on hold" : ""));
        pill.setOnMousePressed(event -> select.accept(datagram.id()));
        return place(
                pill,
                Arrays.stream(OFFSETS)
                        .boxed()
                        .flatMap(offset -> Arrays.stream(PLACES).mapToObj(share -> from.interpolate(to, share)
                                .add(across.multiply(offset * pill.getHeight()))))
                        .toList());
    }

    private Bounds boundsOf(DatagramView.Endpoint endpoint) {
        NodeFigure figure = ring.figure(endpoint.node());
        return figure == null ? clients.computeIfAbsent(endpoint.name(), this::addClient) : figure.shapeBounds();
    }

    private Bounds addClient(String name) {
        Label label = add(name, "flight-client", CLIENT_WIDTH_MAX);
        double pitch = label.getHeight() + GAP_PX;
        return place(
                label,
                IntStream.rangeClosed(1, Math.max(1, (int) (ring.getHeight() / pitch) - 1))
                        .mapToObj(row -> new Point2D(2 * GAP_PX + label.getWidth() / 2, row * pitch))
                        .toList());
    }

    private Label add(String text, String style, double widthMax) {
        Label label = new Label(text);
        label.getStyleClass().add(style);
        label.setMaxWidth(widthMax);
        getChildren().add(label);
        label.applyCss();
        label.autosize();
        return label;
    }

    /** Centres a label on the first point at which it covers the least. */
    private Bounds place(Label label, List<Point2D> points) {
        Bounds best = points.stream()
                .map(point -> new BoundingBox(
                        Math.rint(point.getX() - label.getWidth() / 2),
                        Math.rint(point.getY() - label.getHeight() / 2),
                        label.getWidth(),
                        label.getHeight()))
                .min(Comparator.comparingLong(
                        box -> taken.stream().filter(box::intersects).count()))
                .orElseThrow();
        label.relocate(best.getMinX(), best.getMinY());
        taken.add(best);
        return best;
    }

    private static Point2D centre(Bounds box) {
        return new Point2D(box.getCenterX(), box.getCenterY());
    }

    /** Returns where a ray from the centre leaves the box. */
    private static Point2D edge(Bounds box, Point2D direction) {
        double scale =
                Math.max(Math.abs(direction.getX()) / box.getWidth(), Math.abs(direction.getY()) / box.getHeight());
        return scale > 0 ? centre(box).add(direction.multiply(0.5 / scale)) : centre(box);
    }
}
