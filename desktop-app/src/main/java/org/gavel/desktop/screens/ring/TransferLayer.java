package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Group;
import javafx.scene.shape.Arc;
import javafx.scene.shape.Polyline;
import org.gavel.desktop.model.election.Exchange;
import org.gavel.desktop.model.election.Transfer;
import org.gavel.protocol.identity.Uid;

/** Draws the direct messages and the broadcasts of a story's step. */
final class TransferLayer extends Group {
    /** More labels than this would cover each other, so further messages get only their arrows. */
    private static final int LABELLED_MAX = 9;

    /** Messages of one sender spread out on their way, and those for one receiver come together. */
    private static final double REST_OF_MESSAGE = 0.62;

    private static final double REST_OF_REPLY = 0.38;

    /** A message that was not answered ends after this share of its way. */
    private static final double LOST_AT = 0.85;

    private static final double SLIDE = 0.04;
    private static final double HEAD_EM = 0.7;
    private static final int WAVES = 3;

    private final BidderLayer bidders;
    private final Group lines = new Group();
    private final Group pills = new Group();
    private final List<DoubleConsumer> movers = new ArrayList<>();

    /** The nodes, and the labels of the messages where they come to rest. */
    private final List<Bounds> rests = new ArrayList<>();

    private List<Transfer> shown = List.of();
    private List<Bounds> names = List.of();
    private Seating seating;
    private double motion;

    TransferLayer(BidderLayer bidders) {
        this.bidders = bidders;
        lines.setManaged(false);
        pills.setManaged(false);
        getChildren().add(pills);
    }

    /** Returns the arrows, which belong below the nodes. */
    Group lines() {
        return lines;
    }

    /** Sets the labels on which no message may come to rest. */
    void avoid(List<Bounds> labels) {
        names = labels;
        build();
    }

    void show(Exchange exchange, Seating newSeating) {
        motion = exchange.motion();
        if (newSeating != seating || !exchange.transfers().equals(shown)) {
            seating = newSeating;
            shown = exchange.transfers();
            build();
        }
        movers.forEach(mover -> mover.accept(motion));
    }

    private void build() {
        lines.getChildren().clear();
        pills.getChildren().clear();
        movers.clear();
        rests.clear();
        if (!shown.isEmpty()) {
            seating.order().forEach(node -> rests.add(seating.box(node)));
        }
        for (Transfer transfer : shown) {
            if (transfer.isBroadcast()) {
                addBroadcast(transfer);
            } else {
                way(transfer).ifPresent(way -> addMessage(transfer, way));
            }
        }
        movers.forEach(mover -> mover.accept(motion));
    }

    /** Returns the point at each share of the message's way, if both its ends are in the picture. */
    private Optional<DoubleFunction<Point2D>> way(Transfer transfer) {
        Uid from = transfer.from();
        Uid to = transfer.to();
        if (seating.has(from) && seating.has(to)) {
            return Optional.of(along(seating.onSameSide(from, to) ? seating.direct(from, to) : across(from, to), true));
        }
        if (seating.has(from)) {
            return bidders.route(from, to, seating).map(route -> along(route, true));
        }
        return seating.has(to) ? bidders.route(to, from, seating).map(route -> along(route, false)) : Optional.empty();
    }

    private Route across(Uid from, Uid to) {
        Point2D start = seat(from);
        Point2D end = seat(to);
        double halo = seating.layout(from).haloRadius();
        return Route.straight(start.getX(), start.getY(), end.getX(), end.getY())
                .trimmed(halo, halo);
    }

    private Point2D seat(Uid node) {
        RingLayout layout = seating.layout(node);
        return new Point2D(layout.seatX(seating.seat(node)), layout.seatY(seating.seat(node)));
    }

    private static DoubleFunction<Point2D> along(Route route, boolean isForward) {
        return share -> new Point2D(route.x(isForward ? share : 1 - share), route.y(isForward ? share : 1 - share));
    }

