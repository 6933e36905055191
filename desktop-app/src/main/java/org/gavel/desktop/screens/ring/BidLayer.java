package org.gavel.desktop.screens.ring;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.shape.Polyline;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.ring.BidJourneys.Hop;
import org.gavel.desktop.screens.ring.BidJourneys.Journey;
import org.gavel.desktop.screens.ring.BidJourneys.Leg;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.desktop.ui.Glyphs;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.trace.TraceEvent;

/**
 * Draws the journeys of bids. A bidder without a figure beside the ring appears where it has a clear way to the
 * auctioneer.
 */
final class BidLayer extends Group {
    /** The spacing in pixels of the points at which a line is tested for obstacles. */
    private static final double STEP = 6;

    private static final int NAME_MAX = 16;

    private final BidderLayer bidders;
    private final BidJourneys journeys = new BidJourneys();
    private final Map<BidJourneys.Entry, Figure> figures = new HashMap<>();
    private ClusterView view = ClusterView.EMPTY;
    private List<BoardLine> board = List.of();
    private List<Bounds> taken = List.of();
    private List<Bounds> names = List.of();
    private Seating seating;
    private boolean still;

    BidLayer(BidderLayer bidders) {
        this.bidders = bidders;
    }

    void absorb(List<TraceEvent> events, long clockMs) {
        journeys.absorb(events, clockMs);
    }

    /** Sets the labels and controls that a bidder and its line should not cover, and those that hide a message. */
    void avoid(List<Bounds> boxes, List<Bounds> labels) {
        taken = boxes;
        names = labels;
    }

    void show(ClusterView newView, List<BoardLine> newBoard, Seating newSeating, boolean calm, Set<Mark> marks) {
        view = newView;
        board = newBoard;
        still = calm;
        if (newSeating != seating) {
            seating = newSeating;
            removeFigures();
        }
        if (!figures.isEmpty()) {
            marks.add(Mark.BID);
            marks.add(Mark.ACKNOWLEDGEMENT);
        }
    }

    /** Moves the messages, and returns whether a journey is playing. A bid is not drawn over a slowed election. */
    boolean move(long clockMs) {
        List<Journey> playing = view.elections().scene().isShown() ? List.of() : journeys.at(clockMs);
        Set<BidJourneys.Entry> present = new HashSet<>();
        List<Bounds> occupied = new ArrayList<>(taken);
        if (still && !playing.isEmpty()) {
            view.nodes().stream()
                    .map(NodeView::uid)
                    .filter(seating::has)
                    .forEach(node -> occupied.add(seating.box(node)));
        }
        for (Journey journey : playing) {
            if (seating.has(journey.auctioneer()) && !journey.hops().isEmpty()) {
                present.add(journey.entry());
                if (!figures.containsKey(journey.entry())) {
                    figures.put(journey.entry(), new Figure(journey));
                }
                figures.get(journey.entry()).show(journey, occupied);
            }
        }
        figures.entrySet()
                .removeIf(each ->
                        !present.contains(each.getKey()) && getChildren().remove(each.getValue().group));
        return !playing.isEmpty();
    }

    void clear() {
        journeys.clear();
        removeFigures();
    }

    private void removeFigures() {
        figures.clear();
        getChildren().clear();
    }

    private Bounds placeForBidder(double width, double height, RingLayout layout, int auctioneer) {
        List<Bounds> obstacles = new ArrayList<>(taken);
        figures.values().forEach(figure -> obstacles.add(figure.place));

        for (int seat = 0; seat < layout.count(); seat++) {
            if (seat != auctioneer) {
                obstacles.add(box(layout, seat));
            }
        }
        double middle = layout.freeRadius() * 0.7;
        obstacles.add(new BoundingBox(layout.centreX() - middle, layout.centreY() - middle, 2 * middle, 2 * middle));
        List<Bounds> places = new ArrayList<>();
        double y = layout.area().getMaxY() - height - STEP;
        do {
            places.add(new BoundingBox(layout.area().getMaxX() - width - layout.em(), y, width, height));
            places.add(new BoundingBox(layout.area().getMinX() + layout.em(), y, width, height));
            y -= height / 2 + STEP;
        } while (y > layout.area().getMinY());
        return places.stream()
                .min(Comparator.comparingDouble(place -> cost(place, layout, auctioneer, obstacles)))
                .orElseThrow();
    }

    /** Returns the length of the line from a bidder's place, plus a penalty for everything that is covered. */
    private static double cost(Bounds place, RingLayout layout, int auctioneer, List<Bounds> obstacles) {
        Route line = Route.straight(
                place.getCenterX(), place.getCenterY(), layout.seatX(auctioneer), layout.seatY(auctioneer));
        double cost = line.length()
                + (obstacles.stream().anyMatch(place::intersects)
                        ? 10 * layout.area().getMaxX()
                        : 0);
        for (double along = 0; along < line.length(); along += STEP) {
            double x = line.x(along / line.length());
            double y = line.y(along / line.length());
            cost += obstacles.stream().anyMatch(obstacle -> obstacle.contains(x, y)) ? 20 * STEP : 0;
        }
        return cost;
    }

