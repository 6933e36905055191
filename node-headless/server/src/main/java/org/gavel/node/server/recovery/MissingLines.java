package org.gavel.node.server.recovery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Kind;
import org.gavel.protocol.auction.HistoryLine.Source;
import org.gavel.protocol.auction.history.BidHistory;
import org.gavel.protocol.identity.Uid;

/** Finds the commands that one history of an auction has, and another lacks. */
final class MissingLines {

    /** Identifies a line in every copy. Names may have changed, and the ring does not keep the amount of a maximum. */
    private record Key(long seq, OptionalLong atMs, String lot, Kind kind, Uid bidder, long cents) {
        static Key of(HistoryLine line) {
            return new Key(
                    line.seq(),
                    line.atMs(),
                    line.lot(),
                    line.kind(),
                    line.bidder().id(),
                    line.kind() == Kind.MAXIMUM ? 0 : line.amountCents());
        }
    }

    private final BidHistory event;
    private final Set<Key> kept;
    private final Map<String, List<HistoryLine>> keptByLot;

    MissingLines(BidHistory event) {
        this.event = event;
        List<HistoryLine> lines = event.lines();
        kept = lines.stream().map(Key::of).collect(Collectors.toSet());
        keptByLot = lines.stream().collect(Collectors.groupingBy(HistoryLine::lot));
    }

    /** Leaves out what follows from the commands, such as automatic bids and the clock's hammer. */
    List<HistoryLine> of(BidHistory copy) {
        Map<List<Object>, Integer> bought = new HashMap<>();
        List<HistoryLine> missing = new ArrayList<>();
        for (HistoryLine line : copy.lines()) {
            int units = line.kind() == Kind.PURCHASE && !line.struck()
                    ? bought.merge(List.of(line.lot(), line.bidder().id()), line.count(), Integer::sum)
                    : 0;
            boolean isCommand =
                    !line.kind().isRefusal() && line.source() != Source.MAXIMUM && line.source() != Source.CLOCK;
            boolean isVague = line.atMs().isEmpty() || line.seq() <= event.gapSeq(line.lot());
            if (isCommand
                    && (line.seq() == 0 || !kept.contains(Key.of(line)))
                    && (!isVague || lacksEffectOf(line, units))) {
                missing.add(line);
            }
        }
        return missing;
    }

    /** Older data and a full history do not have every line, so such a line is judged by what has come of it. */
    private boolean lacksEffectOf(HistoryLine line, int unitsSoFar) {
        List<HistoryLine> lot = keptByLot.getOrDefault(line.lot(), List.of());
        long gapSeq = event.gapSeq(line.lot());
        long passedCents = lot.stream()
                .filter(one -> one.kind() == Kind.BID && one.seq() <= gapSeq)
                .mapToLong(HistoryLine::amountCents)
                .max()
                .orElse(0);
        List<HistoryLine> own = lot.stream()
                .filter(one -> one.bidder().id().equals(line.bidder().id()))
                .toList();
        Stream<HistoryLine> alike = own.stream().filter(one -> one.kind() == line.kind());
        return !line.struck()
                && switch (line.kind()) {
                    case BID ->
                        line.amountCents() > passedCents
                                && alike.noneMatch(one -> one.amountCents() == line.amountCents());
                    case MAXIMUM ->
                        line.amountCents() > passedCents
                                && alike.noneMatch(
                                        one -> one.amountCents() == line.amountCents() || one.amountCents() == 0)
                                && own.stream().noneMatch(one -> one.kind() == Kind.SOLD);
                    case PURCHASE ->
                        unitsSoFar > alike.mapToInt(HistoryLine::count).sum();
                    case UNDO ->
                        own.stream()
                                .filter(HistoryLine::isStandingBid)
                                .anyMatch(one -> one.amountCents() == line.amountCents());
                    case SOLD, PASSED, WITHDRAWN ->
                        line.seq() >= gapSeq && alike.findAny().isEmpty();
                    default -> false;
                };
    }
}
