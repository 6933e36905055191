package org.gavel.desktop.screens.timeline;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TracedDelivery;

/**
 * A laid-out space-time diagram. Horizontal positions are in pixels at the default font size and zoom; vertical ones
 * are lane indices.
 *
 * @param marks in the order of the log
 * @param spans the parts of lifelines that are not drawn as a plain line
 */
record SpaceTimeDiagram(
        List<Lane> lanes,
        List<Mark> marks,
        List<Arrow> arrows,
        List<Box> boxes,
        List<Span> spans,
        TimeAxis axis,
        double width) {
    static final SpaceTimeDiagram EMPTY =
            new SpaceTimeDiagram(List.of(), List.of(), List.of(), List.of(), List.of(), new TimeAxis(), 0);

    /**
     * The row of one node or client.
     *
     * @param key see {@link TimelineEntry#lane()}
     * @param isMinor true for a node that has nothing to do with the auctions shown; its row is lower
     */
    record Lane(Object key, String name, boolean isMinor) {
        boolean isClient() {
            return !(key instanceof Uid);
        }
    }

    /** An event on its lane. The note beside it may be empty. */
    record Mark(TimelineEntry entry, int lane, double x, Symbol symbol, String note) {}

    /**
     * A message.
     *
     * @param to the receipt; null if none was traced
     * @param toLane the receiver's lane
     * @param token the ID on a token, or empty
     * @param isWinning true if the token carries the ID that won the election
     */
    record Arrow(Mark from, Mark to, int toLane, String token, boolean isWinning) {
        /** Returns whether the sender knows that this message was lost. */
        boolean isLost() {
            return TracedDelivery.of(from.entry().event()).lost();
        }
    }

    /** The frame around a bid or an election. It reaches from the top down to its last lane. */
    record Box(Episode episode, double fromX, double toX, int lastLane, List<Column> columns) {}

    /** A phase within a box. */
    record Column(String name, double fromX, double toX) {}

    /** A stretch of a lifeline. It may be open at its end, where {@code toX} is infinite. */
    record Span(int lane, double fromX, double toX, State state) {}

    /** What a node is during a span. */
    enum State {
        DOWN,
        AUCTIONEER,
        MANAGER
    }

    Optional<Mark> mark(long number) {
        return marks.stream().filter(mark -> mark.entry().number() == number).findFirst();
    }

    /** Returns the entry's mark, or else the place where it would be. */
    Optional<Mark> place(TimelineEntry entry) {
        return mark(entry.number()).or(() -> IntStream.range(0, lanes.size())
                .filter(lane -> lanes.get(lane).key().equals(entry.lane()))
                .mapToObj(lane -> new Mark(entry, lane, axis.x(entry.atMs()), Symbol.ROUTINE, ""))
                .findFirst());
    }

    /** Returns the box that holds the entry, or that the entry summarises. */
    Optional<Box> box(TimelineEntry entry) {
        return boxes.stream()
                .filter(box -> entry.election() != null
                        ? entry.election().equals(box.episode().election())
                        : box.episode().entries().stream().anyMatch(own -> own.number() == entry.number()))
                .findFirst();
    }

    /** Returns the label of a message whose receipt was not traced. */
    String missingReceipt(Arrow arrow) {
        if (arrow.isLost()) {
            return "Lost";
        }
        double x = arrow.from().x();
        boolean isDown = spans.stream()
                .filter(span -> span.lane() == arrow.toLane() && span.state() == State.DOWN)
                .anyMatch(span -> span.fromX() < x && x < span.toX());
        return isDown ? lanes.get(arrow.toLane()).name() + " is down" : "No receipt";
    }

    /** Describes the diagram for a screen reader. */
    String summary() {
        List<String> clients =
                lanes.stream().filter(Lane::isClient).map(Lane::name).toList();
        return "Space-time diagram: " + (lanes.size() - clients.size()) + " nodes, "
                + arrows.stream().filter(arrow -> arrow.to() != null).count() + " messages"
                + (clients.isEmpty() ? "" : "; clients, as reported by auctioneers: " + String.join(", ", clients));
    }
}
