package org.gavel.desktop.screens.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.geometry.Rectangle2D;
import javafx.scene.canvas.GraphicsContext;
import org.gavel.desktop.ui.TimeOfDay;
import org.gavel.protocol.monitor.RecordingLines;
import org.gavel.protocol.trace.TraceEvent;

/** Paints the part of a diagram that is in view, once. A label that would cover another one is left out. */
final class DiagramPainter {
    private static final double FAINT = 0.3;
    private static final double WASH = 0.075;
    private static final double FRAME = 0.5;
    /** Below this zoom, tokens and notes have no labels, and symbols shrink. */
    private static final double DETAIL_ZOOM = 0.5;
    /** Notes and symbols reach this far beyond their mark. */
    private static final double OVERHANG = 120;
    /** Each label is compared with all others, so their number is limited. */
    private static final int OCCUPIED_MAX = 600;

    /** A box reaches at least this far below its last lane, so that it encloses the notes. */
    private static final double NOTE_ROOM = 30;

    private static final double[] TOKEN_POSITIONS = {0.5, 0.35, 0.65, 0.22, 0.78};

    private final GraphicsContext g;
    private final Palette palette;
    private final Pen pen;
    private final SpaceTimeDiagram diagram;
    private final CanvasScale plot;
    private final Set<Long> lit;
    private final List<Rectangle2D> occupied = new ArrayList<>();

    /** Creates a painter that dims the events outside {@code lit}, unless that set is empty. */
    DiagramPainter(
            GraphicsContext graphics, Palette palette, SpaceTimeDiagram diagram, CanvasScale plot, Set<Long> lit) {
        g = graphics;
        this.palette = palette;
        this.diagram = diagram;
        this.plot = plot;
        this.lit = lit;
        pen = new Pen(graphics, palette);
    }

    /**
     * Paints everything.
     *
     * @param selected the selected mark, or null
     * @param covered the places of the buttons that lie on the canvas
     */
    void paint(SpaceTimeDiagram.Mark selected, List<Rectangle2D> covered) {
        occupied.addAll(covered);
        List<SpaceTimeDiagram.Box> boxes = diagram.boxes().stream()
                .filter(box -> plot.shows(box.fromX(), box.toX()))
                .toList();
        List<SpaceTimeDiagram.Mark> marks = diagram.marks().stream()
                .filter(mark -> plot.shows(mark.x() - OVERHANG, mark.x() + OVERHANG) && plot.showsLane(mark.lane()))
                .toList();
        List<SpaceTimeDiagram.Arrow> arrows = diagram.arrows().stream()
                .filter(arrow -> plot.shows(arrow.from().x(), endX(arrow)))
                .toList();
        boxes.forEach(this::frame);
        lifelines();
        skips();
        // Later boxes come first, so that a heading that stays in view cannot displace their titles.
        for (int i = boxes.size() - 1; i >= 0; i--) {
            headings(boxes.get(i));
        }
        axis();
        g.save();
        g.beginPath();
        g.rect(0, CanvasScale.LANES_TOP - 3, plot.width(), plot.height());
        g.clip();
        arrows.forEach(this::arrow);
        marks.stream().filter(mark -> !mark.symbol().isLarge()).forEach(this::symbol);
        marks.stream().filter(mark -> mark.symbol().isLarge()).forEach(this::symbol);
        if (plot.viewport().zoom() >= DETAIL_ZOOM) {
            arrows.stream().filter(arrow -> !arrow.token().isEmpty()).forEach(this::token);
            notes(marks, arrows);
            arrows.stream().filter(arrow -> arrow.to() == null).forEach(this::noReceipt);
        }
        g.setGlobalAlpha(1);
        if (selected != null) {
            pen.ring(
                    plot.x(selected.x()),
                    plot.y(selected.lane()),
                    Pen.radius(selected.symbol()) + 4.5,
                    Palette.Ink.SELECTION);
        }
        g.restore();
    }

