package org.gavel.protocol.auction.correction;

import java.util.List;
import java.util.Optional;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.Undone;
import org.gavel.protocol.auction.history.ReplayNotes;
import org.gavel.protocol.auction.history.Strikes;

/**
 * Corrects a lot by striking commands and replaying the others. This is the only way back, whatever the depth.
 *
 * @param gapSeq the place up to which lines may have been dropped
 */
record ReplayedCorrection(LotState lot, List<HistoryLine> lines, ReplayNotes notes, long gapSeq, SaleTerms terms)
        implements LotCorrection {
    @Override
    public Optional<Result> undoLastStep() {
        LotReplay whole = whole();
        return whole.lastStep()
                .filter(step -> step.seq() > gapSeq || !notes.hasDroppedCommands())
                .flatMap(step -> undo(whole, step));
    }

    @Override
    public Optional<Result> undoLastOf(Participant guest) {
        return lines.stream()
                .filter(line -> Strikes.isCommand(line) && line.bidder().id().equals(guest.uid()))
                .reduce((earlier, later) -> later)
                .filter(last -> last.seq() > gapSeq || !notes.hasDroppedCommandsOf(guest.uid()))
                .flatMap(last -> undo(whole(), last));
    }

    /** Refuses if so many lines are gone that the rest does not explain the present price. */
    private Optional<Result> undo(LotReplay whole, HistoryLine command) {
        LotState replayed = whole.lot();
        if (!replayed.standing().leader().equals(lot.standing().leader())
                || lot.standing().bids() > 0
                        && replayed.standing().priceCents() != lot.standing().priceCents()) {
            return Optional.empty();
        }
        LotReplay rest = replay(without(command), command.seq());
        return Optional.of(result(rest, unexplainedBids(whole), lot.isCountPartial(), describe(command)));
    }

    /**
     * Strikes a command and its sender's later changes of the maximum, which may have built on a mistaken price. The
     * last change stays if it lowers the maximum, so that nobody is held to more than before.
     */
    private List<HistoryLine> without(HistoryLine command) {
        List<HistoryLine> own = lines.stream()
                .filter(line -> Strikes.isCommand(line)
                        && line.seq() >= command.seq()
                        && line.bidder().equals(command.bidder()))
                .toList();
        List<HistoryLine> rest = Strikes.ofCommands(lines, own);
        HistoryLine last = own.get(own.size() - 1);
        if (own.size() == 1 || last.kind() != HistoryLine.Kind.MAXIMUM) {
            return rest;
        }
        List<HistoryLine> earlier =
                rest.stream().takeWhile(line -> line.seq() < last.seq()).toList();
        long inForce =
                replay(earlier, Long.MAX_VALUE).lot().maximumOf(last.bidder().id());
        return last.amountCents() <= inForce ? Strikes.ofCommands(lines, own.subList(0, own.size() - 1)) : rest;
    }

    @Override
    public Optional<Result> remove(Participant guest) {
        List<HistoryLine> rest = Strikes.ofGuest(lines, guest.paddle());
        return lines.stream()
                .filter(line -> (Strikes.isCommand(line) || line.isStandingBid())
                        && line.bidder().id().equals(guest.uid()))
                .findFirst()
                .map(first -> first.seq() > gapSeq && !notes.hasDroppedCommandsOf(guest.uid())
                        ? result(replay(rest, first.seq()), unexplainedBids(whole()), lot.isCountPartial(), null)
                        : result(
                                replay(rest, 0),
                                notes.droppedBidsExceptOf(guest.uid()),
                                notes.hasDroppedCommandsExceptOf(guest.uid()),
                                null));
    }

    private LotReplay whole() {
        return replay(lines, Long.MAX_VALUE);
    }

    private LotReplay replay(List<HistoryLine> rest, long fromSeq) {
        return new LotReplay(lot, rest, notes, terms, fromSeq);
    }

    /** Returns the number of bids that only the dropped commands have placed. */
    private long unexplainedBids(LotReplay whole) {
        return Math.max(0, lot.standing().bids() - whole.lot().standing().bids());
    }

    private Result result(LotReplay replay, long droppedBids, boolean isPartial, Undone undone) {
        long bids = replay.lot().standing().bids();
        return new Result(
                lot.withBidsOf(replay.lot(), bids == 0 ? 0 : bids + droppedBids, isPartial && bids > 0),
                replay.lines(),
                undone);
    }

    /** Names the highest bid that the command has placed for its sender, which everybody has seen. */
    private Undone describe(HistoryLine command) {
        HistoryLine.Person sender = command.bidder();
        List<HistoryLine> bids = lines.stream()
                .filter(line -> line.isStandingBid()
                        && line.seq() >= command.seq()
                        && line.bidder().id().equals(sender.id()))
                .toList();
        if (command.kind() == HistoryLine.Kind.BID) {
            return new Undone(Undone.Kind.BID, sender.name(), sender.paddle(), command.amountCents());
        }
        return bids.isEmpty() || bids.get(0).seq() > command.seq()
                ? new Undone(Undone.Kind.MAXIMUM, sender.name(), sender.paddle(), 0)
                : new Undone(
                        Undone.Kind.BID,
                        sender.name(),
                        sender.paddle(),
                        bids.get(bids.size() - 1).amountCents());
    }
}
