package org.gavel.desktop.shell.snapshot;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.geometry.Pos;
import javafx.geometry.Rectangle2D;
import javafx.scene.Group;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Polygon;
import javafx.scene.shape.SVGPath;
import org.gavel.desktop.shell.snapshot.Handout.Row;
import org.gavel.desktop.ui.Glyphs;
import org.gavel.protocol.explain.ElectionMessage;
import org.gavel.protocol.explain.ElectionMessage.Kind;
import org.gavel.protocol.explain.FailoverTime;
import org.gavel.protocol.identity.Uid;

/**
 * One band of a handout's space-time diagram. Each column is a step of cause and effect, and a message takes one. A
 * long election continues in further bands.
 */
final class HandoutDiagram extends Pane {
    private static final int LANES_MAX = 13;
    private static final int COLUMNS_MAX = 12;
    private static final int BANDS_MAX = 5;
    /** The requests for promises, the promises and the winner's first service take this many columns. */
    private static final int RECOVERY_COLUMNS = 4;

    private static final double NAMES_WIDTH = 88;
    private static final double SUSPICION_WIDTH = 96;
    private static final double PHASE_HEIGHT = 38;
    private static final double FIRST_LANE_Y = 68;
    private static final double WORDS_WIDTH = 92;

    /** The columns of one band, and the column in which the winner's token returns. */
    private record Columns(int first, int last, int nomination) {}

    private final Handout handout;
    private final List<Uid> lanes;
    private final Columns columns;
    private final double width;
    private final double laneHeight;
    private final double left;
    private final List<Point2D> numbered = new ArrayList<>();

    private HandoutDiagram(Handout handout, List<Uid> lanes, Columns columns, double width) {
        this.handout = handout;
        this.lanes = lanes;
        this.columns = columns;
        this.width = width;
        laneHeight = lanes.size() <= 6 ? 58 : 40;
        left = NAMES_WIDTH + (columns.first() == 0 && handout.account().hasSuspicionPhase() ? SUSPICION_WIDTH : 0);
        setMinSize(width, lanes.isEmpty() ? PHASE_HEIGHT : FIRST_LANE_Y + (lanes.size() - 1) * laneHeight + 24);
        setPrefSize(width, getMinHeight());
        addPhases();
        lanes.forEach(this::addLane);
        if (!lanes.isEmpty()) {
            if (columns.first() <= columns.nomination() && columns.nomination() < columns.last()) {
                addRecovery();
            }
            List<Row> rows = handout.rows().stream()
                    .filter(row -> row.message().step() > columns.first()
                            && row.message().step() <= columns.last())
                    .toList();
            rows.forEach(this::addMessage);
            rows.forEach(this::addNumber);
        }
    }

    /** Returns the bands. If they would not be readable, there is only one, with the phases and no lanes. */
    static List<HandoutDiagram> of(Handout handout, double width) {
        List<ElectionMessage> traced = handout.account().lcr().all().stream()
                .filter(message -> !message.isMissing())
                .toList();
        List<Uid> lanes = Stream.of(
                        Stream.of(handout.account().leader()),
                        handout.seats().stream().map(Handout.Seat::uid),
                        traced.stream().flatMap(message -> Stream.of(message.from(), message.to())),
                        handout.promisers().stream())
                .flatMap(nodes -> nodes)
                .distinct()
                .toList();
        int nomination = handout.winningReturn()
                .map(ElectionMessage::step)
                .orElseGet(() -> lastStep(traced.stream().filter(message -> message.kind() == Kind.TOKEN)));
        int last = Math.max(nomination + RECOVERY_COLUMNS, lastStep(traced.stream()));
        List<Columns> bands = new ArrayList<>();
        if (last <= COLUMNS_MAX) {
            bands.add(new Columns(0, last, nomination));
        } else {
            divide(0, nomination, nomination, bands);
            divide(nomination, last, nomination, bands);
        }
        return traced.isEmpty() || lanes.size() > LANES_MAX || bands.size() > BANDS_MAX
                ? List.of(new HandoutDiagram(handout, List.of(), new Columns(0, 2, 1), width))
                : bands.stream()
                        .map(band -> new HandoutDiagram(handout, lanes, band, width))
                        .toList();
    }

    private static int lastStep(Stream<ElectionMessage> messages) {
        return messages.mapToInt(ElectionMessage::step).max().orElse(0);
    }

    /** Divides the columns into bands of about the same length. */
    private static void divide(int first, int last, int nomination, List<Columns> bands) {
        int count = (last - first + COLUMNS_MAX - 1) / COLUMNS_MAX;
        for (int band = 0; band < count; band++) {
            bands.add(new Columns(
                    first + (last - first) * band / count, first + (last - first) * (band + 1) / count, nomination));
        }
    }

    boolean hasLanes() {
        return !lanes.isEmpty();
    }

    private double x(double column) {
        return left + 8 + (width - left - 18) * (column - columns.first()) / (columns.last() - columns.first());
    }

    private Point2D at(double column, Uid node) {
        return new Point2D(x(column), FIRST_LANE_Y + lanes.indexOf(node) * laneHeight);
    }

    private void addPhases() {
        FailoverTime time = handout.account().time();
        double border = columns.nomination() <= columns.first()
                ? left
                : columns.nomination() >= columns.last() ? width : x(columns.nomination());
        addPhase(
                lanes.isEmpty() && left > NAMES_WIDTH ? 0 : NAMES_WIDTH,
                left,
                "Suspicion",
                time.suspicion(),
                "suspicion");
        addPhase(left, border, "Election", time.election(), "tokens");
        addPhase(border, width, "Promises and log", time.recovery(), "recovery");
    }

