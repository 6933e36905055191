package org.gavel.node.web.view;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPage;

/**
 * The history of one lot for one reader.
 *
 * @param shared the lines that everybody may see
 * @param own the reader's private lines, or null if the reader is no guest
 * @param saleTimeMs returns the sale's clock at a bid's seq, or 0 if this node does not know it
 */
public record LotHistory(HistoryPage shared, HistoryPage own, LongUnaryOperator saleTimeMs) {
    /** Returns the public lines and the reader's private ones, newest first. */
    public List<HistoryLine> lines() {
        List<HistoryLine> lines = new ArrayList<>(ownLines().toList());
        lines.addAll(shared.lines());
        lines.sort(Comparator.comparingLong(HistoryLine::seq));
        Collections.reverse(lines);
        return lines;
    }

    public boolean isOwn(HistoryLine line) {
        return own != null && line.bidder().id().equals(own.query().reader());
    }

    /** Returns true for a bid that the reader's own maximum has placed. */
    public boolean isByOwnMaximum(HistoryLine line) {
        return line.kind() == HistoryLine.Kind.BID
                && isOwn(line)
                && (line.source() == HistoryLine.Source.MAXIMUM
                        || ownLines()
                                .anyMatch(set -> set.kind() == HistoryLine.Kind.MAXIMUM && set.seq() == line.seq()));
    }

    /**
     * Returns the line of the reader's latest bid, maximum or purchase, whether or not it was accepted. A maximum
     * appears as the bid that it placed at once, if there is one. Its replies to later bids are not the reader's acts.
     */
    public Optional<HistoryLine> lastAttempt() {
        return lines().stream()
                .filter(this::isOwn)
                .filter(line -> switch (line.kind()) {
                    case BID -> line.source() != HistoryLine.Source.MAXIMUM && !line.isPrivate();
                    case MAXIMUM, PURCHASE, REFUSED_BID, REFUSED_MAXIMUM -> true;
                    default -> false;
                })
                .findFirst();
    }

    /** Returns the reader's highest automatic bid that everybody could see until a correction made it needless. */
    public OptionalLong exposedCents() {
        return ownLines()
                .filter(line -> line.kind() == HistoryLine.Kind.BID)
                .mapToLong(HistoryLine::amountCents)
                .max();
    }

    /** Returns true if the latest lines may be missing. */
    public boolean isProvisional() {
        return shared.status() == HistoryPage.Status.PROVISIONAL
                || own != null && own.status() == HistoryPage.Status.PROVISIONAL;
    }

    /** Returns true if a clerk may have changed the reader's maxima or their bids since the private lines were read. */
    boolean mayHaveStruckMaximum() {
        return ownLines().anyMatch(line -> line.kind() == HistoryLine.Kind.MAXIMUM)
                && !isProvisional()
                && own.revision() != shared.revision()
                && own.seq() < shared.seq();
    }

    private Stream<HistoryLine> ownLines() {
        return own == null ? Stream.empty() : own.lines().stream();
    }
}
