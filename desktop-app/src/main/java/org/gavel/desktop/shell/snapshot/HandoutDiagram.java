package org.gavel.desktop.shell.snapshot;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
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
final class HandoutDiagram {
    private static final int LANES_MAX = 13;
    private static final int COLUMNS_MAX = 12;
    private static final int BANDS_MAX = 5;
    /** The requests for promises, the promises and the winner's first service take this many columns. */
    private static final int RECOVERY_COLUMNS = 4;

    private static final double NAMES_WIDTH = 88;
    private static final double SUSPICION_WIDTH = 96;
    private static final double PHASE_HEIGHT = 38;
    private static final double FIRST_LANE_Y = 68;
    private static final double WIDTH = 710;
    private static final String DIAMOND = "M -6 0 L 0 -6 L 6 0 L 0 6 Z";

    /** The columns of one band, and the column in which the winner's token returns. */
    private record Columns(int first, int last, int nomination) {}

    private final Handout handout;
    private final List<Uid> lanes;
    private final Columns columns;
    private final Svg svg;
    private final double laneHeight;
    private final double left;
    private final List<Point2D> numbered = new ArrayList<>();

    private HandoutDiagram(Handout handout, List<Uid> lanes, Columns columns, boolean isBlank) {
        this.handout = handout;
        this.lanes = lanes;
        this.columns = columns;
        laneHeight = lanes.size() <= 6 ? 58 : 40;
        left = NAMES_WIDTH + (columns.first() == 0 && handout.account().hasSuspicionPhase() ? SUSPICION_WIDTH : 0);
        svg = new Svg(WIDTH, lanes.isEmpty() ? PHASE_HEIGHT : FIRST_LANE_Y + (lanes.size() - 1) * laneHeight + 24);
        addPhases();
        lanes.forEach(this::addLane);
        if (!lanes.isEmpty() && !isBlank) {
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

    /**
     * Returns the bands. If they would not be readable, there is only one, with the phases and no lanes.
     *
     * @param seats the order of the lanes
     * @param isBlank whether the arrows are left for a student to draw
     */
    static List<HandoutDiagram> of(Handout handout, List<Handout.Seat> seats, boolean isBlank) {
        List<ElectionMessage> traced = handout.account().lcr().all().stream()
                .filter(message -> !message.isMissing())
                .toList();
        List<Uid> lanes = Stream.of(
                        Stream.of(handout.account().leader()).filter(winner -> !isBlank),
                        seats.stream().map(Handout.Seat::uid),
                        traced.stream().flatMap(message -> Stream.of(message.from(), message.to())),
                        handout.promisers().stream())
                .flatMap(nodes -> nodes)
                .distinct()
                .toList();
        // A blank diagram is always one band, so that its length tells nothing.
        int nomination = isBlank
                ? COLUMNS_MAX - RECOVERY_COLUMNS
                : handout.winningReturn()
                        .map(ElectionMessage::step)
                        .orElseGet(() -> lastStep(traced.stream().filter(message -> message.kind() == Kind.TOKEN)));
        int last = Math.max(nomination + RECOVERY_COLUMNS, isBlank ? 0 : lastStep(traced.stream()));
        List<Columns> bands = new ArrayList<>();
        if (last <= COLUMNS_MAX) {
            bands.add(new Columns(0, last, nomination));
        } else {
            divide(0, nomination, nomination, bands);
            divide(nomination, last, nomination, bands);
        }
        return traced.isEmpty() || lanes.size() > LANES_MAX || bands.size() > BANDS_MAX
                ? List.of(new HandoutDiagram(handout, List.of(), new Columns(0, 2, 1), isBlank))
                : bands.stream()
                        .map(band -> new HandoutDiagram(handout, lanes, band, isBlank))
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

    String svg() {
        return svg.end();
    }

    boolean hasLanes() {
        return !lanes.isEmpty();
    }

    private double x(double column) {
        return left + 8 + (WIDTH - left - 18) * (column - columns.first()) / (columns.last() - columns.first());
    }

    private Point2D at(double column, Uid node) {
        return new Point2D(x(column), FIRST_LANE_Y + lanes.indexOf(node) * laneHeight);
    }

    private void addPhases() {
        FailoverTime time = handout.account().time();
        double border = columns.nomination() <= columns.first()
                ? left
                : columns.nomination() >= columns.last() ? WIDTH : x(columns.nomination());
        addPhase(
                lanes.isEmpty() && left > NAMES_WIDTH ? 0 : NAMES_WIDTH,
                left,
                handout.account().firstPhase(),
                time.suspicion(),
                "suspicion");
        addPhase(left, border, "Election", time.election(), "tokens");
        addPhase(border, WIDTH, "Promises and log", time.recovery(), "recovery");
    }

    private void addPhase(double fromX, double toX, String name, String time, String style) {
        if (toX > fromX) {
            svg.box(fromX, toX - fromX - 2, PHASE_HEIGHT, style);
            svg.words(new Point2D(fromX + 8, PHASE_HEIGHT / 2), "start", toX - fromX - 10, name, time);
        }
    }

    private void addLane(Uid node) {
        double y = at(0, node).getY();
        boolean isSkipped = handout.seats().stream().anyMatch(seat -> seat.uid().equals(node) && seat.isSkipped());
        svg.words(
                new Point2D(0, y),
                "start",
                NAMES_WIDTH - 4,
                handout.name(node),
                node.shortForm() + (isSkipped ? ", skipped" : ""));
        svg.line(new Point2D(NAMES_WIDTH, y), new Point2D(WIDTH, y), isSkipped ? "lane skipped" : "lane");
        if (left > NAMES_WIDTH && handout.hasSuspected(node)) {
            svg.disc("?", new Point2D(NAMES_WIDTH + SUSPICION_WIDTH / 2, y), 8, "doubt");
        }
    }

    private void addRecovery() {
        Uid winner = handout.account().leader();
        int start = columns.nomination();
        for (Uid voter : handout.promisers()) {
            addArrow(at(start + 0.4, winner), at(start + 1.4, voter), "request");
            addArrow(at(start + 1.6, voter), at(start + 2.6, winner), "promise");
        }
        if (!handout.promisers().isEmpty()) {
            addWord(start + 0.7, "Prepare");
            addWord(start + 2.3, "Promise");
        }
        addWord(start + 3.5, "serves");
        svg.line(at(start + 3.2, winner), new Point2D(WIDTH, FIRST_LANE_Y), "serves");
    }

    private void addArrow(Point2D from, Point2D to, String style) {
        svg.arrow(from, from.midpoint(to), to, style);
    }

    private void addWord(double column, String word) {
        svg.words(new Point2D(x(column), FIRST_LANE_Y - 16), "middle", WIDTH, "", word);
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
        svg.disc("", from, 2.5, "origin");
        if (message.receipt() == null) {
            Point2D gone = to.add(from.subtract(to).normalize().multiply(9));
            addArrow(from, gone, style + " lost");
            svg.sign(Glyphs.CROSS, gone, 0.5, "fate");
            return;
        }
        addArrow(from, to, style);
        if (message.fate() == ElectionMessage.Fate.DISCARDED) {
            svg.sign(Glyphs.BARRED, to.add(-3, 10 * beyond), 0.9, "fate");
        } else if (message.fate() == ElectionMessage.Fate.RETURNED && message.kind() == Kind.TOKEN) {
            svg.sign(DIAMOND, to, 1, "nomination");
        }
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
        svg.disc(
                String.valueOf(row.number()),
                place,
                Svg.NUMBER_RADIUS,
                "number" + (row.isWinners() ? " filled" : "") + (row.number() > 99 ? " long" : ""));
    }

    private double clearance(Point2D place) {
        return numbered.stream().mapToDouble(place::distance).reduce(2.4 * Svg.NUMBER_RADIUS, Math::min);
    }
}