    private void addPhase(double fromX, double toX, String name, String time, String style) {
        if (toX > fromX) {
            getChildren()
                    .add(HandoutShapes.styled(
                            HandoutShapes.words(
                                    new Rectangle2D(fromX, 0, toX - fromX - 2, PHASE_HEIGHT),
                                    Pos.CENTER_LEFT,
                                    name,
                                    time),
                            "phase",
                            style));
        }
    }

    private void addLane(Uid node) {
        double y = at(0, node).getY();
        boolean isSkipped = handout.seats().stream().anyMatch(seat -> seat.uid().equals(node) && seat.isSkipped());
        getChildren()
                .add(HandoutShapes.words(
                        new Rectangle2D(0, y - 15, NAMES_WIDTH - 4, 30),
                        Pos.CENTER_LEFT,
                        handout.name(node),
                        node.shortForm() + (isSkipped ? ", skipped" : "")));
        getChildren()
                .add(HandoutShapes.line(
                        new Point2D(NAMES_WIDTH, y), new Point2D(width, y), "lane", isSkipped ? "skipped" : "member"));
        if (left > NAMES_WIDTH && handout.hasSuspected(node)) {
            getChildren()
                    .add(HandoutShapes.centred(
                            HandoutShapes.disc("?", 8, "doubt"), new Point2D(NAMES_WIDTH + SUSPICION_WIDTH / 2, y)));
        }
    }

    private void addRecovery() {
        Uid winner = handout.account().leader();
        int start = columns.nomination();
        for (Uid voter : handout.promisers()) {
            getChildren().add(HandoutShapes.arrow(at(start + 0.4, winner), at(start + 1.4, voter), "request"));
            getChildren().add(HandoutShapes.arrow(at(start + 1.6, voter), at(start + 2.6, winner), "promise"));
        }
        if (!handout.promisers().isEmpty()) {
            addWord(start + 0.7, "Prepare");
            addWord(start + 2.3, "Promise");
        }
        addWord(start + 3.5, "serves");
        getChildren().add(HandoutShapes.line(at(start + 3.2, winner), new Point2D(width, FIRST_LANE_Y), "serves"));
    }

    private void addWord(double column, String word) {
        getChildren()
                .add(HandoutShapes.words(
                        new Rectangle2D(x(column) - WORDS_WIDTH / 2, FIRST_LANE_Y - 24, WORDS_WIDTH, 16),
                        Pos.CENTER,
                        "",
                        word));
    }

    private Point2D start(ElectionMessage message) {
        return at(message.step() - 1, message.from());
    }

    private Point2D end(ElectionMessage message) {
        return at(message.step(), message.to());
    }

    private void addMessage(Row row) {
        ElectionMessage message = row.message();
        Point2D from = start(message);
        Point2D to = end(message);
        String style = message.kind() == Kind.TOKEN ? "token" : "announcement";
        double beyond = Math.signum(to.getY() - from.getY());
        getChildren().add(HandoutShapes.styled(new Circle(from.getX(), from.getY(), 2.5), "origin"));
        if (message.receipt() == null) {
            Point2D gone = to.add(from.subtract(to).normalize().multiply(9));
            getChildren()
                    .addAll(
                            HandoutShapes.styled(
                                    new Group(HandoutShapes.line(from, gone, "shaft")), "handout-arrow", style),
                            sign(Glyphs.CROSS, gone, 0.5));
            return;
        }
        getChildren().add(HandoutShapes.arrow(from, to, style));
        if (message.fate() == ElectionMessage.Fate.DISCARDED) {
            getChildren().add(sign(Glyphs.BARRED, to.add(-3, 10 * beyond), 0.9));
        } else if (message.fate() == ElectionMessage.Fate.RETURNED && message.kind() == Kind.TOKEN) {
            getChildren()
                    .add(HandoutShapes.styled(
                            new Polygon(
                                    to.getX() - 6,
                                    to.getY(),
                                    to.getX(),
                                    to.getY() - 6,
                                    to.getX() + 6,
                                    to.getY(),
                                    to.getX(),
                                    to.getY() + 6),
                            "origin"));
        }
    }

    private static SVGPath sign(String outline, Point2D place, double scale) {
        SVGPath sign = Glyphs.shape(outline, "fate");
        sign.setTranslateX(place.getX());
        sign.setTranslateY(place.getY());
        sign.setScaleX(scale);
        sign.setScaleY(scale);
        return sign;
    }

    /** Puts the number on its arrow, between two lanes, and as far as needed from the other numbers. */
    private void addNumber(Row row) {
        Point2D from = start(row.message());
        Point2D to = end(row.message());
        int gaps = Math.abs(lanes.indexOf(row.message().from())
                - lanes.indexOf(row.message().to()));
        Point2D place = IntStream.range(0, gaps)
                .boxed()
                .flatMap(gap -> Stream.of(0.42, 0.62, 0.3).map(share -> (gap + share) / gaps))
                .map(share -> from.add(to.subtract(from).multiply(share)))
                .max(Comparator.comparingDouble(this::clearance))
                .orElse(from);
        numbered.add(place);
        getChildren().add(HandoutShapes.centred(HandoutShapes.number(row), place));
    }

    private double clearance(Point2D place) {
        return numbered.stream().mapToDouble(place::distance).reduce(2.4 * HandoutShapes.NUMBER_RADIUS, Math::min);
    }
}