    private void frame(SpaceTimeDiagram.Box box) {
        Palette.Ink ink = box.episode().election() == null ? Palette.Ink.BID : Palette.Ink.ELECTION;
        double x = Math.round(plot.x(box.fromX())) + 0.5;
        double width = Math.round(plot.x(box.toX())) + 0.5 - x;
        double top = CanvasScale.BOX_TOP + 0.5;
        double below = Math.max(NOTE_ROOM, Math.round(plot.rows().height(box.lastLane()) / 2));
        double bottom = Math.max(CanvasScale.LANES_TOP, plot.y(box.lastLane()) + below) + 0.5;
        g.setGlobalAlpha(WASH);
        g.setFill(palette.colour(ink));
        g.fillRoundRect(x, top, width, bottom - top, 14, 14);
        g.setGlobalAlpha(FRAME);
        g.setStroke(palette.colour(ink));
        g.setLineWidth(1);
        g.strokeRoundRect(x, top, width, bottom - top, 14, 14);
        g.setGlobalAlpha(FAINT);
        if (!box.columns().isEmpty()) {
            pen.line(x, top + CanvasScale.TITLE_HEIGHT, x + width, top + CanvasScale.TITLE_HEIGHT, ink, 1);
        }
        for (SpaceTimeDiagram.Column column : box.columns()) {
            double columnX = Math.round(plot.x(column.fromX())) + 0.5;
            if (columnX > x) {
                pen.line(columnX, top + CanvasScale.TITLE_HEIGHT, columnX, bottom, ink, 1);
            }
        }
        g.setGlobalAlpha(1);
    }

    /** A heading stays in view while its box is scrolled past. */
    private void headings(SpaceTimeDiagram.Box box) {
        double x = Math.max(0, plot.x(box.fromX())) + 12;
        double endX = Math.min(plot.width(), plot.x(box.toX())) - 4;
        double y = CanvasScale.BOX_TOP + CanvasScale.TITLE_HEIGHT / 2;
        String title = box.episode().title();
        double detailX = x + palette.width(title, true) + 8;
        if (detailX - 8 <= endX && label(title, x, y, Palette.Ink.TEXT, true)) {
            String detail = box.episode().detail();
            while (detailX + palette.width(detail, false) > endX
                    || !label(detail, detailX, y, Palette.Ink.MUTED, false)) {
                if (!detail.contains(" · ")) {
                    break;
                }
                detail = detail.substring(0, detail.lastIndexOf(" · "));
            }
        }
        for (SpaceTimeDiagram.Column column : box.columns()) {
            double fromX = Math.max(0, plot.x(column.fromX()));
            double room = Math.min(plot.width(), plot.x(column.toX())) - fromX - palette.width(column.name(), true);
            if (room >= 2) {
                double phaseY = CanvasScale.BOX_TOP + CanvasScale.TITLE_HEIGHT + CanvasScale.PHASE_HEIGHT / 2 + 1;
                label(column.name(), fromX + room / 2, phaseY, Palette.Ink.ELECTION_TEXT, true);
            }
        }
    }

    private void lifelines() {
        Map<Integer, List<SpaceTimeDiagram.Span>> spans = diagram.spans().stream()
                .filter(span -> plot.shows(span.fromX(), span.toX()))
                .sorted(Comparator.comparingDouble(SpaceTimeDiagram.Span::fromX))
                .collect(Collectors.groupingBy(SpaceTimeDiagram.Span::lane));
        for (int lane = 0; lane < diagram.lanes().size(); lane++) {
            if (!plot.showsLane(lane)) {
                continue;
            }
            double y = plot.y(lane);
            Palette.Ink ink = diagram.lanes().get(lane).isMinor() ? Palette.Ink.LINE : Palette.Ink.LIFELINE;
            List<SpaceTimeDiagram.Span> own = spans.getOrDefault(lane, List.of());
            double x = 0;
            for (SpaceTimeDiagram.Span span : own) {
                if (span.state() == SpaceTimeDiagram.State.DOWN) {
                    stretch(x, plot.x(span.fromX()), y - 0.5, 1, ink);
                    x = plot.x(span.toX());
                }
            }
            stretch(x, plot.width(), y - 0.5, 1, ink);
            for (SpaceTimeDiagram.Span span : own) {
                if (span.state() == SpaceTimeDiagram.State.AUCTIONEER) {
                    stretch(plot.x(span.fromX()), plot.x(span.toX()), y - 2, 4, Palette.Ink.AUCTIONEER);
                } else if (span.state() == SpaceTimeDiagram.State.MANAGER) {
                    stretch(plot.x(span.fromX()), plot.x(span.toX()), y - 2.5, 1.5, Palette.Ink.MANAGER);
                    stretch(plot.x(span.fromX()), plot.x(span.toX()), y + 1, 1.5, Palette.Ink.MANAGER);
                }
            }
        }
    }

