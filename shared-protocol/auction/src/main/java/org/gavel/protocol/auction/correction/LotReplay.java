package org.gavel.protocol.auction.correction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.protocol.auction.BidEffect;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Kind;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.HistoryLine.Source;
import org.gavel.protocol.auction.LotBid;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.PriceRules;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RunnerUp;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.history.ReplayNotes;
import org.gavel.protocol.auction.history.Strikes;
import org.gavel.protocol.identity.Uid;

/**
 * Works out a lot as it would be without the commands that were taken back (rules.md). It applies each remaining
 * command of the history under the prices, bills and blocks of its own time, and corrects the lines to match.
 *
 * <p>A command that the rules would now refuse is struck, but it is not taken back, so the next replay tries it again.
 *
 * <p>A full history drops the commands of those who have sent the most, so a replay is exact once they are removed.
 * Until then its count of bids is marked as partial, and an undo is refused if it would reach the gap.
 *
 * <p>Clients have no history, so the outcome brings them the new prices ({@code Recomputed}).
 *
 * <p>A lot with bids from before log format 19 keeps the earlier rules ({@code OlderCorrection}).
 */
final class LotReplay {
    private final ReplayNotes notes;
    private final SaleTerms terms;
    private final long fromSeq;
    private final long endsAtMs;
    private final Map<Uid, Person> people = new HashMap<>();
    private final List<HistoryLine> lines = new ArrayList<>();

    private LotState lot;
    private boolean isPassed;
    private HistoryLine lastStep;

    /** @param fromSeq the place of the first command that was taken back; earlier lines stay as they are */
    LotReplay(LotState present, List<HistoryLine> history, ReplayNotes notes, SaleTerms terms, long fromSeq) {
        this.notes = notes;
        this.terms = terms;
        this.fromSeq = fromSeq;
        endsAtMs = present.standing().endsAtMs();
        lot = present.opened(endsAtMs);
        int start = 0;
        for (int end = 1; end <= history.size(); end++) {
            if (end == history.size()
                    || history.get(end).seq() != history.get(start).seq()) {
                replay(history.subList(start, end));
                start = end;
            }
        }
        if (lot.standing().bids() == 0) {
            lot = present.opened(endsAtMs);
        }
    }

    /** Returns the open lot after the last line. Its number of bids leaves out the lines that are gone. */
    LotState lot() {
        return lot;
    }

    List<HistoryLine> lines() {
        return lines;
    }

    /** Returns the last command that has placed a bid, or with which a clerk has changed a maximum. */
    Optional<HistoryLine> lastStep() {
        return Optional.ofNullable(lastStep);
    }

    private void replay(List<HistoryLine> entry) {
        List<HistoryLine> decided = new ArrayList<>();
        List<RunnerUp> placed = new ArrayList<>();
        for (HistoryLine line : entry) {
            people.put(line.bidder().id(), line.bidder());
            decided.add(Strikes.isCommand(line) ? decide(line, placed) : line);
            if (!line.struck()) {
                onEvent(line, placed);
            }
        }
        lines.addAll(entry.get(0).seq() < fromSeq ? entry : withBids(decided, placed));
    }

    /** Applies a command, adds the bids that it places, and returns its line as it must now be. */
    private HistoryLine decide(HistoryLine command, List<RunnerUp> placed) {
        Person sender = command.bidder();
        if (lot.standing().bids() == 0) {
            lot = lot.withStanding(
                    Standing.opening(notes.pricesAt(command.seq()).startCents(), endsAtMs));
        }
        int leader = people.getOrDefault(lot.standing().leader(), Person.NOBODY).paddle();
        LotBid bid = new LotBid(
                lot.standing(),
                lot.maximumCents(),
                pricesAt(command.seq()),
                new Participant(sender.id(), sender.name(), 0, sender.paddle()),
                command.kind() == Kind.MAXIMUM ? BidKind.MAXIMUM : BidKind.BID,
                command.amountCents(),
                notes.partnersAt(command.seq()).contains(leader) ? leader : 0,
                notes.isBelowAskingAt(command.seq()));
        if (bid.check().isPresent()) {
            return command.withReason(ReasonCode.NO_LONGER_VALID.with()).asStruck();
        }
        apply(command, bid.effect(), placed);
        return standing(command);
    }

