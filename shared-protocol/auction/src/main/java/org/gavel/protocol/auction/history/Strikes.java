package org.gavel.protocol.auction.history;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Kind;
import org.gavel.protocol.auction.HistoryLine.Source;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.Undone;
import org.gavel.protocol.identity.Uid;

/** Says which lines of a lot a clerk's correction strikes through. */
public final class Strikes {

    private static final Set<Kind> OF_BIDDING = EnumSet.of(Kind.BID, Kind.MAXIMUM);
    private static final Set<Kind> OF_HAMMER = EnumSet.of(Kind.SOLD, Kind.PASSED);

    private Strikes() {}

    private static List<HistoryLine> where(List<HistoryLine> lines, Predicate<HistoryLine> isStruck) {
        return lines.stream()
                .map(line -> isStruck.test(line) ? takenBack(line) : line)
                .toList();
    }

    /** Strikes a line, so that no replay applies it again. */
    private static HistoryLine takenBack(HistoryLine line) {
        return has(line, ReasonCode.NO_LONGER_VALID) ? line.withReason(Reason.NONE) : line.asStruck();
    }

    static boolean has(HistoryLine line, ReasonCode reason) {
        return line.reason().code().equals(reason.code());
    }

    /**
     * Returns true for a bid or a maximum that a bidder has sent, and that has not been taken back. It is struck while
     * a replay refuses it, but the next replay may accept it again.
     */
    public static boolean isCommand(HistoryLine line) {
        return (line.kind() == Kind.MAXIMUM || line.kind() == Kind.BID && line.source() != Source.MAXIMUM)
                && (!line.struck() || has(line, ReasonCode.NO_LONGER_VALID));
    }

    private static Optional<HistoryLine> last(List<HistoryLine> lines, Predicate<HistoryLine> isWanted) {
        return lines.stream()
                .filter(line -> !line.struck() && isWanted.test(line))
                .reduce((earlier, later) -> later);
    }

    /** A lot that is offered afresh keeps only its purchases. */
    static List<HistoryLine> ofNewOffer(List<HistoryLine> lines) {
        return where(lines, line -> OF_BIDDING.contains(line.kind()) || OF_HAMMER.contains(line.kind()));
    }

    public static List<HistoryLine> ofGuest(List<HistoryLine> lines, int paddle) {
        return where(
                lines, line -> OF_BIDDING.contains(line.kind()) && line.bidder().paddle() == paddle);
    }

    /** Strikes some commands of one bidder, with the bids that they have placed for that bidder. */
    public static List<HistoryLine> ofCommands(List<HistoryLine> lines, List<HistoryLine> commands) {
        Set<Long> entries = commands.stream().map(HistoryLine::seq).collect(Collectors.toSet());
        return where(
                lines,
                line -> OF_BIDDING.contains(line.kind())
                        && entries.contains(line.seq())
                        && line.bidder().equals(commands.get(0).bidder()));
    }

    /** @param lot the lot after the undo */
    public static List<HistoryLine> ofUndo(List<HistoryLine> lines, Undone.Kind undone, LotState lot) {
        return switch (undone) {
            case SOLD, PASSED -> where(lines, line -> OF_HAMMER.contains(line.kind()));
            case PURCHASE -> ofReturnedUnit(lines, lot);
            case BID, MAXIMUM ->
                ofStep(
                        lines,
                        last(
                                        lines,
                                        line -> line.kind() == Kind.BID
                                                || line.kind() == Kind.MAXIMUM && line.source() == Source.CLERK)
                                .map(HistoryLine::seq)
                                .orElse(0L),
                        lot);
        };
    }

    /**
     * Strikes one command with its automatic reply, and later changes of a maximum unless the undo has kept them. The
     * lines of older data have no place, and are judged by their amounts.
     */
    public static List<HistoryLine> ofStep(List<HistoryLine> lines, long seq, LotState lot) {
        Standing now = lot.standing();
        boolean keepsMaximum = last(lines, line -> line.kind() == Kind.MAXIMUM && (line.seq() > seq || seq == 0))
                .filter(line -> line.bidder().id().equals(now.leader()) && line.amountCents() == lot.maximumCents())
                .isPresent();
        return where(lines, line -> switch (line.kind()) {
            case BID -> seq > 0 ? line.seq() == seq : now.bids() == 0 || line.amountCents() > now.priceCents();
            case MAXIMUM -> seq > 0 && line.seq() == seq || line.seq() >= seq && !keepsMaximum;
            default -> false;
        });
    }

    /** A purchase is struck once none of its units is left. */
    private static List<HistoryLine> ofReturnedUnit(List<HistoryLine> lines, LotState lot) {
        Map<Uid, Integer> units = new HashMap<>();
        lot.purchases().orders().forEach(order -> units.merge(order.buyer(), order.count(), Integer::sum));
        List<HistoryLine> result = new ArrayList<>(lines);
        for (int i = 0; i < lines.size(); i++) {
            HistoryLine line = lines.get(i);
            Uid buyer = line.bidder().id();
            boolean isReturned = line.kind() == Kind.PURCHASE
                    && !line.struck()
                    && units.merge(buyer, -line.count(), Integer::sum) <= -line.count();
            if (isReturned || line.kind() == Kind.SOLD && lot.phase() != LotPhase.SOLD) {
                result.set(i, line.asStruck());
            }
        }
        return result;
    }
}