    private void stretch(double fromX, double toX, double top, double thickness, Palette.Ink ink) {
        double x = Math.max(0, fromX);
        double width = Math.min(plot.width(), toX) - x;
        if (width > 0) {
            g.setFill(palette.colour(ink));
            g.fillRect(x, top, width, thickness);
        }
    }

    private void skips() {
        for (TimeAxis.Skip skip : diagram.axis().skips()) {
            if (!plot.shows(skip.x(), skip.x() + TimeAxis.SKIP_WIDTH)) {
                continue;
            }
            double x = Math.round(plot.x(skip.x())) + 0.5;
            double width = Math.round(TimeAxis.SKIP_WIDTH * plot.viewport().zoom());
            g.setFill(palette.colour(Palette.Ink.CARD));
            g.fillRect(x, CanvasScale.AXIS_HEIGHT, width, plot.height());
            pen.line(x, CanvasScale.AXIS_HEIGHT, x, plot.height(), Palette.Ink.LINE, 1, Pen.REPLY);
            pen.line(x + width, CanvasScale.AXIS_HEIGHT, x + width, plot.height(), Palette.Ink.LINE, 1, Pen.REPLY);
            if (width >= Pen.TEXT_HEIGHT - 2) {
                String text = TimeAxis.label(skip);
                double length = palette.width(text, false);
                double bottom = (CanvasScale.AXIS_HEIGHT + plot.height() + length) / 2;
                occupied.add(new Rectangle2D(x, bottom - length, width, length));
                g.save();
                g.translate(x + width / 2, bottom);
                g.rotate(-90);
                pen.text(text, 0, 0, Palette.Ink.MUTED, false);
                g.restore();
            }
        }
    }

    /**
     * A bar marks each millisecond with events. The first label in view is a time of day, so that the others have one.
     */
    private void axis() {
        stretch(0, plot.width(), CanvasScale.AXIS_HEIGHT - 1, 1, Palette.Ink.LINE);
        List<TimeAxis.Instant> instants = diagram.axis().instants().stream()
                .filter(instant -> plot.shows(instant.fromX(), instant.toX()))
                .toList();
        for (TimeAxis.Instant instant : instants) {
            stretch(
                    plot.x(instant.fromX()),
                    plot.x(instant.toX()),
                    CanvasScale.AXIS_HEIGHT - 3,
                    2,
                    Palette.Ink.LIFELINE);
        }
        double freeX = 0;
        TimeAxis.Instant origin = null;
        for (TimeAxis.Instant instant : instants) {
            boolean isOrigin = origin == null || origin.originMs() != instant.originMs();
            String text = isOrigin ? TimeOfDay.of(instant.atMs()) : TimeAxis.elapsed(instant.atMs() - origin.atMs());
            double width = palette.width(text, isOrigin);
            double tickX = Math.round(plot.x(instant.fromX()));
            double x = Math.max(6, tickX - 12);
            if (x >= freeX && x + width <= plot.width()) {
                pen.text(
                        text,
                        x,
                        CanvasScale.AXIS_HEIGHT / 2 - 2,
                        isOrigin ? Palette.Ink.TEXT : Palette.Ink.MUTED,
                        isOrigin);
                pen.line(
                        tickX + 0.5,
                        CanvasScale.AXIS_HEIGHT - 8,
                        tickX + 0.5,
                        CanvasScale.AXIS_HEIGHT - 1,
                        Palette.Ink.MUTED,
                        1);
                freeX = x + width + 14;
                origin = isOrigin ? instant : origin;
            }
        }
    }

    /** A message without a receipt is drawn as a short arrow that points towards the receiver. */
    private static double endX(SpaceTimeDiagram.Arrow arrow) {
        return arrow.to() == null
                ? arrow.from().x() + (arrow.isLost() ? 24 : 12)
                : arrow.to().x();
    }

    /** A lost message ends just before its receiver's line, so that it is clear who misses it. */
    private double endY(SpaceTimeDiagram.Arrow arrow) {
        double y = plot.y(arrow.from().lane());
        double side = Math.signum(plot.y(arrow.toLane()) - y);
        return arrow.isLost() ? plot.y(arrow.toLane()) - side * 9 : y + side * 20;
    }

