package org.gavel.desktop.screens.ring;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Group;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.gavel.desktop.ui.Labels;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.protocol.identity.Uid;

/** Draws an auction's clients in a column beside the ring. */
final class BidderLayer extends Group {
    /** The width of the column, in font sizes. */
    static final double WIDTH_EM = 9;

    private static final double FIGURE_EM = 3.1;
    private static final double PITCH_MAX_EM = 5.5;
    private static final double HEADING_EM = 2.2;

    /** The bends that a way to a client may have, in the order in which they are preferred. */
    private static final double[] BOWS = {
        0, 0.06, -0.06, 0.12, -0.12, 0.18, -0.18, 0.25, -0.25, 0.33, -0.33, 0.42, -0.42
    };

    /**
     * One figure. It stands for a bidder, for the phones of a web node, or for a crowd.
     *
     * @param uid the client, or NOBODY for a crowd
     * @param note a few words below the name; may be empty
     */
    record Figure(Uid uid, String name, String note) {}

    private record Way(Uid node, Bounds place, Seating seating) {}

    private final Map<Uid, Bounds> places = new HashMap<>();
    private final Map<Way, Route> routes = new HashMap<>();
    private List<Bounds> names = List.of();
    private List<Figure> shown = List.of();
    private Bounds column;

    /** Returns whether a figure has come, gone or moved. */
    boolean show(List<Figure> figures, Bounds area, double em) {
        if (figures.equals(shown) && area.equals(column)) {
            return false;
        }
        shown = figures;
        column = area;
        Map<Uid, Bounds> before = Map.copyOf(places);
        places.clear();
        getChildren().clear();
        if (figures.isEmpty()) {
            return !before.isEmpty();
        }
        double room = area.getHeight() - 2 * HEADING_EM * em;
        double pitch = Math.min(PITCH_MAX_EM * em, room / figures.size());
        double height = Math.min(FIGURE_EM * em, pitch - 2);
        double top = area.getCenterY() + HEADING_EM * em / 2 - pitch * figures.size() / 2;
        add(
                Labels.of("Bidders", "bidders-heading"),
                new BoundingBox(area.getMinX(), top - HEADING_EM * em, area.getWidth(), HEADING_EM * em));
        for (int i = 0; i < figures.size(); i++) {
            Figure figure = figures.get(i);
            Bounds place =
                    new BoundingBox(area.getMinX(), top + (i + 0.5) * pitch - height / 2, area.getWidth(), height);
            places.put(figure.uid(), place);
            add(box(figure, height >= FIGURE_EM * em), place);
        }
        return !before.equals(places);
    }

    private static VBox box(Figure figure, boolean hasRoomForNote) {
        Label name = Labels.shortenable(ReadingOrder.leftToRight(figure.name()), "bidder-name");
        VBox box = new VBox(name);
        if (hasRoomForNote && !figure.note().isEmpty()) {
            box.getChildren().add(Labels.shortenable(figure.note(), "bidder-note"));
        }
        box.getStyleClass().add("bidder-figure");
        box.setAccessibleText(figure.name() + ", " + figure.note());
        return box;
    }

    private void add(Region region, Bounds place) {
        region.setManaged(false);
        getChildren().add(region);
        region.applyCss();
        region.resizeRelocate(
                Math.rint(place.getMinX()),
                Math.rint(place.getMinY()),
                Math.rint(place.getWidth()),
                Math.rint(place.getHeight()));
        region.layout();
    }

    /** Returns the place of a client's figure. One that has none of its own is part of the crowd, if there is one. */
    Optional<Bounds> place(Uid client) {
        return Optional.ofNullable(places.getOrDefault(client, places.get(Uid.NOBODY)));
    }

    Collection<Bounds> places() {
        return places.values();
    }

    /** Sets the labels that a way to a client should not cross. */
    void avoid(List<Bounds> labels) {
        names = labels;
        routes.clear();
    }

    /** Returns the way from a node to a client's figure. It bends as little as it must to pass the other nodes. */
    Optional<Route> route(Uid node, Uid client, Seating seating) {
        return place(client).map(place -> routes.computeIfAbsent(new Way(node, place, seating), this::clearest));
    }

    private Route clearest(Way way) {
        RingLayout layout = way.seating.layout(way.node);
        Bounds start = way.seating.box(way.node);
        List<Bounds> others = Stream.concat(way.seating.order().stream().map(way.seating::box), places().stream())
                .filter(box -> !box.equals(start) && !box.equals(way.place))
                .toList();
        return DoubleStream.of(BOWS)
                .mapToObj(bow -> Route.bowed(
                                start.getCenterX(),
                                start.getCenterY(),
                                way.place.getMinX() - 2,
                                way.place.getCenterY(),
                                bow)
                        .trimmed(layout.haloRadius(), 0))
                .filter(route -> route.y(0.5) > 0 && route.y(0.5) < column.getMaxY())
                .min(Comparator.comparingLong(
                        route -> 3 * others.stream().filter(route::crosses).count()
                                + names.stream().filter(route::crosses).count()))
                .orElseGet(() -> Route.straight(
                        start.getCenterX(), start.getCenterY(), way.place.getMinX(), way.place.getCenterY()));
    }
}