    private void addMessage(Transfer transfer, DoubleFunction<Point2D> way) {
        String look = transfer.isUnanswered() ? "unanswered" : transfer.kind().isReply() ? "acknowledgement" : "bid";
        double end = transfer.isUnanswered() ? LOST_AT : 1;
        Polyline line = new Polyline();
        Polyline head = new Polyline();
        line.getStyleClass().addAll("transfer", look);
        head.getStyleClass().addAll("transfer", look, "head");
        lines.getChildren().addAll(line, head);
        double size = HEAD_EM * seating.layout().messageEm();
        movers.add(done -> {
            double reach = Math.max(SLIDE, done * end);
            List<Double> points = new ArrayList<>();
            for (double share = 0; share < reach + SLIDE; share += SLIDE) {
                Point2D point = way.apply(Math.min(share, reach));
                points.addAll(List.of(point.getX(), point.getY()));
            }
            line.getPoints().setAll(points);
            head.getPoints()
                    .setAll(head(
                            way.apply(reach - SLIDE), way.apply(reach), size, transfer.isUnanswered() && done >= 1));
        });
        if (pills.getChildren().size() < LABELLED_MAX) {
            addPill(transfer, look, way, transfer.kind().isReply() ? REST_OF_REPLY : REST_OF_MESSAGE * end);
        }
    }

    /** Returns the strokes of an arrow's head, or of a cross. */
    private static List<Double> head(Point2D before, Point2D tip, double size, boolean isCross) {
        Point2D back = before.subtract(tip).normalize().multiply(size);
        Point2D side = new Point2D(-back.getY(), back.getX()).multiply(isCross ? 1 : 0.5);
        Point2D left = back.add(side).multiply(isCross ? 0.6 : 1);
        Point2D right = back.subtract(side).multiply(isCross ? 0.6 : 1);
        Stream<Point2D> points = isCross
                ? Stream.of(tip.add(left), tip.subtract(left), tip, tip.add(right), tip.subtract(right))
                : Stream.of(tip.add(left), tip, tip.add(right));
        return points.flatMap(point -> Stream.of(point.getX(), point.getY())).toList();
    }

    /** The waves spread until they have passed the far side of the ring. */
    private void addBroadcast(Transfer transfer) {
        RingLayout layout = seating.layout();
        Point2D middle = new Point2D(layout.centreX(), layout.centreY());
        Optional<Point2D> sender = seating.has(transfer.from())
                ? Optional.of(seat(transfer.from()))
                : bidders.place(transfer.from()).map(place -> new Point2D(place.getMinX(), place.getCenterY()));
        sender.ifPresent(origin -> {
            Point2D inwards = middle.subtract(origin);
            double reach = inwards.magnitude() + layout.radius() / 2;
            double degrees = Math.toDegrees(Math.atan2(-inwards.getY(), inwards.getX()));
            for (int wave = 1; wave <= WAVES; wave++) {
                Arc arc = new Arc(origin.getX(), origin.getY(), 0, 0, degrees - 35, 70);
                arc.getStyleClass().addAll("transfer", "bid");
                arc.setOpacity(1 - 0.25 * (wave - 1));
                lines.getChildren().add(arc);
                double radius = reach * wave / WAVES;
                movers.add(done -> {
                    arc.setRadiusX(radius * done);
                    arc.setRadiusY(radius * done);
                });
            }
            addPill(transfer, "bid", share -> origin.add(inwards.normalize().multiply(reach * share)), 1.0 / WAVES);
        });
    }

    private void addPill(Transfer transfer, String look, DoubleFunction<Point2D> way, double wanted) {
        Pill pill = new Pill();
        pills.getChildren().add(pill);
        pill.dress(transfer.label(), "pill " + look);
        double rest = IntStream.range(0, 40)
                .mapToDouble(step -> wanted + SLIDE * (step % 2 == 0 ? -step / 2 : (step + 1) / 2))
                .filter(share -> share > 0 && share < 1 && isFree(box(pill, way.apply(share))))
                .findFirst()
                .orElse(Double.NaN);
        if (Double.isNaN(rest)) {
            // The caption names the message too, and a name must stay legible.
            pills.getChildren().remove(pill);
            return;
        }
        rests.add(box(pill, way.apply(rest)));
        movers.add(done -> {
            Point2D point = way.apply(rest * done);
            pill.centreAt(point.getX(), point.getY());
        });
    }

    private boolean isFree(Bounds box) {
        return Stream.of(names, rests, bidders.places())
                .flatMap(Collection::stream)
                .noneMatch(box::intersects);
    }

    private static Bounds box(Pill pill, Point2D middle) {
        return new BoundingBox(
                middle.getX() - pill.getWidth() / 2,
                middle.getY() - pill.getHeight() / 2,
                pill.getWidth(),
                pill.getHeight());
    }
}