    private void arrow(SpaceTimeDiagram.Arrow arrow) {
        TraceEvent sent = arrow.from().entry().event();
        double[] dashes =
                Way.of(sent) == Way.ANNOUNCEMENT ? Pen.ANNOUNCEMENT : Way.isReply(sent) ? Pen.REPLY : Pen.SOLID;
        double x = plot.x(arrow.from().x());
        double y = plot.y(arrow.from().lane());
        if (arrow.isLost()) {
            dim(arrow.from());
            pen.lost(x, y, plot.x(endX(arrow)), endY(arrow));
        } else if (arrow.to() == null) {
            dim(arrow.from());
            pen.arrow(x, y, plot.x(endX(arrow)), endY(arrow), 0, ink(sent), dashes);
        } else {
            dim(arrow.to());
            pen.arrow(
                    x,
                    y,
                    plot.x(endX(arrow)),
                    plot.y(arrow.toLane()),
                    Pen.radius(arrow.to().symbol()),
                    ink(sent),
                    dashes);
        }
    }

    private void token(SpaceTimeDiagram.Arrow arrow) {
        if (arrow.to() == null) {
            return;
        }
        dim(arrow.to());
        double x = plot.x(arrow.from().x());
        double y = plot.y(arrow.from().lane());
        for (double share : TOKEN_POSITIONS) {
            Rectangle2D bounds = pen.tokenBounds(
                    arrow.token(), x + share * (plot.x(arrow.to().x()) - x), y + share * (plot.y(arrow.toLane()) - y));
            if (claim(bounds)) {
                pen.token(arrow.token(), bounds, arrow.isWinning());
                return;
            }
        }
    }

    private void symbol(SpaceTimeDiagram.Mark mark) {
        dim(mark);
        double x = plot.x(mark.x());
        double y = plot.y(mark.lane());
        double scale = Math.max(0.6, Math.min(1, plot.viewport().zoom() / DETAIL_ZOOM));
        g.save();
        g.translate(x, y);
        g.scale(scale, scale);
        pen.symbol(mark.symbol(), 0, 0, ink(mark.entry().event()));
        g.restore();
        if (mark.symbol().isLarge()) {
            double radius = Pen.SYMBOL_RADIUS;
            occupied.add(new Rectangle2D(x - radius, y - radius, 2 * radius, 2 * radius));
        }
    }

    /** The notes of the large symbols are placed first. A note that repeats the one before it is left out. */
    private void notes(List<SpaceTimeDiagram.Mark> marks, List<SpaceTimeDiagram.Arrow> arrows) {
        List<SpaceTimeDiagram.Mark> noted = new ArrayList<>();
        for (SpaceTimeDiagram.Mark mark : marks) {
            SpaceTimeDiagram.Mark before = noted.isEmpty() ? null : noted.get(noted.size() - 1);
            boolean repeats = before != null && before.note().equals(mark.note()) && mark.x() - before.x() < OVERHANG;
            if (!mark.note().isEmpty() && !repeats) {
                noted.add(mark);
            }
        }
        noted.sort(Comparator.comparing(mark -> !mark.symbol().isLarge()));
        noted.stream().limit(OCCUPIED_MAX).forEach(mark -> note(mark, arrows));
    }

    private void note(SpaceTimeDiagram.Mark mark, List<SpaceTimeDiagram.Arrow> arrows) {
        dim(mark);
        double x = plot.x(mark.x());
        double y = plot.y(mark.lane());
        Symbol symbol = mark.symbol();
        if (symbol == Symbol.CRASH) {
            // The lifeline has ended, so there is room to the right.
            label(mark.note(), x + Pen.SYMBOL_RADIUS + 6, y, Palette.Ink.BAD, true);
            return;
        }
        boolean isBold = symbol == Symbol.NOMINATION || symbol == Symbol.AUCTIONEER || symbol == Symbol.MANAGER;
        Palette.Ink ink = isBold || symbol == Symbol.CLIENT ? Palette.Ink.TEXT : Palette.Ink.MUTED;
        double width = palette.width(mark.note(), isBold);
        // The answer comes last in its box, so its note extends to the left.
        boolean endsBid = symbol == Symbol.CLIENT && !mark.entry().event().isSending();
        double left = endsBid ? x - width + 8 : x - Math.min(symbol.isLarge() ? 14 : 10, width / 2);
        double distance = Pen.radius(symbol) + Pen.TEXT_HEIGHT / 2 + 3;
        double side = freerSide(mark, width, arrows);
        for (double noteY : new double[] {y + side * distance, y - side * distance}) {
            if (noteY >= CanvasScale.LANES_TOP + 3 && label(mark.note(), left, noteY, ink, isBold)) {
                return;
            }
        }
    }