    private static Bounds box(RingLayout layout, int seat) {
        double radius = layout.nodeRadius();
        return new BoundingBox(layout.seatX(seat) - radius, layout.seatY(seat) - radius, 2 * radius, 2 * radius);
    }

    /** Takes the pill's place, and returns false if that is not free. */
    private static boolean occupy(Pill pill, List<Bounds> occupied) {
        Bounds box = pill.getBoundsInParent();
        return occupied.stream().noneMatch(box::intersects) && occupied.add(box);
    }

    private MoneyFormat money(Uid auctioneer) {
        String auctionId = view.node(auctioneer).map(NodeView::auctionId).orElse("");
        return board.stream()
                .filter(line -> line.auctionId().equals(auctionId))
                .map(BoardLine::money)
                .findFirst()
                .orElseGet(() -> MoneyFormat.of(view, auctionId));
    }

    /** The bidder, the lines and the messages of one journey. */
    private final class Figure {
        private final Group group = new Group();
        private final Pill bidder = new Pill();
        /** The message to or from each follower and each other bidder. NOBODY stands for the bidder. */
        private final Map<Uid, Pill> pills = new HashMap<>();

        private final Uid auctioneer;
        private final MoneyFormat money;
        private final Route toBidder;
        private final Bounds place;
        private final boolean isFloating;
        private long cents = -1;
        private String amount = "Bid";

        Figure(Journey journey) {
            auctioneer = journey.auctioneer();
            money = money(auctioneer);
            RingLayout layout = seating.layout(auctioneer);

            bidder.setGraphic(Glyphs.shape(Glyphs.PERSON, "person"));
            group.setManaged(false);
            group.getChildren().add(bidder);
            getChildren().add(group);
            String name = PlainText.line(journey.bidder());
            bidder.dress(name.length() > NAME_MAX ? name.substring(0, NAME_MAX - 1) + "…" : name, "bidder");
            int seat = seating.seat(auctioneer);
            Optional<Bounds> own = bidders.place(journey.client());
            isFloating = own.isEmpty();
            place = own.orElseGet(() -> placeForBidder(bidder.getWidth(), bidder.getHeight(), layout, seat));
            double x = place.getCenterX();
            double y = place.getCenterY();
            bidder.centreAt(x, y);
            toBidder = bidders.route(auctioneer, journey.client(), seating)
                    .orElseGet(() -> Route.straight(layout.seatX(seat), layout.seatY(seat), x, y)
                            .trimmed(layout.nodeRadius() * 1.1, 0));
            addLine(toBidder);
        }

        /** A message is hidden while it passes a name. Labels can change after the bidder was placed. */
        void show(Journey journey, List<Bounds> occupied) {
            bidder.setVisible(isFloating && occupy(bidder, occupied));
            if (journey.cents() != cents) {
                cents = journey.cents();
                amount = money.format(cents);
            }
            Set<Node> moving = new HashSet<>();
            for (Hop hop : journey.hops()) {
                route(hop).ifPresent(route -> moving.add(place(hop, route, journey)));
            }
            pills.values()
                    .forEach(pill ->
                            pill.setVisible(moving.contains(pill) && (still ? occupy(pill, occupied) : isClear(pill))));
        }

        private boolean isClear(Pill pill) {
            Bounds box = pill.getBoundsInParent();
            return !box.intersects(place) && names.stream().noneMatch(box::intersects);
        }

        /** Returns the way of a message, if both its ends are in the picture. */
        private Optional<Route> route(Hop hop) {
            if (hop.leg() == Leg.MULTICAST) {
                return bidders.route(auctioneer, hop.party(), seating);
            }
            return hop.party().isNobody()
                    ? Optional.of(toBidder)
                    : Optional.of(hop.party())
                            .filter(follower -> seating.onSameSide(auctioneer, follower))
                            .map(follower -> seating.direct(auctioneer, follower));
        }

        private Pill place(Hop hop, Route route, Journey journey) {
            Pill pill = pills.get(hop.party());
            if (pill == null) {
                pill = new Pill();
                pills.put(hop.party(), pill);
                group.getChildren().add(pill);
                if (route != toBidder) {
                    addLine(route);
                }
            }
            boolean carriesBid = hop.leg() != Leg.ACKNOWLEDGEMENT && hop.leg() != Leg.ANSWER;
            String answer = hop.leg() == Leg.ACKNOWLEDGEMENT ? "Stored" : journey.accepted() ? "Accepted" : "Rejected";
            pill.dress(carriesBid ? amount : answer, carriesBid ? "pill bid" : "pill acknowledgement");
            double eased = still ? 0.5 : hop.progress() * hop.progress() * (3 - 2 * hop.progress());
            double share = hop.leg() == Leg.BID || hop.leg() == Leg.ACKNOWLEDGEMENT ? 1 - eased : eased;
            pill.centreAt(route.x(share), route.y(share));
            return pill;
        }

        private void addLine(Route route) {
            Polyline line = new Polyline();
            line.getPoints().setAll(route.points());
            line.getStyleClass().add("bid-line");
            group.getChildren().add(0, line);
        }
    }
}