    private void apply(HistoryLine command, BidEffect effect, List<RunnerUp> placed) {
        if (effect.placesBid()) {
            Uid sender = command.bidder().id();
            // The history has no sessions, but its places tell the commands apart just as well.
            CommandId leading = effect.isWonBy(sender) ? new CommandId(sender, 0, command.seq()) : lot.leadingBid();
            lot = lot.withBid(effect, leading, endsAtMs);
            if (effect.after().bids() - effect.before().bids() > 1) {
                placed.add(effect.loser());
            }
            placed.add(highBid());
            lastStep = command;
        } else if (command.source() == Source.CLERK) {
            lot = lot.withClerksMaximum(effect.maximumCents());
            lastStep = command;
        } else {
            lot = lot.withMaximum(effect.maximumCents());
        }
    }

    private void onEvent(HistoryLine line, List<RunnerUp> placed) {
        switch (line.kind()) {
            case MAXIMUM_ENDED -> lot = lot.withoutMaximums(line.bidder().id()::equals);
            case PASSED -> isPassed = true;
            case WITHDRAWN -> {
                lot = isPassed ? lot.withoutMaximums() : lot;
                isPassed = false;
            }
            case RESTORED -> liftToReserve(line.seq(), placed);
            default -> {}
        }
    }

    private void liftToReserve(long seq, List<RunnerUp> placed) {
        Standing before = lot.standing();
        if (before.bids() > 0) {
            lot = lot.withStanding(pricesAt(seq).liftedToReserve(before, lot.maximumCents()));
        }
        if (lot.standing().bids() > before.bids()) {
            placed.add(highBid());
        }
    }

    private PriceRules pricesAt(long seq) {
        ReplayNotes.Prices then = notes.pricesAt(seq);
        return new PriceRules(
                then.reserveCents(), 0, then.incrementCents(), terms.steps(), terms.way() == SaleWay.LIVE);
    }

    private RunnerUp highBid() {
        return new RunnerUp(lot.standing().leader(), lot.standing().priceCents());
    }

    /** Returns an entry's lines with exactly these bids standing. */
    private List<HistoryLine> withBids(List<HistoryLine> entry, List<RunnerUp> placed) {
        List<RunnerUp> listed = entry.stream()
                .filter(HistoryLine::isStandingBid)
                .map(LotReplay::bidOf)
                .toList();
        if (listed.equals(placed)) {
            return entry;
        }
        List<HistoryLine> others = new ArrayList<>(entry);
        List<HistoryLine> bids =
                placed.stream().map(bid -> takeLine(bid, others, entry.get(0))).toList();
        others.replaceAll(line -> line.isStandingBid()
                ? line.withReason(ReasonCode.NO_LONGER_NEEDED.with()).asStruck()
                : line);
        others.addAll(bids);
        return others;
    }

    /** Removes and returns the line of a bid, or makes one at the entry's time if only now does a maximum place it. */
    private HistoryLine takeLine(RunnerUp bid, List<HistoryLine> candidates, HistoryLine ofEntry) {
        for (HistoryLine line : candidates) {
            if ((line.isStandingBid() || line.revealsMaximum()) && bidOf(line).equals(bid)) {
                candidates.remove(line);
                return standing(line);
            }
        }
        return new HistoryLine(
                ofEntry.seq(),
                ofEntry.atMs(),
                ofEntry.lot(),
                Kind.BID,
                Source.MAXIMUM,
                people.get(bid.bidder()),
                Person.NOBODY,
                bid.amountCents(),
                1,
                false,
                ReasonCode.WORKED_OUT_AGAIN.with());
    }

    private static RunnerUp bidOf(HistoryLine line) {
        return new RunnerUp(line.bidder().id(), line.amountCents());
    }

    private static HistoryLine standing(HistoryLine line) {
        return !line.struck()
                ? line
                : new HistoryLine(
                        line.seq(),
                        line.atMs(),
                        line.lot(),
                        line.kind(),
                        line.source(),
                        line.bidder(),
                        line.author(),
                        line.amountCents(),
                        line.count(),
                        false,
                        Reason.NONE);
    }
}