    /** Returns -1 if fewer arrows meet the lane from above than from below near a mark, and 1 otherwise. */
    private static int freerSide(SpaceTimeDiagram.Mark mark, double width, List<SpaceTimeDiagram.Arrow> arrows) {
        Predicate<SpaceTimeDiagram.Mark> isNear = end ->
                end != null && end.lane() == mark.lane() && end.x() > mark.x() - 20 && end.x() < mark.x() + width;
        int below = 0;
        for (SpaceTimeDiagram.Arrow arrow : arrows) {
            if (isNear.test(arrow.from())) {
                below += Integer.signum(arrow.toLane() - mark.lane());
            } else if (isNear.test(arrow.to())) {
                below += Integer.signum(arrow.from().lane() - mark.lane());
            }
        }
        return below > 0 || below == 0 && mark.symbol() == Symbol.SUSPICION ? -1 : 1;
    }

    private void noReceipt(SpaceTimeDiagram.Arrow arrow) {
        dim(arrow.from());
        double y = plot.y(arrow.from().lane());
        double side = Math.signum(plot.y(arrow.toLane()) - y);
        String text = diagram.missingReceipt(arrow);
        double width = palette.width(text, false);
        double x = plot.x(endX(arrow));
        if (arrow.isLost()) {
            label(text, x + 8, endY(arrow) - side * 2, Palette.Ink.BAD, false);
            return;
        }
        // The sender's next message often leaves to the right, so the label prefers the left.
        for (double left : new double[] {x - width, x - 30, x}) {
            if (label(text, left, endY(arrow) + side * 8, Palette.Ink.MUTED, false)) {
                return;
            }
        }
    }

    private boolean label(String text, double x, double y, Palette.Ink ink, boolean isBold) {
        boolean isFree = claim(
                new Rectangle2D(x - 2, y - Pen.TEXT_HEIGHT / 2, palette.width(text, isBold) + 4, Pen.TEXT_HEIGHT));
        if (isFree) {
            if (crossesLifeline(y)) {
                g.setFill(palette.colour(Palette.Ink.CARD));
                g.fillRoundRect(x - 3, y - Pen.TEXT_HEIGHT / 2, palette.width(text, isBold) + 6, Pen.TEXT_HEIGHT, 6, 6);
            }
            pen.text(text, x, y, ink, isBold);
        }
        return isFree;
    }

    /** In low lanes, a note lies on the neighbouring lifeline. A crash's note lies exactly where its own one was. */
    private boolean crossesLifeline(double y) {
        return y > CanvasScale.LANES_TOP
                && IntStream.range(0, diagram.lanes().size())
                        .mapToDouble(lane -> Math.abs(plot.y(lane) - y))
                        .anyMatch(distance -> distance > 0 && distance < Pen.TEXT_HEIGHT / 2 + 2);
    }

    private boolean claim(Rectangle2D bounds) {
        return occupied.size() < OCCUPIED_MAX
                && occupied.stream().noneMatch(bounds::intersects)
                && occupied.add(bounds);
    }

    private void dim(SpaceTimeDiagram.Mark mark) {
        // A crash sends no message, so it is in no event's past; but it explains what follows.
        boolean isLit = lit.isEmpty()
                || mark.symbol() == Symbol.CRASH
                || lit.contains(mark.entry().number());
        g.setGlobalAlpha(isLit ? 1 : FAINT);
    }

    private static Palette.Ink ink(TraceEvent event) {
        if (RecordingLines.isOfLostBid(event)) {
            return Palette.Ink.BAD;
        }
        return switch (Way.of(event)) {
            case TOKEN, ANNOUNCEMENT -> Palette.Ink.ELECTION;
            case PROMISE -> Palette.Ink.TEXT;
            case BID -> Palette.Ink.BID;
            case NONE -> event.isOfLeadership() ? Palette.Ink.TEXT : Palette.Ink.MUTED;
        };
    }
}
